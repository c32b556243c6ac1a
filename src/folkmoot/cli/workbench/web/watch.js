// One year of a typical run: a lane for each team, and a mark for each request.

/** @import { Mark, Year } from './types' */
import { HOST, call } from './api.js'
import { button, h } from './dom.js'
import { attempt, change, state } from './store.js'

const YEAR_MS = 20_000
const STEP_MS = 100
const KINDS = [['paid', 'accepted'], ['rejected', 'not approved'], ['unaffordable', 'no money for it']]

let timer = 0

/** @param {Partial<typeof state.watch>} changes */
function set(changes) {
  change({ watch: { ...state.watch, ...changes } })
}

function pause() {
  clearInterval(timer)
  timer = 0
  change()
}

function play() {
  set({ now: state.watch.now < 1 ? state.watch.now : 0, name: '' })
  timer = setInterval(() => {
    set({ now: Math.min(state.watch.now + STEP_MS / YEAR_MS, 1) })
    if (state.watch.now === 1) pause()
  }, STEP_MS)
}

/**
 * @param {Year} year
 * @param {Mark} mark
 */
async function open({ replicate }, { name }) {
  set({ name })
  const story = HOST !== 'stored' && await attempt(call('story', { replicate, proposal: name, with_traces: true }))
  if (story) change({ dialog: { kind: 'trace', story } })
}

/**
 * Left and right move among the marks, which are one stop for the Tab key.
 * @param {KeyboardEvent} event
 */
function move(event) {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
  const marks = [...(/** @type {HTMLElement} */ (event.currentTarget)).querySelectorAll('button')]
  if (step) marks[marks.findIndex((mark) => mark === event.target) + step]?.focus()
}

export function watchView() {
  const { year, summary, watch: { now, name } } = state
  if (!year) return null
  const hasProposal = (summary?.figures[0].values.length ?? 0) > 1
  const [at, side] = [state.watch.year % year.months.length, hasProposal ? state.watch.side : 0]
  const marks = year.marks[side].filter((mark) => mark.at >= at && mark.at < at + now)
  const isDecided = (/** @type {Mark} */ mark) => now === 1 || (mark.decided ?? Infinity) <= at + now
  const latest = marks.filter(isDecided).toSorted((one, other) => (one.decided ?? 0) - (other.decided ?? 0)).at(-1)
  const told = marks.find((mark) => mark.name === name) ?? latest
  const markView = (/** @type {Mark} */ mark) => h('button.request', {
    type: 'button', key: mark.name, class: isDecided(mark) ? mark.kind : 'open', vars: { at: mark.at - at, size: mark.size },
    tabindex: mark === (told ?? marks[0]) ? 0 : -1, 'aria-label': mark.sentence, onclick: () => open(year, mark), onfocus: () => set({ name: mark.name }),
  })
  const next = (at + 1) % year.months.length
  return h('section.watch', {},
    h('div.head', {},
      h('h2', {}, `Watch year ${at + 1}`),
      !matchMedia('(prefers-reduced-motion: reduce)').matches && button(timer ? 'Pause' : 'Play', timer ? pause : play, { class: 'primary' }),
      next !== at && button(`Year ${next + 1}`, () => set({ year: next, now: timer ? 0 : 1 })),
      hasProposal && button(side ? 'Proposed' : 'Now', () => set({ side: 1 - side }), { title: 'Show the other rule set' }),
      h('small.key', {}, KINDS.map(([kind, label]) => [h('i.request', { class: kind }), label]))),
    h('div.lanes', { onkeydown: move, vars: { now, lanes: year.lanes.length } },
      year.lanes.map((label, lane) => [h('span', {}, label), h('div.requests', {}, marks.filter((mark) => mark.lane === lane).map(markView))]),
      h('div.months', { 'aria-hidden': true, class: now < 1 && 'playing' }, year.months[at].map((month) => h('span', {}, month)))),
    h('p.told', {}, told?.sentence ?? 'No request is decided yet.'),
    !state.isPresenting && h('p.small', {}, year.note))
}
