// The state of the page, and the queue that sends requests one at a time.

/** @import { Answers, Dialog, LeverTable, Library, RequestPicture, Sheet, Slide, Story, Subject, Summary, Topics } from './types' */
import { HOST, call } from './api.js'
import { h, link } from './dom.js'
import { note } from './memory.js'
import { Refusal } from './refusal.js'

/** What is forgotten when another file is opened. */
export const fileState = () => ({
  tab: 'Rules',
  showsAll: false,
  /** The places of the slide on screen, and of the row of the tables that is read back. */
  slide: 0,
  selectedRow: 0,
  /** The page on screen of a slide that continues. */
  pageOfSlide: 0,
  /** @type {Summary | null} */
  summary: null,
  /** The form on screen, which comes before its results. @type {Sheet | null} */
  sheet: null,
  /** @type {RequestPicture | null} */
  requests: null,
  /** @type {LeverTable | null} */
  lever: null,
  /** The day that the picture of the requests shows; null while it is at rest. @type {number | null} */
  day: null,
  /** The rows and lists that are shown in full. @type {string[]} */
  unfolded: [],
  /** The request that the user follows; without one, the server's first example. @type {Subject | null} */
  subject: null,
  /** @type {Story | null} */
  story: null,
})

export const state = {
  ...fileState(),
  /** @type {Topics} */
  topics: {},
  /** Values that the user has entered and the server has not yet confirmed, by path. @type {Map<string, string>} */
  typed: new Map(),
  /** @type {Dialog | null} */
  dialog: null,
  /** A message for the user. */
  notice: '',
  /** Whether the request at the head of the queue is taking long. */
  isWaiting: false,
  /** Why the page has no server, if it has none. */
  disconnected: '',
  isAtStart: false,
  /** The autosaves that the user has chosen not to continue. */
  answeredMeetings: /** @type {string[]} */ ([]),
  showsDetails: false,
  /** Whether the map cannot be changed. */
  isLocked: HOST === 'stored',
  isExporting: false,
  isPresenting: false,
  isPrinting: false,
  showsRequests: false,
  hidesResults: false,
  showsWhatIfs: false,
  /** The result on the start page. @type {Slide | null} */
  sample: null,
  /** @type {Library | null} */
  library: null,
  /** @type {{ name: string, title: string }[]} */
  files: [],
  /** The voting records in the folder. @type {string[]} */
  records: [],
  /** The answers on the start page. @type {Answers} */
  answers: {},
  isFitting: false,
  search: '',
}

let render = () => {}
let isScheduled = false

/** @param {() => void} draw */
export function onChange(draw) {
  render = draw
}

/** @param {Partial<typeof state>} changes */
export function change(changes = {}) {
  Object.assign(state, changes)
  if (isScheduled) return
  isScheduled = true
  queueMicrotask(() => {
    isScheduled = false
    if (isSettled()) state.typed.clear()
    state.summary = current(state.topics.meeting) ?? state.summary
    state.requests = current(state.topics.requests) ?? state.requests

    // The lever table says whether it stands before the form, so the two appear together.
    const lever = current(state.topics.lever)
    if (lever) {
      state.lever = lever.table && withKnownFigures(lever.table)
      state.sheet = current(state.topics.meeting) ?? current(state.topics.form) ?? state.sheet
    }
    render()
  })
}

/**
 * Keeps the figures on screen while the same table is computed again, as after a worker has been ended.
 * @param {LeverTable} table
 */
function withKnownFigures(table) {
  const known = state.lever
  if (known?.key !== table.key || known.n_runs <= table.n_runs) return table

  const rows = table.rows.map((row, at) => ({ ...row, cells: known.rows[at].cells }))
  return { ...table, rows, columns: known.columns, n_runs: known.n_runs, footnote: known.footnote }
}

/** @type {{ path: string, body: object, key?: string, done: (answer: any) => void }[]} */
const queue = []
let awaitedRevision = 0

/** After this time without an answer, the page says that it is waiting. */
const PATIENCE_MS = 2000

/** Whether the editor on screen includes every edit that the user has made. */
function isSettled() {
  return !queue.some(({ path }) => path !== 'select') && (state.topics.editor?.revision ?? 0) >= awaitedRevision
}

/**
 * Returns a message only if it is about the draft on screen.
 * @template {{ revision: number }} T
 * @param {T | null | undefined} message
 */
export function current(message) {
  return isSettled() && message?.revision === state.topics.editor?.revision ? message : undefined
}

/**
 * Shows the user why something failed, and then returns `undefined`.
 * @template T
 * @param {Promise<T>} work
 */
export async function attempt(work) {
  try {
    return await work
  } catch (error) {
    const isLate = error instanceof DOMException && error.name === 'TimeoutError'
    const silence = isLate ? 'The workbench did not answer in time. It keeps the draft while it runs: try again.' : 'The workbench did not answer.'
    change({ notice: error instanceof Refusal ? error.message : silence })
    return undefined
  }
}

/**
 * Sends a request after those before it. It replaces a waiting one with the same key, so that a drag does not pile up.
 * @param {string} path
 * @param {object} body
 * @param {string} [key]
 * @returns {Promise<any>} The answer, or `undefined` if there is none.
 */
export function send(path, body, key) {
  return new Promise((done) => {
    if (queue.length > 1 && key !== undefined && queue.at(-1)?.key === key) queue.pop()?.done(undefined)
    if (queue.push({ path, body, key, done }) === 1) drain()
    change({ notice: '' })
  })
}

async function drain() {
  while (queue.length > 0) {
    const timer = setTimeout(() => change({ isWaiting: true }), PATIENCE_MS)
    const answer = await attempt(call(queue[0].path, queue[0].body))
    clearTimeout(timer)
    awaitedRevision = answer?.revision ?? awaitedRevision
    queue.shift()?.done(answer)
    change({ isWaiting: false, notice: answer?.notice || state.notice })
  }
}

/**
 * @param {string} path
 * @param {string} value
 * @param {number} [drag] The same for all values of one drag of a slider, which is one step of Undo.
 */
export function setValue(path, value, drag) {
  state.typed.set(path, value)
  send('edit', { op: state.dialog?.kind === 'part' ? 'set_fact' : 'set', path, value, drag }, path)
}

/**
 * Returns a handler that makes an edit with the value of its input. A refused value does not stay on screen.
 * @param {string} shown
 * @param {(value: string) => Promise<unknown>} edit
 */
export function onEdit(shown, edit) {
  return async (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target)
    if (!(await edit(input.value))) input.value = shown
  }
}

/** @param {string} name */
export function toggleUnfolded(name) {
  change({ unfolded: state.unfolded.includes(name) ? state.unfolded.filter((other) => other !== name) : [...state.unfolded, name] })
}

/**
 * Chooses the view, which a reload keeps.
 * @param {boolean} showsDetails
 */
export function showDetails(showsDetails) {
  note('details', showsDetails ? 'yes' : '')
  change({ showsDetails })
}

/** @param {import('./dom.js').Child} lasting A message that cannot be dismissed. */
export function noticeView(lasting) {
  const { notice, dialog } = state
  return h('aside', { 'aria-live': 'polite', 'aria-label': 'Messages' },
    !notice && !dialog && lasting,
    waitingText() && !notice && !dialog && h('p.notice', {}, waitingText()),
    notice && !dialog && h('p.notice', {}, notice, link('Dismiss', () => change({ notice: '' }))))
}

/** Returns what to tell the user while a request is taking long. The start page says so itself when it fits a record. */
export function waitingText() {
  return state.isWaiting && !state.isFitting ? 'Waiting for the workbench\u2026' : ''
}

/** Returns the draft's errors, or its warnings; those that need pilot runs arrive a little later. */
export function problems() {
  const { editor, warnings } = state.topics
  return (warnings?.revision === editor?.revision ? warnings : editor)?.problems ?? []
}
