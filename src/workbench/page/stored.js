// Answers a page that has no engine from its stored results.

/** @import { LeverEdit, Settings, StoredState } from './types' */
import { data, shell, title } from './page.js'
import { Refusal } from './refusal.js'

const { states = [], slides = [] } = data
let [revision, shown] = [0, states[0]]
/** @type {(topic: string, data: unknown) => void} */
let receive = () => {}

/** The assumption that the reader has chosen for the lever table. @type {string | undefined} */
let assumed

/** @param {StoredState} state */
function publish(state) {
  shown = state
  revision++
  receive('editor', { revision, title, meeting: state.meeting, is_valid: true, problems: [], keys: { comparison: data.comparison?.key } })
  receive('meeting', { revision, ...state.summary })
  receive('requests', { revision, ...state.requests })
  receive('lever', { revision, table: leverUnder(assumed) ?? state.lever })
}

/**
 * Returns the lever table on screen under an assumption, if the file holds that.
 * @param {string | undefined} value
 */
function leverUnder(value) {
  const [own, first] = [shown.lever, states[0].lever]
  if (!own?.assumption || value === own.assumption.value) return own

  const other = own.key === first?.key && first.alternatives.find(({ assumption }) => assumption?.value === value)
  if (!other) return undefined

  const rows = own.rows.map((row, at) => ({ ...row, cells: other.rows[at].cells }))
  return { ...other, rows, comes_first: own.comes_first, assumption: { ...other.assumption, options: own.assumption.options } }
}

/**
 * Returns the state in which another row of the lever table is the draft, under the same events.
 * @param {string | undefined} value
 */
function stateOfRow(value) {
  const eventsOf = (/** @type {StoredState} */ { meeting }) => meeting.what_ifs.filter((it) => it.is_event && it.is_chosen).map((it) => it.label).join()
  const wanted = shown.lever?.rows.find((row) => row.value === value)
  return states.find((state) => eventsOf(state) === eventsOf(shown) && state.lever?.rows.some((row) => row.is_chosen && row.key === wanted?.key))
}

/** @param {LeverEdit} edit */
export function isLeverOffered({ op, value }) {
  return Boolean(op === 'assume' ? leverUnder(value) : stateOfRow(value))
}

/** @param {any} edit */
function stateOfEdit(edit) {
  if (edit.op === 'assume') return shown
  if (edit.op === 'lever') return stateOfRow(edit.value)
  return edit.op === 'recall_proposal' ? stateOfProposal(edit.name) : stateAfter(edit)
}

/** @param {typeof receive} listener */
export function listen(listener) {
  if (!shown && !shell.engine) throw new Refusal('This meeting was saved without its results. Open it with \u2018folkmoot serve\u2019 and its name.')
  if (!shown) throw new Refusal('This browser cannot run the simulation. Open the file in a current Firefox, Chrome or Edge.')
  receive = listener
  publish(shown)
  return new Promise(() => {})
}

/** @param {{ settings?: Settings, id: string, values: string[] | null }} edit */
function stateAfter({ settings, id, values }) {
  const { [id]: _old, ...others } = shown.meeting.settings
  const key = (/** @type {Settings} */ one) => JSON.stringify(Object.entries(one).sort())
  return states.find(({ meeting }) => key(meeting.settings) === key(settings ?? (values ? { ...others, [id]: values } : others)))
}

/**
 * @param {string} id
 * @param {string[] | null} values
 */
export function isOffered(id, values) {
  return Boolean(stateAfter({ id, values }))
}

/**
 * Returns the state in which a kept amendment is the draft.
 * @param {string} name
 */
function stateOfProposal(name) {
  return states.find(({ meeting }) => meeting.named.some(([own, isDraft]) => own === name && isDraft))
}

/**
 * @param {string} path
 * @param {any} body
 */
export async function call(path, body) {
  if (path === 'slide') return slides[body.at] ?? slides.at(-1)
  if (path === 'select') {
    // The slide of the lever shows the table on screen, and the file holds every row only for the deck's own.
    const hasAllRows = shown.lever?.rows.every(({ value }) => stateOfRow(value)) ?? true
    if (body.is_presenting && !hasAllRows) publish(states[0])
    return { revision }
  }

  if (body.op === 'assume') assumed = body.value
  const state = stateOfEdit(body)
  if (!state) throw new Refusal('This file does not hold these settings. To try them, ask its sender.')
  publish(state)
  return { revision }
}

export async function download() {}
