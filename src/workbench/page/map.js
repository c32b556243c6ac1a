// The map: the funders, the bodies that a request passes, and the teams.

/** @import { Part, PartKind, PartMap, PartRow, Step } from './types' */
/** @import { Child } from './dom.js' */
import { HOST } from './api.js'
import { button, h, link } from './dom.js'
import { change, send, state, toggleUnfolded } from './store.js'
import { showTables } from './tables.js'

/** @param {PartMap} map */
export function mapView({ heading, funders, steps, teams, other_kinds }) {
  const unlock = HOST !== 'stored' && link('Edit', () => change({ isLocked: false }))
  const asTable = link('As a table', () => showTables('now'))
  return h('section.side.map', { tabindex: 0, 'aria-label': heading },
    h('div.head', {}, h('h2', {}, heading), state.isLocked ? unlock : h('small', {}, 'Click a part to change it. ', asTable)),
    rowView(funders, 'funder'),
    steps.map(stepView),
    rowView(teams, 'team'),
    other_kinds.map((kind) => h('p.small', {}, kind)))
}

/**
 * The guesses among the assumptions. Each opens the part at which it is corrected.
 * @param {PartMap} map
 */
export function guessesView({ guesses }) {
  const guess = (/** @type {PartMap['guesses'][0]} */ { text, path }) =>
    (path && !state.isLocked ? link(text, () => openPart(path), { class: 'link guess' }) : h('span.guess', {}, text))
  return guesses.length > 0 && h('p.small.guesses', {}, guesses.map(guess))
}

/** @param {string} path */
async function openPart(path) {
  if (await send('select', { part: path })) change({ dialog: { kind: 'part', path } })
}

/**
 * @param {Part} part
 * @param {string} classes
 * @param {Child} content
 */
function partView({ path, name }, classes, content) {
  if (!path || state.isLocked) return h('p.part', { class: classes }, h('b', {}, name), content)
  return h('button.part', { type: 'button', key: path, class: classes, onclick: () => openPart(path) }, h('b', {}, name), content)
}

/** @param {PartKind} part */
function add(part) {
  return () => change({ dialog: { kind: 'add', part } })
}

/**
 * @param {PartRow} row
 * @param {PartKind} kind
 */
function rowView({ parts, n_shown, more, can_add }, kind) {
  const isOpen = state.unfolded.includes(kind)
  const content = (/** @type {Part} */ { detail, bar }) => [detail && h('span', {}, detail), bar !== null && h('i.bar.money', { vars: { size: bar } })]
  return h('div.parts', { class: `${kind}s` },
    parts.slice(0, isOpen ? undefined : n_shown).map((part) => partView(part, '', content(part))),
    more && button(isOpen ? 'fewer' : more, () => toggleUnfolded(kind), { class: 'add', 'aria-expanded': isOpen }),
    can_add && !state.isLocked && button('+', add(kind), { class: 'add', 'aria-label': `Add a ${kind}` }))
}

/**
 * @param {Step} step
 * @param {number} at
 */
function stepView({ part, dots: [nDots, nNew], seats, condition, earlier_condition, earlier_rule, is_alternative }, at) {
  const dots = Array.from({ length: nDots }, (_, dot) => h('i', { class: dot >= nDots - nNew && 'new' }))
  const seatsView = nDots > 0 ? h('span.seats', { role: 'img', 'aria-label': seats }, dots) : h('small.seats', {}, seats)
  return [
    partView(part, 'body', [h('small', {}, earlier_rule ? [h('ins', {}, part.detail), ` Now: ${earlier_rule}`] : part.detail), seatsView]),
    h('p.passage', { class: is_alternative && 'alternative' },
      earlier_condition ? h('span', {}, h('ins', {}, condition), h('small', {}, ` now: ${earlier_condition}`)) : condition,
      at === 0 && !state.isLocked && link('Add a body', add('body'))),
  ]
}
