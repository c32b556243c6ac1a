// Where the requests of one rule set are on some day. It has no state, and needs no browser.

/** @import { Mark, PictureSide } from './types' */

/**
 * Returns the last entry that has begun.
 * @template {{ day: number }} T
 * @param {T[]} entries
 * @param {number} day
 */
export function latest(entries, day) {
  return entries.findLast((entry) => entry.day <= day)
}

/**
 * @param {Mark} mark
 * @param {number} day
 */
export function hasEnded({ decided }, day) {
  return decided !== null && decided <= day
}

/**
 * Returns the requests that wait in a column, in the order of their arrival.
 * @param {PictureSide} side
 * @param {number} column
 * @param {number} day
 */
export function waitingAt({ marks }, column, day) {
  const step = (/** @type {Mark} */ { steps }) => steps.findLast(([, from]) => from <= day) ?? [-1, 0]
  return marks.filter((mark) => !hasEnded(mark, day) && step(mark)[0] === column).sort((one, other) => step(one)[1] - step(other)[1])
}

/**
 * Returns the requests that have some end by the last day, in the order in which they reach it.
 * @param {PictureSide} side
 * @param {Mark['end']} end
 * @param {number} [column] Without one, those of all columns.
 */
export function pileOf({ marks }, end, column) {
  const isThere = (/** @type {Mark} */ mark) => mark.end === end && (column === undefined || mark.steps.at(-1)?.[0] === column)
  return marks.filter(isThere).sort((one, other) => (one.decided ?? 0) - (other.decided ?? 0))
}
