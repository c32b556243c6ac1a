// Answers the page from the engine as WebAssembly: one worker edits, one computes results and slides, and each job gets its own.

/** @import { Editor, Job, JobKind, Saved, StoredState } from './types' */
import { isUpToDate } from './keys.js'
import { linkedMeeting } from './link.js'
import { forget, freeName, hashOf, isKeptByAnother, keep, keptMeetings, note, noted, recall } from './memory.js'
import { checksum, data, library, shell, unpack } from './page.js'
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

/** The meeting on screen as it was last valid. @type {Saved | undefined} */
let saved
/** The editor's latest view of it. @type {Editor | undefined} */
let view
/** What stands for the file, the link or the example that it was opened from, and the name under which it is kept once it has been edited. */
let source = /** @type {{ origin?: string, keptAs?: string }} */ ({})
/** The latest revision of the editor, and how far those of a restarted one lag. */
let [revision, lag] = [0, 0]

const editor = new Helper((topic, message) => {
  revision = message.revision += lag
  if (topic === 'task') return simulate(message)

  const isNew = message.revision !== view?.revision
  view = message
  receive(topic, message)
  if (isNew) showStoredResults()
})

/** The stored results that are on screen, which earlier looks must not replace. @type {StoredState | undefined} */
let stored
const results = new Helper((topic, message) => {
  if (topic === 'meeting' && message.revision === revision && message.is_checked && message.n >= (stored?.summary.n ?? 0)) stored = undefined
  if (!stored || !['meeting', 'requests'].includes(topic)) receive(topic, message)
})

/** Shows the results that the file has stored, if they are those of the meeting on screen. */
function showStoredResults() {
  stored = data.states?.find((state) => isUpToDate(state, view))
  if (!stored) return
  receive('meeting', { ...stored.summary, revision })
  receive('requests', { ...stored.requests, revision })
  receive('lever', { table: stored.lever, revision })
}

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
  if (!setup) return void (saved &&= { ...saved, draft: text })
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

/** Returns the key of what this tab notes about its meeting. */
const identity = () => `${location.href} ${checksum}`

/**
 * @param {object} body That of a request to open.
 * @param {typeof source} from
 */
function open(body, from) {
  return openWith({ post: { action: 'open', body } }, from)
}

/**
 * Opens a meeting that the browser has kept, with its draft even if that has an error.
 * @param {Saved | undefined} meeting
 * @param {typeof source} from
 */
async function reopen(meeting, from) {
  const answer = await open({ meeting }, from)
  if (meeting?.draft === undefined) return answer

  const { revision } = await askEditor({ post: { action: 'edit', body: { op: 'text', text: meeting.draft } } })
  noteMeeting()
  return { ...answer, revision }
}

/**
 * @param {object} request
 * @param {typeof source} from
 */
async function openWith(request, from) {
  const answer = await askEditor(request)
  source = from
  receive('unkept', false)
  noteMeeting()
  return answer
}

/** Notes the meeting for a reload, and tells the page which others the browser keeps. */
function noteMeeting() {
  if (saved) note(identity(), JSON.stringify({ saved, source }))
  receive('autosave', { path: null, error: null, origin: source.origin, others: keptMeetings(source.keptAs ?? '') })
}

/** Takes a link out of the address, once that no longer has the meeting on screen. */
function leaveLink() {
  if (location.hash) history.replaceState(null, '', location.href.split('#')[0])
}

/** Keeps a meeting that the user has made or changed. What was only opened can be opened again, and needs no place in the browser. */
function keepOwnWork() {
  if (!saved) return
  if (!source.keptAs || isKeptByAnother(source.keptAs)) source.keptAs = freeName(saved.stem)
  receive('unkept', !keep(source.keptAs, { ...saved, title: view?.title, origin: source.origin, modified: Math.floor(Date.now() / 1000) }))
  leaveLink()
}

/** Opens what this tab showed before a reload, or else the meeting of the link or of the file. */
async function openFirst() {
  const earlier = noted(identity()) && JSON.parse(noted(identity()))
  if (earlier) return reopen(earlier.saved, earlier.source ?? {})
  const linked = await linkedMeeting()
  const question = linked && (await editor.ask({ question: linked.setup }))
  if (linked && (!question || confirm(question))) return open({ meeting: linked }, { origin: hashOf(location.hash) })
  return openOwn()
}

async function openOwn() {
  noteMeeting()
  if (!data.setup) return receive('editor', null)
  const stem = decodeURIComponent(location.pathname).replace(/^.*\/|\.html?$/gi, '') || 'meeting'
  return open({ meeting: { stem, setup: data.setup, is_for_reader: true } }, { origin: checksum })
}

/**
 * Opens what the user has chosen on the start page.
 * @param {any} choice
 */
async function openChosen({ example, autosave, upload, ...others }) {
  if (upload) return openWith({ upload }, { origin: hashOf(upload.content) })
  if (example) return open({ text: { stem: example, text: (await library()).texts[example] } }, { origin: example })
  if (!autosave) return open(others, {})

  const kept = recall(autosave)
  return reopen(kept, { origin: kept?.origin, keptAs: autosave })
}

/** @param {Receiver} listener */
export async function listen(listener) {
  receive = listener
  const answer = await openFirst().catch(async ({ message }) => (await openOwn(), { notice: message }))
  receive('opened', { notice: answer?.notice ?? '' })
  // Another tab has kept or deleted a meeting.
  addEventListener('storage', noteMeeting)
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
  if (path === 'autosave/forget') {
    forget(body.name)
    noteMeeting()
    return {}
  }

  const opens = path === 'open' && !body.revised_answers
  const answer = await (opens ? openChosen(body) : askEditor({ post: { action: path, body } }))
  const isOwnWork = ['edit', 'pin', 'fact', 'requests'].includes(path) || body.answers || body.revised_answers
  if (opens) leaveLink()
  if (isOwnWork) keepOwnWork()
  if (opens || isOwnWork) noteMeeting()
  return answer
}

/**
 * A page shows a stored slide for as long as all that it was made from is unchanged.
 * @param {{ at: number, is_quick: boolean }} request
 */
function slide(request) {
  const prepared = data.slides?.[request.at] ?? data.slides?.at(-1)
  if (isUpToDate(prepared, view)) return prepared

  const message = { slide: { setup: saved?.setup, request } }
  return request.is_quick && nLongRequests > 0 ? presenter.ask(message) : askAtLength(message)
}

let [job, nJobs, brief] = [new Helper(), 0, '']

/** @param {JobKind} kind */
async function startJob(kind) {
  if (job.isRunning) throw new Refusal('Another job is running. Wait for it, or cancel it.')
  /** @type {{ status: Job, setup: Saved['setup'] }} */
  const { status, setup } = await askEditor({ prepare: { id: ++nJobs, kind } })
  const update = (/** @type {Partial<Job>} */ changes) => receive(kind, { ...Object.assign(status, changes) })
  const own = (job = new Helper((_topic, cards) => update({ cards: { ...status.cards, ...cards } })))
  const date = new Date().toLocaleDateString('en-GB', { dateStyle: 'long' })
  update({})
  own.ask({ job: { kind, setup, date } }).then(
    (answer) => {
      brief = answer?.html ?? brief
      own.end()
      update({ state: answer ? 'done' : 'cancelled', page: answer?.page })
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
