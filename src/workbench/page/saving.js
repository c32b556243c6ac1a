// The dialog that saves the meeting: at once, or after a job has prepared its slides.

/** @import { Editor } from './types' */
/** @import { Content } from './dialogs.js' */
import { HOST, call, download } from './api.js'
import { button, closeDialog, h } from './dom.js'
import { copyText } from './forms.js'
import { MAX_LINK_LENGTH, linkTo } from './link.js'
import { attempt, change, state } from './store.js'

export function cancelSlides() {
  if (state.isExporting) attempt(call('export/cancel', {}))
}

function progressView() {
  const { done = 0, part = 'The meeting view' } = state.topics.saving ?? {}
  return [h('progress', { value: done, 'aria-label': 'Preparing the slides' }), h('p.small', { role: 'status' }, `${part}\u2026`)]
}

/**
 * @param {string} stem
 * @param {Editor} editor
 * @returns {Content}
 */
export function homeContent(stem, { site: builtFor, has_engine: hasEngine }) {
  const site = HOST === 'workers' && location.protocol !== 'file:' ? location.href.split('#')[0] : builtFor
  const write = async (/** @type {string} */ format) => attempt(download(format, `${stem}.html`).then(() => true))
  const saveAtOnce = async () => (await write('meeting')) && !state.isExporting && closeDialog()
  const saveWithSlides = async () => {
    change({ isExporting: true, notice: '', topics: { ...state.topics, saving: undefined } })
    const isWritten = await write('take_home')
    change({ isExporting: false })
    if (isWritten) closeDialog()
  }
  const copy = async () => {
    const address = await linkTo(site ?? '', await call('meeting', {}))
    if (address.length > MAX_LINK_LENGTH) return change({ notice: 'This meeting is too large for a link. Download the file instead.' })
    await copyText(address)
  }
  const body = [
    h('p', {}, h('b', {}, 'Download'), ' saves the rules, the amendments and the events at once. ',
      hasEngine ? 'The file computes its results in any browser, also offline.' : 'Only Folkmoot can open that file; a browser alone cannot.'),
    h('p', {}, h('b', {}, 'With slides'), ', the file has all results too, so that no room or reader waits. Preparing them can take some minutes.',
      !hasEngine && ' Any browser can show this file.'),
    h('p', {},
      h('b', {}, `${site ? 'The file and the link contain' : 'It contains'} all amounts`), ', and the names on the map. Members of a table are numbered.',
      ' Your own requests keep their dates, but no outcome.'),
    state.isExporting && progressView(),
  ]
  const printView = () => {
    closeDialog()
    // The page cannot redraw for `beforeprint` until a call from a script has returned, which is too late.
    change({ isPrinting: true })
    requestAnimationFrame(() => {
      print()
      change({ isPrinting: false })
    })
  }
  const actions = [
    button('Print', printView),
    site && button('Copy link', () => attempt(copy())),
    state.isExporting ? button('Cancel the slides', cancelSlides) : button('Download with slides', saveWithSlides, { class: !hasEngine && 'primary' }),
    button('Download', saveAtOnce, { class: hasEngine && 'primary' }),
  ]
  return ['Save the meeting', body, actions]
}
