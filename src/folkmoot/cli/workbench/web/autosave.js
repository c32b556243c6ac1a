// The meetings that the server has written to disk after each edit, and the offer to continue them.

/** @import { Autosaved } from './types' */
import { h, link } from './dom.js'
import { change, send, state } from './store.js'

/** Returns whether the user agrees to leave the open meeting. Only one that could not be written needs the question. */
export function mayLeaveMeeting() {
  const { autosave, editor } = state.topics
  return !autosave?.error || confirm(`Discard the unsaved meeting on ${editor?.file}?`)
}

/** @param {Autosaved} meeting */
async function resume({ name }) {
  const answer = mayLeaveMeeting() && await send('open', { autosave: name })
  if (answer) change({ isAtStart: false, notice: answer.notice })
}

/** @param {Autosaved} meeting */
function describeAmendments({ amendments }) {
  return amendments.length > 0 ? `, with ${amendments.map((name) => `\u2018${name}\u2019`).join(', ')}` : ''
}

/** The list on the start page. */
export function autosavesView() {
  const meetings = state.topics.autosave?.others ?? []
  const forget = (/** @type {string} */ name) => confirm(`Delete ${name}?`) && send('autosave/forget', { name })
  const entry = (/** @type {Autosaved} */ meeting) => h('div.entry', { key: meeting.name },
    link(`Continue ${meeting.scenario}${describeAmendments(meeting)}`, () => resume(meeting)),
    h('small', {}, meeting.name),
    link('Forget it', () => forget(meeting.name), { 'aria-label': `Forget it: ${meeting.name}` }))
  return meetings.length > 0 && h('div.autosaves', {}, h('h2', {}, 'Continue a meeting'), meetings.map(entry))
}

/** Offers the latest meeting on the open scenario, until the user declines it or begins another. */
export function offerView() {
  const { autosave, editor } = state.topics
  const meeting = autosave?.others.find(({ scenario }) => scenario === editor?.file)
  const hasBegun = autosave?.path || editor?.can_undo
  if (!meeting || hasBegun || state.declinedMeeting === meeting.name || state.isAtStart || state.isPresenting) return null

  return h('p.notice.offer', {},
    `There is an earlier meeting on these rules${describeAmendments(meeting)}.`,
    link('Continue it', () => resume(meeting)),
    link('Not now', () => change({ declinedMeeting: meeting.name })))
}
