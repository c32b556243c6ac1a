// The dialogs of the meeting view: a part of the map, a new part, the name of an amendment, and saving the meeting.

/** @import { BodyCard, Editor, PartKind } from './types' */
/** @import { Content } from './dialogs.js' */
import { HOST, call, download } from './api.js'
import { factView } from './controls.js'
import { button, closeDialog, h, link, withValue } from './dom.js'
import { MAX_LINK_LENGTH, linkTo } from './link.js'
import { attempt, change, send, state } from './store.js'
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
  const rename = withValue((name) => send('edit', { op: 'rename', path, name }))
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
    if (await send('edit', { ...edit, ...Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target))) })) closeDialog()
  }
  return [title, h('form', { id: 'form', onsubmit }, fields), h('button.primary', { type: 'submit', form: 'form' }, action)]
}

/** @type {Record<PartKind, string>} */
const ASSUMED = {
  funder: 'It behaves like the smallest funder, and has the same seats.',
  team: 'It is like the last team, and adds as many requests.',
  body: 'Five members meet every month, and vote last on what the last step has passed.',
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
  const about = 'Up to three amendments are shown beside the present rules, go into the brief, and are saved with the meeting.'
  return form('Keep this amendment', { op: 'keep_proposal' }, [field('Name', { name: 'name', autofocus: true }), h('p.small', {}, about)], 'Keep')
}

/**
 * @param {string} stem
 * @param {Editor} editor
 * @returns {Content}
 */
export function homeContent(stem, { site: builtFor, has_engine: hasEngine, hidden_contents: hidden }) {
  const privacy = { leaves_out_names: state.leavesOutNames }
  const site = HOST === 'workers' && location.protocol !== 'file:' ? location.href.split('#')[0] : builtFor
  const write = async () => {
    change({ isExporting: true })
    const isWritten = await attempt(download('take_home', `${stem}.html`, privacy).then(() => true))
    change({ isExporting: false })
    if (isWritten) closeDialog()
  }
  const copy = async () => {
    const address = await linkTo(site ?? '', { stem, setup: await call('meeting', privacy) })
    if (address.length > MAX_LINK_LENGTH) return change({ notice: 'This meeting is too large for a link. Download the file instead.' })
    await copyText(address)
  }
  const body = [
    h('p', {}, 'One file with the rules, the amendments and the events. It opens in a browser, also on a phone and offline, and in the workbench.'),
    !hasEngine && h('p', {}, 'This build has no engine for browsers, so readers can present the meeting, but try only one further what-if at a time.'),
    h('p', {},
      h('b', {}, `${site ? 'The file and the link contain' : 'It contains'} all names and amounts`), ', and the text of the rules without its comments. ',
      'That text still has the first name of anything that you have renamed.'),
    hidden && h('p', {}, state.leavesOutNames ? 'A reader can still unpack each member\u2019s pledge and tokens, in the order of your table.' : hidden),
    hidden && h('label.line', {},
      h('input', { type: 'checkbox', checked: state.leavesOutNames, onchange: () => change({ leavesOutNames: !state.leavesOutNames }) }),
      'Leave out the names of members'),
    h('p.small', { role: 'status' }, state.isExporting ? 'Preparing the results, which can take some minutes\u2026' : ''),
  ]
  const printView = () => {
    closeDialog()
    requestAnimationFrame(() => print())
  }
  const actions = [
    button('Print', printView),
    site && button('Copy link', () => attempt(copy())),
    button('Download', write, { class: 'primary', disabled: state.isExporting }),
  ]
  return ['Save the meeting', body, actions]
}
