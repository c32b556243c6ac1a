// One request under both rule sets.

/** @import { Lane, Story, Subject } from './types' */
import { call } from './api.js'
import { SIDES, h, link, mark, withValue } from './dom.js'
import { attempt, change, current, state } from './store.js'

/** The revision and subject of the last story that was asked for. */
let requested = ''

/** @param {Subject} subject */
function follow(subject) {
  change({ subject, notice: '' })
}

/** Returns the story to show, and asks for a new one if the user follows a request and the draft has changed. */
function currentStory() {
  const examples = current(state.topics.examples)
  const key = JSON.stringify([examples?.revision, state.subject])
  if (examples && !state.subject) [state.story, requested] = [examples.first, key]
  if (examples && state.subject && key !== requested) {
    requested = key
    attempt(call('story', state.subject)).then((story) => key === requested && change(story ? { story } : { subject: null }))
  }
  return state.story
}

export function storyView() {
  const story = currentStory()
  if (!story) return h('div.story', {}, h('h2', {}, 'One request'), h('p.small', {}, 'No request to show yet.'))
  const subject = state.subject ?? story.subject
  const subjects = state.topics.examples?.subjects ?? []
  const next = subjects[(subjects.findIndex((it) => it.proposal === subject.proposal && it.replicate === subject.replicate) + 1) % subjects.length]
  const read = async () => {
    /** @type {Story | undefined} */
    const traced = await attempt(call('story', { ...story.subject, with_traces: true }))
    if (traced) change({ dialog: { kind: 'trace', story: traced } })
  }
  const onName = withValue((proposal) => follow({ ...subject, proposal: proposal.trim() }))
  const onRun = withValue((run) => follow({ ...subject, replicate: Math.max(Math.trunc(Number(run)), 0) }))
  return h('div.story', { 'data-subject': `${story.subject.replicate} ${story.subject.proposal}` },
    h('div.line', {}, h('h2', {}, 'One request'), h('span.spacer'), link('Read day by day', read), next && link('Another', () => follow(next))),
    h('p', {}, story.request),
    story.lanes.map((lane, side) => laneView(lane, side, SIDES)),
    h('p.small.line', {}, 'day 0', h('span.spacer'), story.span),
    h('p.small', {}, h('i.objection'), ' an objection. ', story.caveat),
    h('p.small.line', {},
      h('label', {}, 'Request ', h('input', { type: 'text', size: 14, value: subject.proposal, onchange: onName })),
      h('label', {}, 'Run ', h('input', { type: 'number', min: 0, value: subject.replicate, onchange: onRun }))))
}

/**
 * @param {Lane} lane
 * @param {number} side
 * @param {string[]} names
 */
export function laneView({ outcome, detail, steps, objections }, side, names) {
  return h(`div.lane.s${side}`, {},
    h('p', {}, mark(side), h('b', {}, `${names[side]}: ${outcome}`), ' ', detail),
    h('div.steps', { 'aria-hidden': true },
      steps.map(({ label, from, to }) => h('span', { vars: { from, to }, title: label }, label)),
      objections.map((at) => h('i.objection', { vars: { at } }))))
}
