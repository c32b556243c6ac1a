// The dialogs of the meeting view: a part of the map, a new part, the name of a proposal, and the page to take home.

/** @import { Editor, PartKind } from './types' */
/** @import { Content } from './dialogs.js' */
import { download } from './api.js'
import { factView } from './controls.js'
import { button, closeDialog, h, withValue } from './dom.js'
import { attempt, change, send, state } from './store.js'

/**
 * @param {string} label
 * @param {object} props
 */
function field(label, props) {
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
    h('p.small', {}, 'An edit here corrects a fact, so it changes the present rules and the proposal. ', card.removal),
  ]
  return [card.name, body, button('Remove', remove)]
}

/**
 * A form whose fields complete an edit.
 * @param {string} title
 * @param {object} edit
 * @param {import('./dom.js').Child} fields
 * @param {string} action
 * @returns {Content}
 */
function form(title, edit, fields, action) {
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
  const about = 'Up to three proposals are shown beside the present rules, and go into the brief. They last until the workbench stops.'
  return form('Keep this proposal', { op: 'keep_proposal' }, [field('Name', { name: 'name', autofocus: true }), h('p.small', {}, about)], 'Keep')
}

/**
 * @param {string} stem
 * @returns {Content}
 */
export function homeContent(stem) {
  const write = async () => {
    change({ isExporting: true })
    const isWritten = await attempt(download('take_home', `${stem}.html`).then(() => true))
    change({ isExporting: false })
    if (isWritten) closeDialog()
  }
  const body = [
    h('p', {}, 'One file with this view and its what-ifs. It opens in any browser, also on a phone and offline.'),
    h('p', {}, h('b', {}, 'It contains all names and amounts'), ', and the whole text of the rules.'),
    h('p.small', { role: 'status' }, state.isExporting ? 'Preparing the results, which can take a minute\u2026' : ''),
  ]
  return ['Take home', body, button('Download', write, { class: 'primary', disabled: state.isExporting })]
}
