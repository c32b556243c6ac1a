// The panels below the table: other assumptions, the timeline and the balance of power.

/** @import { Bar, Frame } from './types' */
import { SIDES, bar, h, mark } from './dom.js'
import { current, state } from './store.js'

/** @param {Frame} frame */
export function robustnessView(frame) {
  const found = current(state.topics.robustness)
  const cells = found?.cells.map(({ label, text, side }) => h('p', { class: side !== null && `s${side}` }, h('small', {}, label), h('b', {}, text)))
  const isChecking = !found && current(frame) && frame.rows.some(({ difference }) => difference?.robustness)
  const status = isChecking ? 'Checking other assumptions\u2026' : 'Shown when there is a clear difference.'
  const advice = [found?.warning, found?.tipping_point, found?.find_out_first && `Find out first: ${found.find_out_first}`].filter(Boolean)
  return h('div', {},
    h('div.robustness', {},
      h('div', {}, h('h2', {}, 'Does it hold?'), h('small', {}, found?.question)),
      cells?.length ? cells : h('p', {}, h('small', {}, status))),
    advice.length > 0 && h('p.small.advice', {}, advice.join(' ')))
}

/** @param {Frame} frame */
export function timelineView({ timeline }) {
  return timeline.length > 0 && h('div.timeline', {},
    h('h2', {}, 'When each phase begins'),
    h('p.small', {}, 'The median day, and the range of nine runs in ten, from the first day to the last.'),
    timeline.map(({ label, lanes }) => h('div.phase', {}, h('b', {}, label), lanes.map(({ text, marks }, side) => [
      h(`div.track.s${side}`, { vars: { low: marks?.[0], at: marks?.[1], high: marks?.[2] } }, marks && [h('i.range'), mark(side)]),
      h('small', {}, `${SIDES[side]}: ${text}`),
    ]))))
}

/** @param {Frame} frame */
export function powerView({ power }) {
  const head = ['Group', 'Money given', 'Formal power', 'Decisions swung', 'Influence on direction']
  return h('div.power', {},
    h('h2', {}, 'Who has the voting power?'),
    h('p', {}, power.headline),
    h('table', {},
      h('thead', {}, h('tr', {}, head.map((label) => h('th', { scope: 'col' }, h('small', {}, label))))),
      h('tbody', {}, power.groups.map(({ label, columns }) => h('tr', {}, h('th', { scope: 'row' }, label), columns.map(shares))))))
}

/** @param {Bar[]} sides */
function shares(sides) {
  const [before, after] = sides.map(({ text }) => text)
  return h('td', {}, h('div.shares', { class: before !== after && 'differs' },
    h('span', {}, before === after ? after : `${before.replace(/\s%/, '')} \u2192 ${after}`),
    h('span', {}, sides.map(({ bar: size }, side) => bar(side, size)))))
}
