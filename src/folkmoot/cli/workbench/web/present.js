// The view for a projector: the headline, three rows, and one control with the result at each of its stops.

/** @import { Control, Editor, Row, Rules } from './types' */
import { chosenStop, slider } from './controls.js'
import { SIDES, bar, h, link, mark, withValue } from './dom.js'
import { headline, smallPrint } from './results.js'
import { change, current, send, state } from './store.js'

/** @param {boolean} isPresenting */
export async function setPresenting(isPresenting) {
  change({ isPresenting, hidesResults: false, hidesBaseline: false })
  await send('select', { is_presenting: isPresenting })
  if (!isPresenting) document.getElementById('present')?.focus()
}

/** @type {Record<string, (() => unknown) | undefined>} */
export const KEYS = {
  h: () => change({ hidesResults: !state.hidesResults }),
  b: () => change({ hidesBaseline: !state.hidesBaseline }),
  escape: () => setPresenting(false),
}

/** @param {Editor} editor */
export function presentView(editor) {
  const { frame, hidesResults, hidesBaseline } = state
  const { rules } = editor
  const rows = frame?.presented.flatMap((id) => frame.rows.filter((row) => row.id === id)) ?? []
  const shown = frame && hidesResults ? { ...frame, headline: ['What do you expect?', 'Press H to reveal the result.'] } : frame
  const error = editor.problems.find((problem) => problem.is_error)
  const key = (/** @type {string} */ name, /** @type {string} */ label) => link(label, () => KEYS[name]?.())
  return h('main.present', { class: hidesBaseline && 'no-baseline' },
    error ? h('h1', {}, error.message) : !shown && h('h1', {}, 'Running the first trials\u2026'),
    shown && !error && h('div.frame', { class: !current(frame) && 'stale', 'data-runs': frame?.n }, headline(shown, editor), rows.map(rowView)),
    rules?.presented && controlView(rules.presented, rules),
    h('p.keys', {}, frame?.method, h('span.spacer'),
      key('h', hidesResults ? 'H reveal' : 'H hide result'), key('b', 'B baseline'), key('escape', 'Esc leave')))
}

/** @param {Row} row */
function rowView({ id, label, note, sides, difference }) {
  const { hidesResults } = state
  const side = (/** @type {number} */ at) => {
    const isHidden = hidesResults && at === 1
    return h(`p.side${at}`, {},
      h('span', {}, mark(at), SIDES[at]),
      h('span.amount', {}, !isHidden && bar(at, sides[at].bar), h('b', {}, isHidden ? '?' : sides[at].text)))
  }
  return h('div.row', { key: id, class: difference?.verdict },
    h('p', {}, h('b', {}, label), h('small', {}, note)),
    h('div', {}, side(0), side(1)),
    h('p.last', {}, !hidesResults && [h('b', {}, difference?.text), smallPrint(difference)]))
}

/**
 * @param {Control} control
 * @param {Rules} rules
 */
function controlView(control, rules) {
  const { stops } = state.topics
  const fits = stops?.path === control.path && stops.columns.length === control.choices.length && !state.hidesResults
  // With other changes in the draft, no column is the baseline.
  const showsBaseline = !state.hidesBaseline && rules.changes.length === (control.baseline ? 1 : 0)
  const columns = control.choices.map((choice, at) => {
    const column = fits ? stops.columns[at] : null
    const side = at === chosenStop(control) ? 's1' : choice.is_baseline && showsBaseline && 's0'
    return h('p', { class: side }, column?.text, h('i', { vars: { size: column?.bar ?? 0 } }))
  })
  const onchange = withValue((path) => send('select', { control: path }))
  const options = rules.presentable.map(([path, label]) => h('option', { value: path }, label))
  const mounted = (/** @type {HTMLElement} */ element) => element.querySelector('input')?.focus()
  return h('div.lever', { mounted },
    h('div', {},
      h('select', { value: control.path, onchange, 'aria-label': 'Rule to change' }, options),
      h('small', {}, fits && `Columns: ${stops.label.toLowerCase()} at each setting.`)),
    h('div', {}, h('div.columns', { 'data-runs': fits && current(stops)?.n }, columns), slider(control, true)))
}
