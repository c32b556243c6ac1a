// Starts the page to take home, in place of its printed form.

import { h, update } from './dom.js'
import { meetingView } from './meeting.js'
import { STORED_ONLY, engineWorks, isStored, listen } from './offline.js'
import { change, noticeView, onChange, state } from './store.js'

const title = document.querySelector('header .title')?.textContent
let note = ''

document.body.replaceChildren()
onChange(() => {
  const meeting = state.topics.editor?.meeting
  const changes = meeting?.has_other_changes && meeting.changes.join('; ')
  update(document.body, [
    h('div.page.home', {},
      h('header', {}, h('span.logo', {}, h('b', {}, 'Folkmoot')), h('b.title', {}, title)),
      meeting && meetingView(meeting, { tools: changes && h('p.small', {}, `The proposal: ${changes}.`), notes: h('p.small.source', {}, note) })),
    noticeView(),
  ])
})
change({ isHome: true })
listen((topic, data) => change({ topics: { ...state.topics, [topic]: data } }))

const works = await engineWorks
note = works ? 'The simulation runs in this browser. Nothing is sent anywhere.' : STORED_ONLY
change(works ? {} : { isOffered: isStored })
