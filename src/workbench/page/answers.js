// The table of an amendment's slide: a row for each question, and a column for the present and for the proposed rules.

/** @import { Answer, Answers } from './types' */
import { h } from './dom.js'

/** @param {Answers} answers */
export function answersView({ colour, changes, effects }) {
  const startsPage = (/** @type {number} */ at) => at === 0 && changes.length > 1
  return h('table.answers.bars', {},
    h('thead', {}, h('tr', {}, h('td'), h('th.set0', { scope: 'col' }, 'Now'), h(`th.set${colour}`, { scope: 'col' }, 'Proposed'))),
    h('tbody', {},
      changes.map((answer) => h('tr', {}, cellsView(answer, colour))),
      effects.map((answer, at) => h('tr.effect', { class: startsPage(at) && 'starts-page' }, cellsView(answer, colour)))))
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
