// The grids of the comparison form. `templates/form.html` of the crate `folkmoot-analysis` has the same markup for the brief and for readers without scripts.

/** @import { Grid, GridCell } from './types' */
import { h } from './dom.js'

/** @param {Grid[]} grids */
export function formView(grids) {
  return h('div.form', {}, grids.map(gridView))
}

/** @param {Grid} grid */
function gridView(grid) {
  const { id, title, lines, warnings, notes } = grid
  return h(`div.grid.grid-${id}`, { key: id },
    lines.length > 0 ? h('div.grid-table', { role: 'group', 'aria-label': title, tabindex: 0 }, tableView(grid)) : h('h2', {}, title),
    warnings.map((warning) => h('p.grid-warning', {}, warning)),
    h('div.grid-notes', {}, notes.map((note) => h('p.grid-note', {}, note))))
}

/** @param {number | null} set */
function colour(set) {
  return set === null ? 'shared' : `set${set}`
}

/** @param {Grid} grid */
function tableView({ title, basis, corner, blocks, lines }) {
  const headings = blocks.flatMap(({ columns }) => columns)
  const hasHeadings = Boolean(corner) || headings.some(Boolean)

  return h('table', {},
    h('thead', {},
      h('tr', {}, h('td', {}, h('h2', {}, title), ' ', h('small', {}, basis)), blocks.map(titleView)),
      hasHeadings && h('tr.headings', {}, h('td', {}, corner), headings.map((heading) => (heading ? h('th', { scope: 'col' }, heading) : h('td'))))),
    h('tbody', {}, lines.map(({ id, label, cells }) => h('tr', { 'data-line': id }, h('th', { scope: 'row' }, label), cells.map(cellView)))))
}

/** @param {Grid['blocks'][0]} block */
function titleView({ set, title, name, columns }) {
  if (!title) return h(`td.${colour(set)}`, { colspan: columns.length })
  return h(`th.${colour(set)}`, { scope: 'colgroup', colspan: columns.length, class: name && 'named' }, h('b', {}, title), ' ', name)
}

/** @param {GridCell} cell */
function cellView({ set, texts, is_changed, n_joined, is_joined, bar, verdict }) {
  return !is_joined && h(`td.${colour(set)}`, { class: is_changed && 'differing', rowspan: n_joined + 1 },
    texts.map((text) => [h('p', {}, text), ' ']),
    bar !== null && h('svg.grid-bar', { 'aria-hidden': true }, h('rect', { width: `${100 * bar}%`, height: '100%' })),
    verdict && h('small', {}, verdict))
}
