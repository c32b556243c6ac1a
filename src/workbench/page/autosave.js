// The meetings that were kept after each edit, on disk or in the browser, and the offer to continue them.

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
  const others = state.topics.autosave?.others.map((it) => it.name) ?? []
  const answer = mayLeaveMeeting() && await send('open', { autosave: name })
  if (answer) change({ isAtStart: false, isLocked: false, answeredMeetings: others.filter((it) => it !== name) })
}

/** @param {Autosaved} meeting */
function describeAmendments({ amendments }) {
  return amendments.length > 0 ? `, with ${amendments.map((name) => `\u2018${name}\u2019`).join(', ')}` : ''
}

/** @param {Autosaved} meeting */
function describeDate({ modified }) {
  return modified ? new Date(1000 * modified).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' }) : ''
}

/** The list on the start page. */
export function autosavesView() {
  const meetings = state.topics.autosave?.others ?? []
  const forget = (/** @type {Autosaved} */ { name, scenario }) => confirm(`Delete ${name}, the meeting on ${scenario}?`) && send('autosave/forget', { name })
  const entry = (/** @type {Autosaved} */ meeting) => h('div.entry', { key: meeting.name },
    link(`Continue ${meeting.scenario}${describeAmendments(meeting)}`, () => resume(meeting)),
    h('small', {}, `${describeDate(meeting)} ${meeting.name}`),
    link('Forget it', () => forget(meeting), { 'aria-label': `Forget it: ${meeting.name}` }))
  return meetings.length > 0 && h('div.autosaves', {}, h('h2', {}, 'Continue a meeting'), meetings.map(entry))
}

/** The most meetings in the offer. The start page has all. */
const MAX_OFFERED = 3

/** Offers the latest meetings on the open scenario, until the user continues one or declines. */
export function offerView() {
  const { autosave, editor } = state.topics
  const opened = autosave?.origin ?? editor?.file
  const isOpen = (/** @type {Autosaved} */ { name, scenario, origin }) => (origin ?? scenario) === opened && !state.answeredMeetings.includes(name)
  const meetings = autosave?.others.filter(isOpen) ?? []
  if (meetings.length === 0 || state.isAtStart || state.isPresenting) return null

  const offer = (/** @type {Autosaved} */ meeting) => [
    `There is an earlier meeting on these rules${describeAmendments(meeting)} (${describeDate(meeting)}).`,
    link('Continue it', () => resume(meeting)),
    ' ',
  ]
  const decline = () => change({ answeredMeetings: [...state.answeredMeetings, ...meetings.map((it) => it.name)] })
  return h('p.notice.offer', {}, meetings.slice(0, MAX_OFFERED).map(offer), link('Not now', decline))
}
