// The state of the page, and the queue that sends requests one at a time.

/** @import { Dialog, Frame, Library, Story, Subject, Topics } from './types' */
import { Refusal, call } from './api.js'

/** What is forgotten when another file is opened. */
export const fileState = () => ({
  tab: 'Rules',
  showsAll: false,
  /** The results on screen: the latest that were current. @type {Frame | null} */
  frame: null,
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
  /** Why the page has no server, if it has none. */
  disconnected: '',
  isAtStart: false,
  isPresenting: false,
  hidesResults: false,
  hidesBaseline: false,
  /** @type {Library | null} */
  library: null,
  /** @type {{ name: string, title: string }[]} */
  files: [],
  /** The voting records in the folder. @type {string[]} */
  records: [],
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
    state.frame = current(state.topics.results) ?? state.frame
    render()
  })
}

/** @type {{ path: string, body: object, key?: string, done: (answer: any) => void }[]} */
const queue = []
let awaitedRevision = 0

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
    change({ notice: error instanceof Refusal ? error.message : 'The workbench did not answer.' })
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
    const answer = await attempt(call(queue[0].path, queue[0].body))
    awaitedRevision = answer?.revision ?? awaitedRevision
    queue.shift()?.done(answer)
    change()
  }
}

/**
 * @param {string} path
 * @param {string} value
 */
export function setValue(path, value) {
  state.typed.set(path, value)
  send('edit', { op: 'set', path, value }, path)
}

/** Returns the draft's errors, or its warnings; those that need pilot runs arrive a little later. */
export function problems() {
  const { editor, warnings } = state.topics
  return (warnings?.revision === editor?.revision ? warnings : editor)?.problems ?? []
}
