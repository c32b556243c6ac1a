// The results of the meeting view. `templates/meeting.html` of the crate `folkmoot-workbench` has the same markup for readers without scripts.

/** @import { Chart, Figure, Label, PowerBlock, SayRow, Stack, Summary } from './types' */
/** @import { Child } from './dom.js' */
import { bar, button, h, mark, withValue } from './dom.js'
import { change, send, state, toggleUnfolded } from './store.js'

/** @param {string[]} headline */
export function ledeView([title, lead, rest]) {
  return h('section.lede.outcome', {}, h('h1', { 'aria-live': 'polite' }, title), h('p', {}, h('b', {}, lead), ' ', rest))
}

/** @param {Summary} summary */
export function figuresView({ figures }) {
  return h('div.figures.outcome', {}, figures.map(figureView))
}

/** @param {Figure} figure */
function figureView({ id, label, values, means, n_letters, note, verdict }) {
  const hasProposal = values.length > 1
  return h('section.figure', { 'data-figure': id, 'data-means': JSON.stringify(means), vars: { letters: n_letters } },
    h('h2', {}, label),
    hasProposal && h('p.before', {}, mark(0), values[0], h('small', {}, ' now')),
    h('p.level', {}, hasProposal && h('i.mark.s1', { role: 'img', 'aria-label': 'proposed' }), values.at(-1)),
    h('small', {}, note),
    verdict && h('small.judged', {}, verdict))
}

/**
 * What each side can do, now and as proposed.
 * @param {PowerBlock} block
 */
export function rightsView({ lines, note }) {
  const row = (/** @type {PowerBlock['lines'][0]} */ { label, texts, notes, bars }) => h('tr', {},
    h('th', { scope: 'row' }, label),
    bars.map((size, side) => h('td', {}, h('p.share', {}, size !== null && bar(side, size), texts[side]), h('small', {}, notes[side]))))

  return h('table.rights.outcome', {},
    h('caption', {}, note),
    h('thead', {}, h('tr', {}, ['Power balance', 'Now', 'Proposed'].map((label) => h('th', { scope: 'col' }, label)))),
    h('tbody', {}, lines.map(row)))
}

/**
 * Who pays above who decides.
 * @param {Stack[]} stacks
 */
export function stacksView(stacks) {
  const segment = (/** @type {Stack['segments'][0]} */ { name, text, share, colour }) =>
    h(`span.c${colour}`, { title: `${name} ${text}`, vars: { size: share } }, h('span', {}, h('i', {}, name), text))
  const parts = new Map(stacks.flatMap(({ segments }) => segments.map(({ name, colour }) => [name, colour])))
  return h('div.stacks.outcome', {},
    stacks.map(({ label, segments }) => [h('b', {}, label), h('p', {}, segments.map(segment))]),
    h('small.legend', {}, [...parts].map(([name, colour]) => h('span', {}, h(`i.c${colour}`), name))))
}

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

/** @param {Summary} summary */
export function chartsView({ say, money, figures }) {
  const key = figures[0].values.length > 1 && h('small.key', {}, mark(0), 'Now', mark(1), 'Proposed')
  return h('div.charts.outcome', {},
    h('section.say', {},
      h('div.head', {}, h('h2', {}, 'Who has the voting power?'), key),
      h('table', {},
        h('thead', {}, h('tr', {}, h('td'), h('th', { scope: 'col' }, 'Money given'), h('th', { scope: 'col' }, 'Voting power'))),
        h('tbody', {}, say.map((row) => sayRows(row, false))))),
    money && moneyView(money))
}

/**
 * A row, and those of its groups if it is unfolded.
 * @param {SayRow} row
 * @param {boolean} isInner
 * @returns {Child}
 */
function sayRows({ label, money, say, can, groups }, isInner) {
  const canUnfold = groups.length > 0
  const isOpen = canUnfold && state.unfolded.includes(label)
  return [
    h('tr', { class: isInner && 'inner', 'data-say': label },
      h('th', { scope: 'row' },
        canUnfold ? button(label, () => toggleUnfolded(label), { class: 'fold', 'aria-expanded': isOpen }) : label,
        can && h('small', {}, can)),
      h('td', {}, h('p.share', {}, h('i.bar.money', { vars: { size: money.bar } }), money.text)),
      h('td', {}, say.map((share, side) => h('p.share', { class: side < say.length - 1 && 'before' }, bar(side, share.bar), share.text)))),
    isOpen && groups.map((group) => sayRows(group, true)),
  ]
}

/** @param {Chart} chart */
export function moneyView({ description, caption, n_letters, lines, band, reference, amounts, months, run_out }) {
  const label = (/** @type {string} */ selector) => (/** @type {Label} */ { at, text }) => h(selector, { vars: { at } }, text)
  const key = ['band: nine runs in ten', reference && `dashed: ${reference[1]}`].filter(Boolean)
  const sides = state.isPresenting && lines.length > 1 && h('small.key', {}, mark(0), 'Now', mark(1), 'Proposed')
  return h('section.money-left', {},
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

/** @param {Summary} summary */
export function namedView({ named: [head, ...rows] }) {
  return head && h('table.named', {},
    h('thead', {}, h('tr', {}, head.map((label) => h('th', { scope: 'col' }, label)))),
    h('tbody', {}, rows.map(([name, ...cells]) => h('tr', {}, h('th', { scope: 'row' }, name), cells.map((cell) => h('td', {}, cell))))))
}
