// The lever table: a row for each value of one rule, and the assumption behind it as a menu.

/** @import { LeverEdit, LeverRow, LeverTable } from './types' */
import { HOST, isLeverOffered } from './api.js'
import { h, withValue } from './dom.js'
import { current, send, state } from './store.js'

/** The value of the row that has the present rules, where all others include a further change. */
const PRESENT_RULES = 'present_rules'

/**
 * The table with its controls, for the meeting view and the slide.
 * @param {LeverTable} table
 */
export function leverView(table) {
  const classes = [table.comes_first && 'first', current(state.topics.lever) && 'fresh']
  return h('section.lever.outcome', { class: classes.filter(Boolean).join(' '), 'data-lever': table.id, 'data-runs': table.n_runs },
    questionView(table),
    tableView(table, (row) => radioView(table, row)),
    assumptionView(table),
    h('p.small', {}, table.footnote))
}

/**
 * The table without controls, for the start page.
 * @param {LeverTable} table
 */
export function fixedLeverView(table) {
  const { question, assumption } = table
  return h('section.lever', {},
    h('h2', {}, question),
    tableView(table, (row) => h('span.value', {}, nameView(row))),
    assumption && h('p.small', {}, `Assumed: ${assumption.lead} ${assumption.label}.`))
}

/** What the user has chosen in each control since the table on screen was made. @type {Map<string, string>} */
const awaited = new Map()

/**
 * @param {string} control
 * @param {LeverEdit} edit
 */
function choose(control, edit) {
  awaited.set(control, edit.value ?? edit.id)
  send('edit', edit, `lever ${control}`)
}

/** @param {string} control */
function awaitedValue(control) {
  if (current(state.topics.lever)) awaited.clear()
  return awaited.get(control)
}

/**
 * The title, over which the menu of levers lies unseen. A menu alone could not wrap.
 * @param {LeverTable} table
 */
function questionView({ id, question, menu }) {
  const onchange = withValue((id) => choose('menu', { op: 'lever', id }))
  const options = menu.map(([value, text]) => h('option', { value }, text))
  const hasMenu = menu.length > 1 && HOST !== 'stored'
  return h('div.question', {},
    h(state.isPresenting ? 'h1' : 'h2', {}, question),
    hasMenu && h('select', { value: awaitedValue('menu') ?? id, onchange, 'aria-label': 'Rule to vary' }, options))
}

/**
 * @param {LeverTable} table
 * @param {(row: LeverRow) => import('./dom.js').Child} headView
 */
function tableView({ heading, columns, rows }, headView) {
  const rowView = (/** @type {LeverRow} */ row) =>
    h('tr', { class: row.role && (row.role === 'now' ? 's0' : 's1') }, h('th', { scope: 'row' }, headView(row)), row.cells.map(cellView))
  const labels = [heading, ...columns.map(({ label }) => label)]
  return h('table', {},
    h('thead', {}, h('tr', {}, labels.map((label) => h('th', { scope: 'col' }, label)))),
    h('tbody', { onclick: chooseClickedRow }, rows.map((row) => [rowView(row), row.value === PRESENT_RULES && otherChangeView(labels.length)])))
}

/**
 * Names the amendment that all further rows include.
 * @param {number} nColumns
 */
function otherChangeView(nColumns) {
  const kept = state.topics.editor?.meeting?.named.find(([, isDraft]) => isDraft)
  return h('tr.with', {}, h('th', { scope: 'rowgroup', colspan: nColumns }, `With ${kept?.[0] ?? 'the amendment'}`))
}

/** @param {Event} event */
function chooseClickedRow({ target }) {
  if (target instanceof Element && !target.closest('label')) target.closest('tr')?.querySelector('input')?.click()
}

/** @param {LeverRow['cells'][0]} cell */
function cellView({ text, bar }) {
  return h('td', {}, h('span.amount', {}, bar !== null && h('i.bar', { vars: { size: bar } }), text))
}

/** @param {LeverRow} row */
function nameView({ label, role }) {
  return h('span', {}, label, ' ', h('small', {}, role))
}

/**
 * @param {LeverTable} table
 * @param {LeverRow} row
 */
function radioView({ id }, row) {
  /** @type {LeverEdit} */
  const edit = { op: 'lever', id, value: row.value }
  const chosen = awaitedValue('row')
  const checked = chosen === undefined ? row.is_chosen : chosen === row.value
  const props = { type: 'radio', name: 'lever', checked, disabled: !isLeverOffered(edit), onchange: () => choose('row', edit) }
  return h('label.value', {}, h('input', props), nameView(row))
}

/** @param {LeverTable} table */
function assumptionView({ id, assumption }) {
  if (!assumption) return null

  const inFile = state.topics.editor?.assumption_in_file
  const options = inFile ? [inFile, ...assumption.options] : assumption.options
  const optionView = (/** @type {string[]} */ [value, text]) => h('option', { value, disabled: !isLeverOffered({ op: 'assume', id, value }) }, text)
  const onchange = withValue((value) => choose('assumption', { op: 'assume', id, value }))
  return h('p.assumed', {},
    h('b', {}, 'Assumed:'), ' ', h('label', { for: 'assumption' }, assumption.lead), ' ',
    h('select', { id: 'assumption', value: awaitedValue('assumption') ?? assumption.value, onchange }, options.map(optionView)))
}
