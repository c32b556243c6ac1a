// The right half of the page: the headline and the table of differences, above the panels.

/** @import { Editor, Frame, Row } from './types' */
import { SIDES, bar, h, link, mark } from './dom.js'
import { powerView, robustnessView, timelineView } from './panels.js'
import { current, send, state } from './store.js'
import { storyView } from './story.js'

/** @param {Editor} editor */
export function resultsView(editor) {
  const { frame } = state
  const failure = current(state.topics.failure)?.message
  const blocked = editor.is_valid ? failure : `The draft has an error${frame ? '; these are the last valid results' : ''}.`
  const props = { class: !current(frame) && 'stale', inert: Boolean(blocked), 'data-revision': frame?.revision, 'data-runs': frame?.n }
  return h('section.results', { 'aria-label': 'Results', tabindex: 0 },
    blocked && h('h1.problem.error', {}, blocked),
    !frame && !blocked && h('h1', {}, 'Running the first trials\u2026'),
    frame && h('div.frame', props,
      h('div.top', {}, headline(frame, editor), progress(frame)),
      frame.failures && h('p.problem.warning', {}, frame.failures),
      table(frame, editor),
      robustnessView(frame),
      timelineView(frame),
      h('div.panels', {}, powerView(frame), storyView())))
}

/**
 * @param {Frame} frame
 * @param {Editor} editor
 */
function headline(frame, { rules }) {
  const changes = rules?.changes.map((change) => change.text).join('; ')
  const events = rules?.events?.length ? `. On both sides, ${rules.events.join('; ')}.` : ''
  return h('div.headline', {},
    h('p.changes', { title: changes }, changes || 'The draft is the same as the baseline', events),
    h('h1', { 'aria-live': 'polite' }, frame.headline[0]),
    h('p', {}, h('b', {}, frame.headline[1]), ' ', frame.assumption))
}

/** @param {Frame} frame */
function progress({ narrowing, progress, status }) {
  const edge = (/** @type {number} */ end) => (narrowing ?? []).map((interval, look) => `${20 * look},${30 - 28 * interval[end]}`)
  const points = [...edge(0), ...edge(1).reverse()].join(' ')
  return h('div.progress', {},
    h('svg', { viewBox: '0 0 100 32', preserveAspectRatio: 'none', 'aria-hidden': true }, h('polygon', { points })),
    h('progress', { value: progress, 'aria-label': 'Runs' }),
    h('p.small', {}, status, progress < 1 && ', still narrowing'))
}

/**
 * @param {Frame} frame
 * @param {Editor} editor
 */
function table(frame, { rules }) {
  const changes = rules?.changes ?? []
  const values = changes.length === 1 ? changes[0].values : null
  const pin = changes.length > 0 ? link('pin as baseline', () => send('pin', {})) : 'unchanged'
  const sideHead = (/** @type {number} */ side) =>
    h('th', { scope: 'col' }, mark(side), SIDES[side], values && `: ${values[side]}`, h('small', {}, side ? pin : 'pinned'))
  return h('table.differences', {},
    h('thead', {}, h('tr', {},
      h('th', { scope: 'col' }, 'What changes?', h('small', {}, 'means over the runs')),
      sideHead(0),
      sideHead(1),
      h('th.axis', { scope: 'col' }, 'Difference', h('small', {}, ['better', 'minor', 'worse'].map((word) => h('span', {}, word, ' ')))),
      h('th.last', { scope: 'col' }, h('small', {}, 'with 95 % interval and verdict')))),
    h('tbody', {}, frame.rows.map(rowView)))
}

/** @param {Row} row */
function rowView({ id, label, note, sides, difference }) {
  const [one, at, other] = difference?.marks ?? []
  const vars = { low: Math.min(one, other), high: Math.max(one, other), at }
  return h('tr', { key: id, 'data-row': id, class: difference?.verdict },
    h('th', { scope: 'row' }, label, h('small', {}, note)),
    sides.map(({ text, bar: size }, side) => h('td', {}, h('div.value', {}, h('b', {}, text), bar(side, size)))),
    h('td.axis', {}, difference && difference.verdict !== 'uncredited' && h('div.interval', { vars, role: 'img', 'aria-label': difference.verdict })),
    h('td.last', {}, h('b', {}, difference?.text), smallPrint(difference)))
}

/**
 * The interval of a difference, and its verdict under other assumptions.
 * @param {Row['difference']} difference
 */
function smallPrint(difference) {
  const { interval, robustness } = difference ?? {}
  const isFirm = robustness?.startsWith('\u25cf\u25cf\u25cf')
  return h('small', {}, interval, robustness && [interval && ' \u00b7 ', h('span.verdict', { class: isFirm && 'holds' }, robustness)])
}
