// An amendment's slide: what changes, in sentences, and then a table with a row for each question about its effects.

/** @import { Answer, SlideAnswers } from './types' */
import { h } from './dom.js'

/** @param {SlideAnswers} answers */
export function answersView({ colour, changes, effects }) {
  const startsPage = changes.length > 1
  return [
    changes.map((change) => changeView(change, colour)),
    h('table.answers.bars', { class: startsPage && 'starts-page' },
      h('thead', {}, h('tr', {}, h('td'), h('th.set0', { scope: 'col' }, 'Now'), h(`th.set${colour}`, { scope: 'col' }, 'Proposed'))),
      h('tbody', {}, effects.map((answer) => h('tr.effect', {}, cellsView(answer, colour))))),
  ]
}

/**
 * A rule takes the whole width. In a column, its sentences alone could have more lines than a slide.
 * @param {Answer} change
 * @param {number} colour
 */
function changeView({ question, cells: [now, proposed] }, colour) {
  return h('div.changed-rule.bars', {},
    h('h2', {}, question),
    h('p.set0', {}, h('b', {}, 'Now'), ' ', h('span', {}, now.text)),
    h(`p.set${colour}`, {}, h('b', {}, 'Proposed'), ' ', h('span', {}, proposed.text)))
}

/**
 * @param {Answer} answer
 * @param {number} colour
 */
function cellsView({ question, cells }, colour) {
  const heading = h('th', { scope: 'row' }, question)
  const [now, proposed] = cells
  if (now.text === proposed.text && now.bar === null) return [heading, h('td', { colspan: 2 }, `Unchanged: ${now.text}`)]

  return [heading, cells.map(({ text, bar }, at) =>
    h(`td.set${at * colour}`, {}, text, bar !== null && h('i.bar', { vars: { size: bar } })))]
}
