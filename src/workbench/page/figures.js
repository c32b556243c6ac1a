// The charts and the rates beside the form. `templates/meeting.html` of the crate `folkmoot-workbench` has the same markup for readers without scripts.

/** @import { Chart, Label, Summary } from './types' */
import { h, mark, withValue } from './dom.js'
import { change, send, state } from './store.js'

/**
 * The assumed rates. Correcting one states a fact, and the workbench matches it.
 * @param {Summary} summary
 */
export function habitsView({ habits, rates, agreement }) {
  const correct = async (/** @type {object} */ fact) => {
    const answer = await send('fact', fact)
    if (answer) change({ notice: answer.notice })
  }
  const rate = (/** @type {Summary['rates'][0]} */ { kind, path, label, text, simulated, is_guess }) => {
    const props = { class: is_guess && 'guess', disabled: state.isLocked, onchange: withValue((value) => correct({ kind, path, value })) }
    return h('label', {}, label, h('input', { type: 'text', value: text, ...props }), simulated && ` (simulated: ${simulated})`)
  }
  return habits && h('p.small.habits', {}, h('b', {}, 'Check against your records:'), rates.map(rate), h('span', {}, agreement))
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
