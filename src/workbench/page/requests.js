// Where requests go: a line for each row of the table, a box for each body, and a mark for each request of one run.

/** @import { BodyBox, Mark, PictureSide, RequestPicture } from './types' */
import { HOST, call } from './api.js'
import { clockView, describeDay, stopAt } from './clock.js'
import { h } from './dom.js'
import { hasEnded, latest, pileOf, waitingAt } from './frames.js'
import { attempt, change, state } from './store.js'

const MOVE_MS = 400

/** The picture as a part of the meeting view. */
export function requestsView() {
  const { requests: picture, day } = state
  if (!picture?.sides) return null

  const marks = picture.sides.flatMap((side) => side.marks)
  const key = [
    marks.some(({ objected }) => objected !== null) && [h('i.request.objected'), 'somebody objected'],
    marks.some(({ is_dishonest }) => is_dishonest) && [h('i.request.dishonest'), 'dishonest'],
  ]
  return h('section.request-picture.outcome', {},
    h('div.head', {}, h('h2', {}, day === null ? picture.title : describeDay(picture, day)), clockView(picture)),
    picture.lead && h('p', {}, picture.lead),
    pictureView(picture),
    h('p.small', {}, picture.note, h('span.key.s0', {}, key)))
}

/** @param {RequestPicture} picture */
export function pictureView(picture) {
  if (state.day !== null) followMarks()
  const vars = { columns: Math.max(picture.columns.length, 1), sides: picture.sides.length }
  const props = { onkeydown: moveFocus, class: state.day !== null && 'timed', vars }
  return h('div.flows', props, h('div.for-readers', {}, tableView(picture)), picture.sides.map((side, at) => sideView(picture, side, at)))
}

/** Lets each mark glide from where it is to where the coming update puts it. */
function followMarks() {
  const all = () => [...document.querySelectorAll('[data-mark]')]
  const before = new Map(all().map((mark) => [mark.getAttribute('data-mark'), { mark, box: mark.getBoundingClientRect() }]))

  queueMicrotask(() => {
    for (const mark of all()) {
      const old = before.get(mark.getAttribute('data-mark'))
      if (!old || old.mark === mark) continue
      const { x, y } = mark.getBoundingClientRect()
      mark.animate({ translate: [`${old.box.x - x}px ${old.box.y - y}px`, '0 0'] }, { duration: MOVE_MS, easing: 'ease-out' })
    }
  })
}

/**
 * Left and right move among the marks, of which each side has one stop for the Tab key.
 * @param {KeyboardEvent} event
 */
function moveFocus(event) {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
  const marks = [...(/** @type {HTMLElement} */ (event.currentTarget)).querySelectorAll('button')]
  if (step) marks[marks.findIndex((mark) => mark === event.target) + step]?.focus()
}

/**
 * The figures at rest, for screen readers.
 * @param {RequestPicture} picture
 */
function tableView({ columns, sides }) {
  const cell = (/** @type {BodyBox} */ it) => h('td', {}, it.is_used ? `${it.part}; ${it.n_rejected} rejected, ${it.n_unanswered} lapsed` : 'not asked')
  return h('table', {},
    h('tr', {}, ['Rules', 'Mean wait', ...columns].map((name) => h('th', { scope: 'col' }, name))),
    sides.map(({ name, wait, boxes }) => h('tr', {}, h('th', { scope: 'row' }, name), h('td', {}, wait), boxes.map(cell))))
}

/**
 * @param {RequestPicture} picture
 * @param {PictureSide} side
 * @param {number} at
 */
function sideView(picture, side, at) {
  const day = state.day ?? Infinity
  const draw = (/** @type {Mark} */ mark) => markView(picture, side, mark)

  // A pile has the room for all its marks from the start, so that nothing below it moves.
  const pile = (/** @type {Mark[]} */ marks, /** @type {string} */ label, nAtRest = marks.length) => {
    const n = state.day === null ? nAtRest : marks.filter((mark) => hasEnded(mark, day)).length
    return nAtRest > 0 && h('div.pile', { class: n === 0 && 'ahead', 'data-count': n },
      h('span', {}, `${n} ${label}`),
      h('p.marks', {}, marks.filter(({ name }) => name).map((mark) => (hasEnded(mark, day) ? draw(mark) : h('i.request.ahead')))))
  }

  const station = (/** @type {BodyBox} */ box, /** @type {number} */ column) => {
    const waiting = waitingAt(side, column, day)
    return h('div.stop', { 'data-body': picture.columns[column], class: !box.is_used && 'unused' },
      h('div.box', { 'data-count': waiting.length },
        h('b.name', {}, picture.columns[column]),
        box.is_used ? boxFigures(box, waiting.length) : h('span', {}, 'not asked'),
        h('p.marks', {}, waiting.filter(({ name }) => name).map(draw))),
      h('div', {}, pile(pileOf(side, 'rejected', column), 'rejected', box.n_rejected),
        pile(pileOf(side, 'unanswered', column), 'lapsed', box.n_unanswered)))
  }

  const sum = latest(side.paid, day)?.text
  return h(`div.rule-set.s${at}`, {},
    h('div.ways', {}, side.lines.map(({ label, columns }) => h('p', {},
      h('span', {}, label),
      picture.columns.map((_, column) => h('i', { class: columns.includes(column) && 'passed' }))))),
    h('div.total', {}, h('b.name', {}, side.name), state.day === null ? waitView(side) : moneyLeftView(side, day), exitView(side, day)),
    side.boxes.map(station),
    h('div.ends', {}, pile(pileOf(side, 'paid'), picture.paid_label + (sum ? `: ${sum}` : '')), pile(pileOf(side, 'no_money'), 'found no money')))
}

/**
 * @param {BodyBox} box
 * @param {number} nWaiting
 */
function boxFigures({ rule, part, put_off, put_off_share, quorum, without_quorum }, nWaiting) {
  const { day } = state
  const lacksQuorum = day !== null && without_quorum.some(([from, to]) => from <= day && day < to)
  const warning = without_quorum.length > 0 && h('small.alert', { class: !lacksQuorum && 'ahead' }, 'last meeting: no quorum')
  return [
    h('small.rule', {}, rule),
    h('b.days', {}, day === null ? part : `${nWaiting} waiting`),
    day === null && put_off && h('small.put-off', { vars: { size: put_off_share } }, put_off),
    day === null ? quorum && h('small.alert', {}, quorum) : warning,
  ]
}

/** @param {PictureSide} side */
function waitView({ wait, spread }) {
  return [
    h('b.days', {}, `${wait} =`),
    spread && !state.isPresenting && h('div.spread', {},
      h('p', {}, spread.others.map((at) => h('i', { vars: { at } })), h('i.own', { vars: { at: spread.own } })),
      h('small', {}, spread.text)),
  ]
}

/**
 * @param {PictureSide} side
 * @param {number} day
 */
function moneyLeftView({ money_left, exits }, day) {
  const left = latest(money_left, day)
  const gone = latest(exits, day)?.size
  return left && [
    h('b', {}, `${left.text} left`),
    h('p.purse', {}, h('i', { vars: { size: left.size } }), gone ? h('i.gone', { vars: { size: gone } }) : null),
  ]
}

/**
 * @param {PictureSide} side
 * @param {number} day
 */
function exitView({ exits }, day) {
  return h('small.alert.exit', {}, latest(exits, day)?.text)
}

/**
 * @param {RequestPicture} picture
 * @param {PictureSide} side
 * @param {Mark} mark
 */
function markView({ replicate, sides }, side, mark) {
  const { name, sentence, end, objected, is_dishonest } = mark
  const day = state.day ?? Infinity
  const classes = [hasEnded(mark, day) && end, objected !== null && objected <= day && 'objected', is_dishonest && 'dishonest']

  // The workbench tells the stories of the meeting view, and a slide may have other rules.
  const onclick = async () => {
    stopAt(state.day)
    if (HOST === 'stored' || state.isPresenting) return change({ notice: sentence })
    const story = await attempt(call('story', { replicate, proposal: name, is_proposed: sides.indexOf(side) > 0 }))
    if (story) change({ dialog: { kind: 'trace', story } })
  }
  return h('button.request', {
    type: 'button', key: name, class: classes.filter(Boolean).join(' '), 'data-mark': `${side.name} ${name}`,
    tabindex: mark === side.marks[0] ? 0 : -1, title: sentence, onclick,
  })
}
