// Answers the page from the engine as WebAssembly: one worker edits, one computes results and slides, and each job gets its own.

/** @import { Job, JobKind, Saved } from './types' */
import { linkedMeeting } from './link.js'
import { freeName, isKeptByAnother, keep, note, noted, recall } from './memory.js'
import { data, identity, library, shell, unpack } from './page.js'
import { Refusal, offerFile } from './refusal.js'

/** The program of a worker. Its first message is the module, and each further one a request. */
function work() {
  /** @type {any} */
  let engine
  const bytesAt = (/** @type {number} */ start, /** @type {number} */ length) => new Uint8Array(engine.memory.buffer, start >>> 0, length)
  const publish = (/** @type {number} */ start, /** @type {number} */ length) => postMessage(new TextDecoder().decode(bytesAt(start, length)))
  onmessage = ({ data }) => {
    if (!engine) return void (engine = new WebAssembly.Instance(data, { page: { publish } }).exports)
    const request = new TextEncoder().encode(data)
    bytesAt(engine.buffer(request.length), request.length).set(request)
    const length = engine.call()
    publish(engine.buffer(length), length)
  }
}

/** @type {WebAssembly.Module} */
let module
/** @typedef {(topic: string, data: any) => void} Receiver */
/** @type {Receiver} */
let receive = () => {}

/** A worker that starts with its first request, and again after it was ended or has failed. */
class Helper {
  /** @type {Worker | undefined} */
  #worker
  /** The requests that it has not answered, the oldest first. @type {{ resolve: (answer: any) => void, reject: (error: Error) => void }[]} */
  #waiting = []

  /** @param {Receiver} hear Gets what the worker publishes. */
  constructor(hear = () => {}) {
    this.hear = hear
  }

  get isRunning() {
    return Boolean(this.#worker)
  }

  /**
   * @param {object} request
   * @returns {Promise<any>} `undefined` if the worker is ended first.
   */
  ask(request) {
    const worker = (this.#worker ??= this.#start())
    worker.postMessage(JSON.stringify(request))
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }))
  }

  end() {
    this.#worker?.terminate()
    this.#worker = undefined
    this.#waiting.splice(0).forEach(({ resolve }) => resolve(undefined))
  }

  #start() {
    const worker = new Worker(URL.createObjectURL(new Blob([`(${work})()`])))
    worker.postMessage(module)
    worker.onerror = (event) => {
      event.preventDefault()
      this.#waiting.splice(0).forEach(({ reject }) => reject(new Refusal('The simulation failed with these settings.')))
      this.end()
    }
    worker.onmessage = (event) => {
      if (worker !== this.#worker) return
      const { topic, data, answer, error } = JSON.parse(event.data)
      if (topic) this.hear(topic, data)
      else if (error) this.#waiting.shift()?.reject(new Refusal(error))
      else this.#waiting.shift()?.resolve(answer)
    }
    return worker
  }
}

/** The meeting on screen as it was last valid, and the name under which it is kept once it has been edited. @type {Saved | undefined} */
let saved
let keptAs = ''
/** The revision that a page opens on, for which its stored results hold. */
let storedRevision = 0
/** The latest revision of the editor, and how far those of a restarted one lag. */
let [revision, lag] = [0, 0]

const editor = new Helper((topic, message) => {
  revision = message.revision += lag
  if (topic === 'task') simulate(message)
  else receive(topic, message)
})
/** Whether the results on screen are the stored ones, which earlier looks must not replace. */
let areStoredAhead = false
const results = new Helper((topic, message) => {
  if (topic === 'meeting') areStoredAhead = message.revision === storedRevision && !(message.is_checked && message.n >= (data.states?.[0].summary.n ?? 0))
  if (!areStoredAhead || !['meeting', 'requests'].includes(topic)) receive(topic, message)
})
const checks = new Helper()
/** Makes the first slides while the results worker is at a long step. */
const presenter = new Helper()

/** Compiles the engine, and returns whether it repeats a stored run exactly. */
export async function startEngine() {
  module = await WebAssembly.compile(await unpack(shell.engine).arrayBuffer())
  return !data.setup || JSON.stringify(await results.ask({ first_run: data.setup })) === JSON.stringify(data.first_run)
}

/** The long requests that the results worker has not answered, and what ends when its task does. */
let [nLongRequests, computing] = [0, Promise.resolve()]

/** @typedef {{ revision: number, stem: string, text: string, setup: Saved['setup'] | null }} Task */
/** @type {Task | undefined} */
let latestTask

/**
 * Asks the results worker for something that a newer task does not wait for.
 * @param {object} request
 */
function askAtLength(request) {
  nLongRequests++
  return results.ask(request).finally(() => nLongRequests--)
}

/** @param {Task} task */
function simulate(task) {
  const { revision, stem, text, setup } = (latestTask = task)
  presenter.end()
  if (nLongRequests > 0) results.end()
  if (!setup) return
  saved = { stem, setup }

  const compute = async () => {
    let next = latestTask === task && (await results.ask({ task: { setup, revision } }))
    if (next) checks.ask({ warnings: { text, revision } }).then((found) => receive('warnings', found), () => {})

    while (next && latestTask === task) {
      next = await (next.is_long ? askAtLength({ step: next.step }) : results.ask({ step: next.step }))
    }
  }
  computing = computing.then(compute).catch(({ message }) => receive('failure', { revision, message }))
}

/**
 * @param {object} request
 * @returns {Promise<any>}
 */
async function askEditor(request) {
  // After a failure, the editor starts again from the last valid meeting.
  if (!editor.isRunning && saved) {
    lag = revision
    await editor.ask({ post: { action: 'open', body: { meeting: saved } } })
  }
  const answer = await editor.ask(request)
  return 'revision' in answer ? { ...answer, revision: answer.revision + lag } : answer
}

/** Opens what this tab showed before a reload, or else the meeting of the link or of the file. */
async function openFirst() {
  const earlier = noted(identity) && JSON.parse(noted(identity))
  if (earlier) return call('open', { meeting: earlier.saved, kept_as: earlier.keptAs })
  const linked = await linkedMeeting()
  const question = linked && (await editor.ask({ question: linked.setup }))
  if (linked && (!question || confirm(question))) return call('open', { meeting: linked })
  return openOwn()
}

/** Shows the stored results of the file's own meeting at once. */
async function openOwn() {
  if (!data.setup) return receive('editor', null)
  const stem = decodeURIComponent(location.pathname).replace(/^.*\/|\.html?$/gi, '') || 'meeting'
  if (!data.states) return call('open', { meeting: { stem, setup: data.setup } })

  // The stored results are without the events, which only the stored slides show.
  const answer = await call('open', { meeting: { stem, setup: { ...data.setup, events: {} } } })
  storedRevision = answer.revision
  receive('meeting', { revision: storedRevision, ...data.states[0].summary })
  receive('requests', { revision: storedRevision, ...data.states[0].requests })
  receive('lever', { revision: storedRevision, table: data.states[0].lever })
  return answer
}

/** @param {Receiver} listener */
export async function listen(listener) {
  receive = listener
  const answer = await openFirst().catch(async ({ message }) => (await openOwn(), { notice: message }))
  receive('opened', { notice: answer?.notice ?? '' })
  return new Promise(() => {})
}

/**
 * @param {string} path
 * @param {any} [body]
 * @returns {Promise<any>}
 */
export async function call(path, body) {
  if (path === 'library') return library()
  if (path === 'files' || path === 'records') return []
  if (path === 'sample') return checks.ask({ post: { action: path, body } })
  if (path === 'slide') return slide(body)
  // Only ending a worker stops it, so its task starts again.
  if (path === 'export/cancel') return latestTask && simulate({ ...latestTask })
  if (path === 'jobs') return startJob(body.kind)
  if (path.startsWith('jobs/')) return job.end()
  const answer = await askEditor(path === 'open' ? await opening(body) : { post: { action: path, body } })
  if (path === 'open' && !body.revised_answers) keptAs = body.kept ?? body.kept_as ?? ''
  // What was only opened can be opened again, and needs no place in the browser.
  const isOwnWork = ['edit', 'pin', 'fact', 'requests'].includes(path) || body.answers || body.revised_answers
  if (path === 'open') receive('unkept', false)
  if (saved && isOwnWork) {
    if (!keptAs || isKeptByAnother(keptAs)) keptAs = freeName(saved.stem)
    receive('unkept', !keep(keptAs, saved))
  }
  note(identity, JSON.stringify({ saved, keptAs }))
  return answer
}

/**
 * A page shows its stored slides until its meeting is changed.
 * @param {{ at: number, is_quick: boolean }} request
 */
function slide(request) {
  const stored = latestTask?.revision === storedRevision && data.slides
  if (stored) return stored[request.at] ?? stored.at(-1)

  const message = { slide: { setup: saved?.setup, request } }
  return request.is_quick && nLongRequests > 0 ? presenter.ask(message) : askAtLength(message)
}

/**
 * Returns the request that opens a source.
 * @param {any} source
 */
async function opening({ example, kept, upload, kept_as: _name, ...others }) {
  if (upload) return { upload }
  const text = example && { text: { stem: example, text: (await library()).texts[example] } }
  return { post: { action: 'open', body: text || (kept ? { meeting: recall(kept) } : others) } }
}

let [job, nJobs, brief] = [new Helper(), 0, '']

/** @param {JobKind} kind */
async function startJob(kind) {
  if (job.isRunning) throw new Refusal('Another job is running. Wait for it, or cancel it.')
  /** @type {{ status: Job, setup: Saved['setup'] }} */
  const { status, setup } = await askEditor({ prepare: { id: ++nJobs } })
  const update = (/** @type {Partial<Job>} */ changes) => receive(kind, { ...Object.assign(status, changes) })
  const own = (job = new Helper((_topic, cards) => update({ cards: { ...status.cards, ...cards } })))
  const date = new Date().toLocaleDateString('en-GB', { dateStyle: 'long' })
  update({ progress: undefined })
  own.ask({ job: { kind, setup, shell, date } }).then(
    (answer) => {
      brief = answer?.html ?? brief
      own.end()
      update({ state: answer ? 'done' : 'cancelled', output: answer?.output ?? '' })
    },
    ({ message }) => (own.end(), update({ state: 'failed', messages: message })),
  )
  return { id: status.id }
}

/**
 * @param {string} format
 * @param {string} name
 */
export async function download(format, name) {
  if (format === 'brief_html') return offerFile(new Blob([brief]), name)
  const exporter = new Helper()
  const setup = await askEditor({ post: { action: 'setup', body: {} } })
  const request = { export: { format, setup, shell } }

  const text = await (format === 'take_home' ? askAtLength(request) : exporter.ask(request).finally(() => exporter.end()))
  if (text === undefined) throw new Refusal('It was interrupted.')
  offerFile(new Blob([text]), name)
}
