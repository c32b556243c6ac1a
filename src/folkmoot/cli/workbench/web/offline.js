// Takes the place of `api.js` in the page to take home: answers from the engine in a worker, or else from the stored results.

/** @import { HomeData, HomeState, Settings } from './types' */

export class Refusal extends Error {}

/** The numbers of runs at which results are shown before the last. */
const LOOKS = [25, 50, 100]

/**
 * Returns the content of an element that holds compressed bytes in Base64.
 * @param {string} id
 */
function unpack(id) {
  const bytes = Uint8Array.from(atob(document.getElementById(id)?.textContent ?? ''), (letter) => letter.charCodeAt(0))
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')))
}

/** @type {HomeData} */
const { setup, states, first_run } = await unpack('data').json()
const nRuns = states[0].summary.n

/** The program of the worker. Its first message is the module, and each further one a request. */
function work() {
  /** @type {any} */
  let engine
  onmessage = ({ data }) => {
    if (!engine) return void (engine = new WebAssembly.Instance(data).exports)
    const view = (/** @type {number} */ length) => {
      // The memory may grow in the call, and then has another buffer.
      const start = engine.buffer(length) >>> 0
      return new Uint8Array(engine.memory.buffer, start, length)
    }
    const request = new TextEncoder().encode(data)
    view(request.length).set(request)
    postMessage(new TextDecoder().decode(view(engine.call())))
  }
}

/** @type {WebAssembly.Module | undefined} */
let module
/** @type {Worker | undefined} */
let worker
/** The request that the worker is busy with. @type {{ answer: Promise<unknown>, drop: () => void, isLong: boolean } | undefined} */
let pending

/**
 * Asks the engine after its present request, or instead of that if it takes long. A trap ends the worker, and the next request starts another.
 * @param {object} request
 * @returns {Promise<any>} `undefined` if another request has replaced it.
 */
async function ask(request, isLong = false) {
  while (pending) await (pending.isLong ? pending.drop() : pending.answer.catch(() => {}))
  if (!worker) {
    worker = new Worker(URL.createObjectURL(new Blob([`(${work})()`])))
    worker.postMessage(module)
  }
  const { promise: answer, resolve, reject } = deferred()
  const end = () => {
    worker?.terminate()
    worker = pending = undefined
  }
  pending = { answer, isLong, drop: () => (end(), resolve(undefined)) }
  worker.onerror = () => (end(), reject(new Refusal('The simulation failed with these settings.')))
  worker.onmessage = ({ data }) => {
    const found = JSON.parse(data)
    pending = undefined
    return found.error ? reject(new Refusal(found.error)) : resolve(found)
  }
  worker.postMessage(JSON.stringify(request))
  return answer
}

function deferred() {
  let [resolve, reject] = [(/** @type {unknown} */ _) => {}, (/** @type {unknown} */ _) => {}]
  const promise = new Promise((...ends) => ([resolve, reject] = ends))
  return { promise, resolve, reject }
}

/** Whether the engine runs here, and repeats a stored run exactly. */
export const engineWorks = (async () => {
  module = await WebAssembly.compile(await unpack('engine').arrayBuffer())
  return JSON.stringify(await ask({ metrics: { text: setup.texts[1], replicate: 0 } })) === JSON.stringify(first_run)
})().catch(() => false)

export const STORED_ONLY = `This file holds ${states.length} prepared settings. To try others, open it in Folkmoot.`

let [revision, shown] = [0, states[0]]
/** @type {(topic: string, data: unknown) => void} */
let receive = () => {}

/** @param {HomeState} state */
function publish(state) {
  shown = state
  receive('editor', { revision, meeting: state.meeting })
  receive('summary', { revision, ...state.summary })
  receive('year', { revision, ...state.year })
}

/** @param {typeof receive} listener */
export function listen(listener) {
  receive = listener
  publish(shown)
}

/** @param {Settings} settings */
function stored(settings) {
  const key = (/** @type {Settings} */ one) => JSON.stringify(Object.entries(one).sort())
  return states.find(({ meeting }) => key(meeting.settings) === key(settings))
}

/**
 * @param {string} id
 * @param {string[] | null} values
 * @returns {Settings}
 */
function settingsWith(id, values) {
  const { [id]: _old, ...others } = shown.meeting.settings
  return values ? { ...others, [id]: values } : others
}

/**
 * @param {string} id
 * @param {string[] | null} values
 */
export function isStored(id, values) {
  return Boolean(stored(settingsWith(id, values)))
}

/**
 * Carries out an edit of the what-ifs, and answers when its first results are shown.
 * @param {string} _path
 * @param {any} edit
 */
export async function call(_path, edit) {
  const settings = edit.settings ?? settingsWith(edit.id, edit.values)
  const request = (/** @type {number} */ n, checks = false) => ask({ state: { setup, settings, n, checks } }, checks)
  const looks = [...LOOKS.filter((n) => n < nRuns), nRuns]
  const first = stored(settings) ?? ((await engineWorks) && (await request(looks[0])))
  if (!first) throw new Refusal(STORED_ONLY)
  const own = ++revision
  publish(first)
  const refine = async () => {
    for (const n of [...looks.filter((n) => n > first.summary.n), 0]) {
      const state = own === revision && !(n === 0 && shown.summary.is_checked) && await request(n || nRuns, n === 0)
      if (state && own === revision) publish(state)
    }
  }
  engineWorks.then((works) => (works ? refine() : undefined)).catch(({ message }) => receive('failure', { revision: own, message }))
  return { revision }
}
