// The bars of a slide: a row for each rule set, and a column for each measure. `templates/bars.html` of the crate `folkmoot-workbench` has the same markup.

/** @import { Bars } from './types' */
import { h } from './dom.js'

/**
 * Returns the bars with their waits on the scale of the longest wait among all bars.
 * @param {Bars} bars
 * @param {(Bars | null | undefined)[]} all
 * @returns {Bars}
 */
export function onCommonScale(bars, all) {
  const { wait } = bars
  if (!wait) return bars

  const factor = wait.days / Math.max(wait.days, ...all.flatMap((other) => other?.wait?.days ?? []))
  const scaled = (/** @type {Bars['rows'][0]['cells'][0]} */ cell, /** @type {number} */ at) =>
    (at === wait.column && cell.bar !== null ? { ...cell, bar: cell.bar * factor } : cell)
  return { ...bars, rows: bars.rows.map((row) => ({ ...row, cells: row.cells.map(scaled) })) }
}

/**
 * @param {Bars} bars
 * @param {string} [title] The heading, outside a slide.
 */
export function barsView({ columns, rows, differences, note }, title) {
  const rowView = (/** @type {Bars['rows'][0]} */ { label, colour, cells }) =>
    h('tr', { class: colour !== null && `set${colour}` }, h('th', { scope: 'row' }, label), cells.map((cell, at) => cellView(cell, columns[at])))
  return h('section.lever.bars.outcome', { class: title && 'first', vars: { columns: columns.length } },
    title && h('h2', {}, title),
    h('table', {},
      h('thead', {}, h('tr', {}, h('td'), columns.map((heading) => h('th', { scope: 'col' }, heading)))),
      h('tbody', {}, rows.map(rowView))),
    note && h('p.small', {}, note),
    differences.map((difference) => differenceView(difference, title ? 'h3' : 'h2')))
}

/**
 * @param {Bars['differences'][0]} difference
 * @param {'h2' | 'h3'} heading One level below the title, or below that of the slide.
 */
function differenceView({ question, answers }, heading) {
  return h('div.difference', {}, h(heading, {}, question), answers.map(([name, text]) => h('p', {}, h('b', {}, `${name}: `), text)))
}

/**
 * @param {Bars['rows'][0]['cells'][0]} cell
 * @param {string} column On a phone, each cell has its heading.
 */
function cellView({ text, bar, verdict }, column) {
  return h('td', { 'data-label': column }, h('b', {}, text), bar !== null && h('i.bar', { vars: { size: bar } }), h('small', {}, verdict))
}
