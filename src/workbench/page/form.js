// The grids of the comparison form. `templates/form.html` of the crate `folkmoot-analysis` has the same markup for the brief and for readers without scripts.

/** @import { Grid, GridCell } from './types' */
import { h } from './dom.js'

/**
 * The grids of the first screen, and the details folded away below them.
 * @param {Grid[]} grids
 */
export function formView(grids) {
  const details = grids.filter(({ is_detail }) => is_detail)
  return h('div.form', {},
    grids.filter(({ is_detail }) => !is_detail).map(gridView),
    details.length > 0 && h('details.grid', { key: 'details' }, h('summary', {}, 'More figures'), details.map(gridView)))
}

/**
 * @param {Grid} grid
 * @param {number} at
 * @param {Grid[]} all
 */
function gridView(grid, at, all) {
  const { id, title, basis, lines, warnings, notes } = grid
  const nEarlier = all.slice(0, at).filter((other) => other.id === id).length
  return h(`div.grid.grid-${id}`, { key: `${id} ${nEarlier}` },
    title && h('h2', {}, title), ' ', basis && h('small', {}, `(${basis})`),
    warnings.map((warning) => h('p.grid-warning', {}, warning)),
    lines.length > 0 && h('div.grid-table', { role: 'group', 'aria-label': title, tabindex: 0 }, tableView(grid)),
    h('div.grid-notes', {}, notes.map((note) => h('p.grid-note', {}, note))))
}

/** @param {number | null} set */
function colour(set) {
  return set === null ? 'shared' : `set${set}`
}

/** @param {Grid} grid */
function tableView({ corner, blocks, lines }) {
  const headings = blocks.flatMap(({ columns }) => columns)
  const hasHeadings = Boolean(corner) || headings.some(Boolean)
  const hasTitles = blocks.some(({ title }) => title)

  return h('table', { class: !hasTitles && 'sentences' },
    h('thead', {},
      hasTitles && h('tr', {}, h('td'), blocks.map(titleView)),
      hasHeadings && h('tr.headings', {}, h('td', {}, corner), headings.map((heading) => (heading ? h('th', { scope: 'col' }, heading) : h('td'))))),
    h('tbody', {}, lines.map(lineView)))
}

/** @param {Grid['blocks'][0]} block */
function titleView({ set, title, columns }) {
  if (!title) return h(`td.${colour(set)}`, { colspan: columns.length })
  return h(`th.${colour(set)}`, { scope: 'colgroup', colspan: columns.length }, title)
}

/** @param {Grid['lines'][0]} line */
function lineView({ id, label, cells }) {
  const scope = cells.length > 0 ? { scope: 'row' } : { scope: 'rowgroup', colspan: 2 }
  return h('tr', { 'data-line': id }, label && h('th', scope, label), cells.map(cellView))
}

/** @param {GridCell} cell */
function cellView({ set, texts, is_changed, bar }) {
  return h(`td.${colour(set)}`, { class: is_changed && 'differing' },
    texts.map((text) => [h('p', {}, text), ' ']),
    bar !== null && h('svg.grid-bar', { 'aria-hidden': true }, h('rect', { width: `${100 * bar}%`, height: '100%' })))
}
