// The dialogs of the meeting view: a part of the map, a new part, and the name of an amendment.

/** @import { BodyCard, Editor, PartKind } from './types' */
/** @import { Content } from './dialogs.js' */
import { factView } from './controls.js'
import { closeDialog, h, link } from './dom.js'
import { change, onEdit, send } from './store.js'
import { showTables } from './tables.js'

/**
 * Copies a text, or shows it where the browser refuses that.
 * @param {string} text
 */
export async function copyText(text) {
  const isCopied = await navigator.clipboard?.writeText(text).then(() => true, () => false)
  change(isCopied ? { notice: 'Copied.' } : { dialog: { kind: 'copy', text } })
}

/**
 * @param {string} text
 * @returns {Content}
 */
export function copyContent(text) {
  const mounted = (/** @type {HTMLTextAreaElement} */ area) => area.select()
  return ['Copy this', h('textarea', { value: text, rows: 10, readonly: true, autofocus: true, mounted, 'aria-label': 'Text to copy' })]
}

/**
 * @param {string} label
 * @param {object} props
 */
export function field(label, props) {
  return h('label.field', {}, label, h('input', { type: 'text', autocomplete: 'off', ...props }))
}

/**
 * @param {string} path
 * @param {Editor} editor
 * @returns {Content}
 */
export function partContent(path, { card }) {
  if (card?.path !== path) return ['Part', null]
  const rename = onEdit(card.name, (name) => send('edit', { op: 'rename', path, name }))
  const remove = async () => (await send('edit', { op: 'remove_part', path })) && closeDialog()
  const body = [
    field('Name', { value: card.name, onchange: rename }),
    card.controls.map(factView),
    card.body && bodyView(path, card.body),
    card.notes.map((note) => h('p.small', {}, note)),
    h('p.small', {}, 'An edit here corrects a fact, so it changes the present rules and the amendment. ', card.removal),
  ]
  return [card.name, [body, link('Remove', remove)]]
}

/**
 * @param {string} path
 * @param {BodyCard} body
 */
function bodyView(path, { seats }) {
  const seat = (/** @type {BodyCard['seats'][0]} */ [group, name, sits]) =>
    h('label', {}, h('input', { type: 'checkbox', checked: sits, onchange: () => send('edit', { op: 'seat', path, group, sits: !sits }) }), name)
  const boxes = h('span.boxes', { role: 'group', 'aria-label': 'Who sits here' }, seats.map(seat))
  const openTables = () => {
    closeDialog()
    showTables('now')
  }
  return [
    h('div.control', {}, h('div.line', {}, h('label', {}, 'Who sits here'), boxes)),
    h('p', {}, link('Change what it decides, and how', openTables)),
  ]
}

/**
 * A form whose fields complete an edit.
 * @param {string} title
 * @param {object} edit
 * @param {import('./dom.js').Child} fields
 * @param {string} action
 * @returns {Content}
 */
export function form(title, edit, fields, action) {
  const onsubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault()
    const answer = await send('edit', { ...edit, ...Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target))) })
    if (answer) closeDialog()
  }
  return [title, h('form', { id: 'form', onsubmit }, fields), h('button.primary', { type: 'submit', form: 'form' }, action)]
}

/** @type {Record<PartKind, string>} */
const ASSUMED = {
  funder: 'It behaves like the smallest funder, and has the same seats.',
  team: 'It is like the last team, and adds as many requests, unless you have given their number. A first team makes two a month, of about 6 000 each.',
  body: 'Five members meet every month, and vote on the requests that reach the last step.',
}

/**
 * @param {PartKind} kind
 * @returns {Content}
 */
export function addContent(kind) {
  const fields = [field('Name', { name: 'name', autofocus: true }), kind === 'funder' && field('Amount', { name: 'amount' }), h('p.small', {}, ASSUMED[kind])]
  return form(`Add a ${kind}`, { op: 'add_part', kind }, fields, 'Add')
}

/** @returns {Content} */
export function keepContent() {
  const about = 'Up to three amendments are shown beside the present rules, and are saved with the meeting.'
  const fields = [
    field('Name', { name: 'name', autofocus: true }),
    field('Summary', { name: 'summary', placeholder: 'What it is for, in one sentence (optional)' }),
  ]
  return form('Keep this amendment', { op: 'keep_proposal' }, [fields, h('p.small', {}, about)], 'Keep')
}
