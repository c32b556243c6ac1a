// The charts and the rates beside the form. `templates/meeting.html` of the crate `folkmoot-workbench` has the same markup for readers without scripts.

/** @import { Chart, Label, Summary } from './types' */
import { h, mark } from './dom.js'
import { onEdit, send, state } from './store.js'

/**
 * The assumed rates, a row for each kind of decision. Correcting one states a fact, and the workbench matches it.
 * @param {Summary} summary
 */
export function habitsView({ habits, rates, agreement }) {
  const kinds = [...new Set(rates.map(({ kind }) => kind))]
  return habits && h('div.small.habits', {},
    h('p', {}, h('b', {}, 'Check against your minutes.'), h('span', {}, agreement)),
    kinds.map((kind) => h('p', { key: kind }, rates.filter((rate) => rate.kind === kind).map(rateView))))
}

/** @param {Summary['rates'][0]} rate */
function rateView({ kind, path, label, text, simulated, is_guess }) {
  const correct = onEdit(text, (value) => send('fact', { kind, path, value }))
  const onchange = (/** @type {Event} */ event) => {
    correct(event)
    // An emptied field goes back to the simulated rate, which may be the one that it had.
    const input = /** @type {HTMLInputElement} */ (event.target)
    if (!input.value.trim()) input.value = text
  }
  const input = h('input', { type: 'text', value: text, class: is_guess && 'guess', disabled: state.isLocked, onchange })
  return h('label', { key: path }, label, input, simulated && ` (simulated: ${simulated})`)
}

/** @param {Chart} chart */
export function moneyView({ description, caption, n_letters, lines, band, reference, amounts, months, run_out }) {
  const label = (/** @type {string} */ selector) => (/** @type {Label} */ { at, text }) => h(selector, { vars: { at } }, text)
  const key = ['band: nine runs in ten', reference && `dashed: ${reference[1]}`].filter(Boolean)
  const sides = lines.length > 1 && h('small.key', {}, mark(0), 'Now', mark(1), 'Proposed')
  return h('section.money-left.outcome', {},
    h('div.head', {}, h('h2', {}, 'Money left'), sides, h('small', {}, key.join('; '))),
    h('div.chart', { role: 'img', 'aria-label': description, vars: { letters: n_letters } },
      amounts.map(label('span.y')),
      h('svg', { viewBox: '0 0 1000 300', preserveAspectRatio: 'none' },
        h(`polygon.s${lines.length - 1}`, { points: band }),
        reference && h('polyline.reference', { points: reference[0] }),
        lines.map((points, side) => h(`polyline.s${side}`, { points, class: side < lines.length - 1 && 'before' }))),
      months.map(label('span.x')),
      run_out && label('b.run-out')(run_out)),
    caption && !state.isPresenting && h('p.small', {}, caption))
}
