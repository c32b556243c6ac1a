// The comparison form. `templates/form.html` of the crate `folkmoot-study` has the same markup for the brief and for readers without scripts.

/** @import { Form, FormCell, FormLine, FormSection } from './types' */
import { h } from './dom.js'
import { state } from './store.js'

const FROM_RULES = ['changes', 'rules']
const BADGES = { no_vote: 'none', elects: 'votes', advises: 'votes', votes: 'votes', can_block: 'blocks', can_approve: 'approves' }

// The lines that only `compare` and the brief show, or only their JSON.
const UNSHOWN = ['useful_work', 'value_for_money', 'money_left']

/** @param {Form} form */
export function formView({ columns, sections }) {
  const heads = columns.map(({ side, name }, set) => h(`p.set${set}`, {}, h('b', {}, side), name))
  const hasHead = columns.length > 1 && sections.some(({ lines }) => lines.length > 0)
  return h(`div.form.columns${columns.length}`, {},
    hasHead && h('div.form-head', {}, h('span'), heads),
    sections.map((section) => sectionView(section, columns.map(({ side }) => side))))
}

/**
 * @param {FormSection} section
 * @param {string[]} sides
 */
function sectionView({ id, title, basis, lines, notes }, sides) {
  const body = (/** @type {FormLine[]} */ group) => h('tbody', {},
    group[0].heading && h('tr', {}, h('th', { scope: 'rowgroup', colspan: sides.length + 1 }, group[0].heading)),
    group.map((line) => lineView(line, FROM_RULES.includes(id))))

  return h(`div.form-section.form-${id}`, { key: id },
    h('div.form-title', {}, h('h2', {}, title), ' ', h('small', {}, basis)),
    lines.length > 0 && h('table', {},
      h('thead', {}, h('tr', {}, h('td'), sides.map((side) => h('th', { scope: 'col' }, side)))),
      byHeading(lines.filter((line) => !UNSHOWN.includes(line.id))).map(body)),
    h('div.form-notes', {}, notes.map((note) => note && h('p.form-note', {}, note))))
}

/**
 * Groups the neighbouring lines that share a heading.
 * @param {FormLine[]} lines
 */
function byHeading(lines) {
  /** @type {FormLine[][]} */
  const groups = []
  for (const line of lines) {
    const last = groups.at(-1)
    if (last?.[0].heading === line.heading) last.push(line)
    else groups.push([line])
  }
  return groups
}

/**
 * Lines from the rules are tinted where they differ, and simulated ones are grey where they do not.
 * @param {FormLine} line
 * @param {boolean} isFromRules
 */
function lineView({ id, label, note, cells, differs }, isFromRules) {
  let look = 'even'
  if (differs) look = isFromRules ? 'tinted' : 'moved'
  else if (!isFromRules && cells.length > 1) look = 'quiet'

  // The parts of a share arrive last, and their length would move all that is below them.
  const foldsNotes = id === 'stop_share' && !state.isPresenting && !state.isPrinting
  const columns = cells.map((cell, set) => h(`td.set${set}`, {}, cellView(cell, foldsNotes)))

  // What the rules have in common is shown once, across all columns.
  const common = isFromRules && !differs && cells.length > 1 && h('td.set0', { colspan: cells.length },
    h('span.form-verdict', {}, cells.length === 2 ? 'in both' : 'in all'), ' ', cellView(cells[0], false))
  return h('tr', { class: look, 'data-line': id },
    h('th', { scope: 'row' }, label, ' ', h('small', {}, note)),
    common || columns)
}

/**
 * @param {FormCell} cell
 * @param {boolean} foldsNote
 */
function cellView(cell, foldsNote) {
  const { verdict, bar, note } = cell
  const small = h('small', {}, note)
  return [
    textView(cell),
    verdict && [' ', h('span.form-verdict', {}, verdict.text)],
    bar !== null && h('svg.form-bar', { 'aria-hidden': true }, h('rect', { width: `${100 * bar}%`, height: '100%' })),
    note && [' ', foldsNote ? h('details', {}, h('summary', {}, 'by row'), small) : small],
  ]
}

/** @param {FormCell} cell */
function textView({ text, clauses, standing }) {
  if (standing) return h(`span.standing.${BADGES[standing]}`, {}, text)
  if (clauses.length === 0) return h('span.level', {}, text)
  return clauses.map((clause) => [h('p', {}, clause.is_changed ? h('b', {}, clause.text) : clause.text), ' '])
}
