// The route diagram: a card for each step, and arrows as wide as the share of requests that take them.

/** @import { Arrow, Kind, Rules, Section } from './types' */
import { controlList, isAt } from './controls.js'
import { button, h, link } from './dom.js'
import { change, problems, send, state } from './store.js'

/**
 * @param {string} path
 * @param {Section['scope']} scope
 */
export function select(path, scope = 'all') {
  change({ showsAll: false })
  send('select', { section: { path, scope } })
}

/**
 * Returns the kind of decision of the open section.
 * @param {Rules} rules
 */
export function openKind(rules) {
  return rules.kinds.find((kind) => kind.paths.includes(rules.section.path)) ?? rules.kinds[0]
}

/** @param {Rules} rules */
export function routeView(rules) {
  const kind = openKind(rules)
  const tab = (/** @type {Kind} */ one) => button(one.label, () => select(one.paths[1] ?? one.paths[0]), { 'aria-pressed': one === kind })
  const arrows = kind.stations.flatMap((station, from) => station.arrows.map((arrow) => arrowView(kind, from, arrow)))
  return [
    h('div.kinds', {}, rules.kinds.map(tab), h('span.spacer'), link('Add a step', () => change({ dialog: { kind: 'steps' } }))),
    h('div.route', {}, kind.stations.map((_, at) => card(rules, kind, at)), arrows),
    h('p.small', {}, state.topics.flow?.method),
  ]
}

/**
 * @param {Rules} rules
 * @param {Kind} kind
 * @param {number} at
 */
function card(rules, kind, at) {
  const [station, path, last] = [kind.stations[at], kind.paths[at], kind.stations.length - 1]
  const texts = state.topics.flow?.kinds[kind.name]?.texts
  const counts = texts?.length === kind.stations.length ? texts[at] : '\u00a0'
  const [isOpen, isEnd] = [path === rules.section.path, at === 0 || at === last]
  const hasProblem = !isEnd && problems().some((problem) => isAt(problem, path))
  const summary = [
    h('b', {}, at === 0 ? 'Requests' : station.title),
    h('span.aside', {}, isEnd ? counts : kind.conditions[at - 1]),
    !isEnd && [h('span.text', {}, station.text), h('span.small', {}, counts)],
  ]
  const step = (/** @type {object} */ operation) => () => send('edit', { kind: kind.name, index: at - 1, ...operation })
  const actions = !isEnd && [
    at > 1 && link('Move up', step({ op: 'move_step', to: at - 2 })),
    at < last - 1 && link('Move down', step({ op: 'move_step', to: at })),
    last > 2 && link('Remove', step({ op: 'remove_step' }), { 'aria-label': 'Remove this step' }),
  ]
  const classes = [isEnd && 'end', isOpen && 'open', hasProblem && 'flawed'].filter(Boolean).join(' ')
  return h('div.card', { key: path, class: classes, vars: { row: 2 * at + 1 } },
    at === last ? h('div.summary', {}, summary) : h('button.summary', { type: 'button', 'aria-expanded': isOpen, onclick: () => select(path) }, summary),
    isOpen && controlList(rules, actions))
}

/**
 * An arrow to the next card runs between the two. Others run beside the cards: on the right to the end, else on the left.
 * @param {Kind} kind
 * @param {number} from
 * @param {Arrow} arrow
 */
function arrowView(kind, from, { to: { station: to }, passes, label }) {
  if (to === undefined || to === from) return null
  const width = state.topics.flow?.kinds[kind.name]?.arrows[`${from}-${to}`] ?? 0
  const vars = { width, row: 2 * Math.min(from, to) + 1, end: 2 * Math.max(from, to) + 1 }
  const props = { vars, title: label, class: `${passes ? '' : 'blocked'} ${to < from ? 'up' : ''}` }
  if (to === from + 1) {
    const labels = kind.stations[from].arrows.filter((other) => other.to.station === to).map((other) => other.label)
    return label === labels[0] && h('div.arrow.next', props, from > 0 && labels.join('; ').replace(/^passes$/, ''))
  }
  return h(`div.arrow.${to === kind.stations.length - 1 ? 'right' : 'left'}`, props)
}
