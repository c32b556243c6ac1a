// Calls to the server. Each carries the token that was exchanged for the code in the link.

import { Refusal, offerFile } from './refusal.js'

/** What answers the page: a server, the workers of a file, or the stored results of a file. @type {'server' | 'workers' | 'stored'} */
export const HOST = 'server'

/** Whether a what-if can be given these values. @type {(id: string, values: string[] | null) => boolean} */
export const isOffered = () => true

/** Whether a row or an assumption of the lever table can be chosen. @type {(edit: import('./types').LeverEdit) => boolean} */
export const isLeverOffered = () => true

/** The amendments side by side, as a saved meeting has stored them. @type {import('./types').StoredBars | null} */
export const savedComparison = null

/** Requests that may fit a record or run a simulation. */
const SLOW = ['open', 'import', 'story', 'fact', 'slide']

/** The pauses before each attempt to open the stream of events again, in milliseconds. A computer needs a moment to wake. */
const RETRY_PAUSES = [100, 500, 2000]

/**
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 * @param {AbortSignal} [signal] Ends the request; without one, a time limit does.
 */
async function request(path, body, signal = AbortSignal.timeout(SLOW.includes(path) ? 900_000 : 60_000)) {
  const headers = { authorization: `Bearer ${sessionStorage.getItem('token')}`, 'content-type': 'application/json' }
  const response = await fetch(`/api/${path}`, { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body), signal })
  if (!response.ok) throw new Refusal((await response.json()).error)
  return response
}

/**
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 * @returns {Promise<any>}
 */
export async function call(path, body) {
  return (await request(path, body)).json()
}

export async function logIn() {
  const code = location.hash.slice(1)
  history.replaceState(null, '', '/')
  if (code) sessionStorage.setItem('token', (await call('session', { code })).token)
}

/** @typedef {{ topic: string, data: unknown, number: number }} Message */

/**
 * Passes on the server's messages until the server no longer answers.
 *
 * A browser opens at most six connections to one server, so only one tab holds the stream, and relays it to the others. A tab takes
 * the stream over when it opens or gets the focus, since one in the background may be slowed down.
 * @param {(topic: string, data: unknown) => void} receive
 */
export async function listen(receive) {
  // Only tabs that have logged in to this server know the name.
  const channel = new BroadcastChannel(`events ${sessionStorage.getItem('token')}`)
  /** The number of the latest message on each topic: a new stream repeats them. @type {Map<string, number>} */
  const latest = new Map()
  const accept = (/** @type {Message} */ { topic, data, number }) => {
    if (number <= (latest.get(topic) ?? 0)) return
    latest.set(topic, number)
    receive(topic, data)
  }
  channel.onmessage = (event) => accept(event.data)
  const relay = (/** @type {Message} */ message) => {
    channel.postMessage(message)
    accept(message)
  }
  try {
    let outcome = await takeTurn(true, relay)
    while (outcome !== 'ended') outcome = await takeTurn(outcome === 'focused', relay)
  } finally {
    channel.close()
  }
}

/**
 * Takes the stream at once or waits for it, and reads it until it ends or another tab takes it. The focus ends the waiting.
 * @param {boolean} steals
 * @param {(message: Message) => void} relay
 * @returns {Promise<'ended' | 'lost' | 'focused'>}
 */
async function takeTurn(steals, relay) {
  const [waiting, turn] = [new AbortController(), new AbortController()]
  let isHeld = false
  addEventListener('focus', () => isHeld || steals || waiting.abort(), { signal: turn.signal })
  try {
    await navigator.locks.request('events', steals ? { steal: true } : { signal: waiting.signal }, () => {
      isHeld = true
      return followStream(relay, turn.signal)
    })
    return 'ended'
  } catch (error) {
    if (!(error instanceof DOMException && error.name === 'AbortError')) throw error
    return waiting.signal.aborted ? 'focused' : 'lost'
  } finally {
    turn.abort()
  }
}

/**
 * Reads the stream, and opens it again whenever it ends, until several attempts in a row bring no message. A browser closes its
 * connections when the computer sleeps, while the server keeps all unsaved work.
 * @param {(message: Message) => void} receive
 * @param {AbortSignal} signal
 */
async function followStream(receive, signal) {
  let nAttempts = 0
  const accept = (/** @type {Message} */ message) => {
    receive(message)
    nAttempts = 0
  }

  while (!signal.aborted) {
    await readStream(accept, signal)
    if (nAttempts === RETRY_PAUSES.length) return
    await new Promise((resolve) => setTimeout(resolve, RETRY_PAUSES[nAttempts++]))
  }
}

/**
 * Reads the stream until it ends or breaks. Throws only if the server refuses the request.
 * @param {(message: Message) => void} receive
 * @param {AbortSignal} signal
 */
async function readStream(receive, signal) {
  try {
    const reader = (await request('events', undefined, signal)).body?.pipeThrough(new TextDecoderStream()).getReader()
    let rest = ''
    for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
      const lines = (rest + chunk.value).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) receive(JSON.parse(line))
    }
  } catch (error) {
    if (error instanceof Refusal) throw error
  }
}

/**
 * @param {string} format
 * @param {string} name
 */
export async function download(format, name) {
  // It has no time limit, since the user can cancel it.
  offerFile(await (await request('export', { format }, new AbortController().signal)).blob(), name)
}
