// The meeting view: the map and the what-ifs beside the results.

/** @import { Meeting } from './types' */
/** @import { Child } from './dom.js' */
import { button, h } from './dom.js'
import { chartsView, figuresView, ledeView, namedView } from './figures.js'
import { mapView } from './map.js'
import { change, current, state } from './store.js'
import { watchView } from './watch.js'
import { whatIfsView } from './what_ifs.js'

/**
 * @param {Meeting} meeting
 * @param {{ tools?: Child, notes?: Child, source?: string, command?: string | null }} extras What stands below the proposals, the headline and the events.
 */
export function meetingView(meeting, { tools, notes, source, command }) {
  const { summary, isPresenting, hidesResults, showsYear } = state
  const failure = current(state.topics.failure)?.message
  const props = { class: !current(summary) && 'stale', 'data-runs': summary?.n, 'data-checked': summary?.is_checked, 'data-command': command }
  const results = summary && !hidesResults && !failure && [
    ledeView(summary.headline),
    !isPresenting && h('div.notes', {}, meeting.what_ifs.map(({ note }) => note && !summary.headline[1].includes(note) && h('p.small', {}, note)), notes),
    figuresView(summary),
    !(isPresenting && showsYear) && chartsView(summary),
    h('div.below.outcome', {},
      !isPresenting && namedView(summary),
      (!isPresenting || showsYear) && watchView(),
      !isPresenting && summary.habits && h('p.small.habits', {}, h('b', {}, 'Is this you?'), ' ', summary.habits),
      !isPresenting && h('p.small.method', {}, summary.method)),
  ]
  const instead = hidesResults ? ['What do you expect?', 'Press H to reveal the result.'] : [failure ?? 'Running the first trials\u2026']
  return h('main.meeting', { class: [isPresenting && 'present', state.hidesBaseline && 'no-baseline'].filter(Boolean).join(' ') },
    h('div.choices', {}, !isPresenting && mapView(meeting.map), whatIfsView(meeting, tools, source)),
    h('div.findings', props, results || ledeView(instead), isPresenting && keysView()))
}

/** The keys of a presentation; the page adds `escape`. @type {Record<string, (() => unknown) | undefined>} */
export const KEYS = {
  h: () => change({ hidesResults: !state.hidesResults }),
  b: () => change({ hidesBaseline: !state.hidesBaseline }),
  y: () => change({ showsYear: !state.showsYear }),
}

function keysView() {
  const key = (/** @type {string} */ name, /** @type {string} */ label) => button(label, () => KEYS[name]?.(), { class: 'link' })
  return h('p.keys', {},
    'Not a forecast.', h('span.spacer'),
    key('y', state.showsYear ? 'Y charts' : 'Y one year'), key('h', state.hidesResults ? 'H reveal' : 'H hide'), key('b', 'B now'), key('escape', 'Esc leave'))
}
