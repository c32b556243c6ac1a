// The two tables: who is there, and who decides what.

/** @import { Editor, TableCell, TableDecision, TableValue, Tables } from './types' */
/** @import { Content } from './dialogs.js' */
import { button, h, link, mark } from './dom.js'
import { copyText, field, form } from './forms.js'
import { ownRequestsLink } from './own_requests.js'
import { showStart } from './start.js'
import { change, current, onEdit, send, showDetails, state } from './store.js'
import { fileView, historyView, logo, saveRulesView, warningsView } from './toolbar.js'

/** @param {'none' | 'now' | 'proposed'} tables */
export function showTables(tables) {
  return send('select', { tables })
}

/** @param {object} edit */
function operation(edit) {
  return { op: 'tables', is_proposed: state.topics.editor?.tables?.is_proposed, ...edit }
}

/**
 * @param {string} shown
 * @param {(value: string) => object} edit
 */
function onCellEdit(shown, edit) {
  return onEdit(shown, (value) => send('edit', operation(edit(value))))
}

/** @param {string} path */
async function openDetails(path) {
  await send('select', { tables: 'none', section: { path, scope: 'all' } })
  change({ tab: 'Rules' })
  showDetails(true)
}

/**
 * @param {Editor} editor
 * @param {Tables} tables
 */
export function tablesView(editor, tables) {
  const side = (/** @type {string} */ label, /** @type {boolean} */ isProposed) =>
    h('button', { type: 'button', 'aria-pressed': tables.is_proposed === isProposed, onclick: () => showTables(isProposed ? 'proposed' : 'now') },
      mark(Number(isProposed)), label)
  const add = (/** @type {string} */ label, /** @type {string} */ edit) => link(label, () => change({ dialog: { kind: 'row', edit, label } }))
  const selected = tables.decisions[state.selectedRow] ?? tables.decisions[0]

  return [
    h('header', {},
      h('button.logo', { type: 'button', onclick: showStart, title: 'Start page' }, logo()),
      h('b.title', {}, editor.title),
      fileView(editor),
      historyView(editor),
      h('span.spacer'),
      link('Paste from a spreadsheet', () => change({ dialog: { kind: 'paste', text: '' } })),
      link('Copy both tables', () => copyText(tables.text)),
      saveRulesView(editor, false),
      button('Show what happens', () => showTables('none').then(() => showDetails(false)), { class: 'primary' })),
    h('main.tables', { 'aria-busy': !current(editor) },
      h('div.head', {},
        h('h1', {}, 'Who is there?'),
        h('small', {}, h('span.guess', {}, 'Dashed'), ' values are our guesses. Correct them if you can.'),
        h('span.spacer'),
        h('span.sides', { role: 'group', 'aria-label': 'An edit changes' }, side('Now', false), side('Proposed', true))),
      peopleView(tables),
      add('Add a group or a body', 'add_people'),
      h('div.general', {},
        tables.general.map((value) => h('label', {}, h('small', {}, value.heading), valueView('', value, value.heading)))),
      h('div.head', {}, h('h2', {}, 'Who decides what?'), h('small', {}, 'A request goes from left to right, and must pass every filled cell.')),
      decisionsView(tables, selected),
      add('Add a decision', 'add_decision'),
      selected && readingView(tables, selected),
      warningsView(editor)),
  ]
}

/**
 * @param {string} row
 * @param {TableValue} value
 * @param {string} label
 */
function valueView(row, { field, text, is_guess, now, allowed, options, is_closed }, label) {
  const onchange = onCellEdit(text, (value) => ({ edit: 'set_row', row, field, value }))
  const props = { value: text, onchange, 'aria-label': label, class: [is_guess && 'guess', now && 'proposed'].filter(Boolean).join(' ') }
  const list = options.length > 0 ? `${label} options`.replace(/\s/g, '-') : null
  const input = h('input', { ...props, type: 'text', title: allowed, autocomplete: 'off', list, vars: { letters: text.length } })
  return [
    is_closed
      ? h('select', { ...props, disabled: options.length < 2 }, options.map((value) => h('option', { value }, value || '\u2013')))
      : h('span.wrapping', {}, h('span', { class: text ? props.class : `${props.class} blank`, 'aria-hidden': true }, text || '\u2013'), input),
    !is_closed && list && h('datalist', { id: list }, options.map((value) => h('option', { value }))),
    now && h('small.now', {}, `now: ${now}`),
  ]
}

/**
 * @param {string} name
 * @param {object} edit
 */
function removeView(name, edit) {
  return h('td.remove', {}, link('\u00d7', () => send('edit', operation(edit)), { 'aria-label': `Remove ${name}` }))
}

/** @param {Tables} tables */
function peopleView({ people }) {
  const headings = people[0].values.map(({ heading }) => h('th', { scope: 'col' }, heading))
  const row = (/** @type {Tables['people'][0]} */ { path, name, values }) => h('tr', {},
    values.map((value) => h('td', { 'data-label': value.heading, class: value.field }, valueView(path, value, `${name}: ${value.heading}`))),
    removeView(name, { edit: 'remove_row', row: path }))
  return h('div.scroll', {}, h('table.people', {}, h('thead', {}, h('tr', {}, headings, h('td'))), h('tbody', {}, people.map(row))))
}

/**
 * @param {Tables} tables
 * @param {TableDecision | undefined} selected
 */
function decisionsView({ columns, decisions }, selected) {
  const hasOthers = decisions.some(({ others, warning }) => others.length > 0 || warning)
  const move = (/** @type {string} */ column, /** @type {boolean} */ isEarlier) =>
    link(isEarlier ? '\u2039' : '\u203a', () => send('edit', operation({ edit: 'move_column', column, is_earlier: isEarlier })),
      { 'aria-label': `${column}: decide ${isEarlier ? 'earlier' : 'later'}` })
  const body = (/** @type {string} */ column, /** @type {number} */ at) =>
    h('th.body', { scope: 'col' }, h('span', {}, column), at > 0 && move(column, true), at < columns.length - 1 && move(column, false))
  const headings = ['Decision', 'Amount', 'Asked by', 'A year', 'Typically'].map((heading) => h('th', { scope: 'col' }, heading))

  return h('div.scroll', {}, h('table.decisions', {},
    h('thead', {}, h('tr', {}, headings, columns.map(body), hasOthers && h('th', { scope: 'col' }, 'Also'), h('td'))),
    h('tbody', {}, decisions.map((decision, at) => decisionView(decision, at, decision === selected, hasOthers)))))
}

/**
 * @param {TableDecision} decision
 * @param {number} at
 * @param {boolean} isSelected
 * @param {boolean} hasOthers
 */
function decisionView(decision, at, isSelected, hasOthers) {
  const { path, label, above, values, cells, others, warning } = decision
  const [name, ...rest] = values.map((value) => (above === null
    ? h('td', { 'data-label': value.heading, class: value.field }, valueView(path, value, `${values[0].text}: ${value.heading}`),
      value.field === 'a_year' && ownRequestsLink(decision))
    : h('td.same', {}, value.field === 'decision' && h('b', {}, value.text))))
  const select = () => state.selectedRow === at || change({ selectedRow: at })

  return h('tr', { class: [isSelected && 'selected', above !== null && 'further'].filter(Boolean).join(' '), onclick: select, onkeyup: select },
    name,
    h('td.amount', { 'data-label': 'Amount' }, amountView(decision)),
    rest,
    cells.map((cell) => h('td.body', { 'data-label': cell.column }, cellView(decision, cell))),
    hasOthers && h('td', { 'data-label': 'Also' }, warning && h('b.unchecked', {}, warning), others.map(fixedView)),
    removeView(label, { edit: decision.has_ranges ? 'remove_band' : 'remove_row', row: path, above }))
}

/** @param {TableDecision} decision */
function amountView({ path, label, above, limit, costs, can_split }) {
  const onchange = onCellEdit(limit, (value) => ({ edit: 'set_limit', row: path, above, value }))
  const split = () => change({ dialog: { kind: 'row', edit: 'split_band', label: `Split \u2018${label}\u2019`, row: path } })
  const input = h('input', { type: 'text', value: limit, onchange, 'aria-label': `${label}: above`, vars: { letters: limit.length } })
  return [
    above === null ? h('span', {}, costs) : ['above', input],
    can_split && link('split', split, { 'aria-label': `split ${label}` }),
  ]
}

/** @param {{ text: string, path: string }} stage */
function fixedView({ text, path }) {
  return button(text, () => openDetails(path), { class: 'fixed', title: 'Opens Details' })
}

/**
 * @param {TableDecision} decision
 * @param {TableCell} cell
 * @param {string} word
 * @param {boolean} recuses
 */
function cellEdit({ path, above }, { column }, word, recuses) {
  const value = word && recuses ? `${word}, ${state.topics.editor?.tables?.recusal}` : word
  return { edit: 'set_cell', row: path, above, column, value }
}

/**
 * @param {TableDecision} decision
 * @param {TableCell} cell
 */
function cellView(decision, cell) {
  const { column, text, recuses, now, options, fixed, place } = cell
  const onchange = onCellEdit(text, (word) => cellEdit(decision, cell, word, recuses))
  const classes = [!text && 'empty', now && 'proposed'].filter(Boolean).join(' ')
  return [
    place !== null && h('small', {}, `${place}. `),
    fixed ? fixedView(fixed) : h('select', { value: text, onchange, class: classes, 'aria-label': `${decision.label}: ${column}` },
      options.map((value) => h('option', { value }, value || '\u2013'))),
    recuses && h('small.now', {}, state.topics.editor?.tables?.recusal),
    now && h('small.now', {}, `now: ${now}`),
  ]
}

/**
 * Reads the selected row back, in the words of the reports.
 * @param {Tables} tables
 * @param {TableDecision} decision
 */
function readingView({ recusal }, decision) {
  const box = (/** @type {TableCell} */ cell) => {
    const onchange = () => send('edit', operation(cellEdit(decision, cell, cell.text, !cell.recuses)))
    return h('label', {}, h('input', { type: 'checkbox', checked: cell.recuses, onchange }), `${cell.column}: ${recusal}`)
  }
  const remove = () => send('edit', operation({ edit: 'remove_row', row: decision.path }))
  return h('section.reading', { 'aria-label': 'The selected row' },
    h('p', {}, h('b', {}, `${decision.label}. `), decision.way),
    decision.bodies.map((line) => h('p.small', {}, line)),
    h('p.boxes', {}, decision.cells.filter(({ text, fixed, recuses }) => text && !fixed && (decision.has_requests || recuses)).map(box)),
    decision.has_ranges && link(`Remove the whole decision \u2018${decision.values[0].text}\u2019`, remove))
}

/** @type {Record<string, [label: string, key: string, about: string]>} */
const NEW_ROWS = {
  add_people: ['Name', 'name', 'It starts with five people who decide on any day.'],
  add_decision: [
    'Name',
    'name',
    '\u2018Expel a member\u2019 and \u2018Remove from\u2019 with the name of a body are decided after a theft. ' +
      '\u2018Change the rules\u2019 says who can amend the rules.',
  ],
  split_band: ['Above', 'value', 'Larger requests get a row of their own.'],
}

/**
 * @param {{ edit: string, label: string, row?: string }} dialog
 * @returns {Content}
 */
export function rowContent({ edit, label, row }) {
  const [heading, name, about] = NEW_ROWS[edit]
  return form(label, operation({ edit, row }), [field(heading, { name, autofocus: true }), h('p.small', {}, about)], row ? 'Split' : 'Add')
}
