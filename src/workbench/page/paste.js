// The dialog that takes both tables from a spreadsheet, and asks which rows were renamed.

/** @import { PasteDialog, RenameQuestion } from './types' */
/** @import { Content } from './dialogs.js' */
import { call } from './api.js'
import { closeDialog, h } from './dom.js'
import { attempt, change, send, state } from './store.js'

/**
 * Pastes the tables, or first shows the questions that they raise.
 * @param {PasteDialog} dialog
 * @param {FormData} fields
 */
async function submit(dialog, fields) {
  const pasted = { text: dialog.questions ? dialog.text : String(fields.get('text')), is_proposed: Boolean(state.topics.editor?.tables?.is_proposed) }
  /** @type {RenameQuestion[] | undefined} */
  const questions = dialog.questions ? [] : await attempt(call('renames', pasted))
  if (!questions) return
  if (questions.length > 0) return change({ dialog: { kind: 'paste', text: pasted.text, questions }, notice: '' })

  const earlier_names = (dialog.questions ?? []).map((_, at) => fields.get(`row${at}`))
  if (await send('edit', { op: 'tables', edit: 'paste_tables', ...pasted, earlier_names })) closeDialog()
  else change({ dialog: { kind: 'paste', text: pasted.text } })
}

/**
 * @param {RenameQuestion} question
 * @param {number} at
 */
function questionView({ name, missing }, at) {
  const choice = (/** @type {string} */ value, /** @type {string} */ label) =>
    h('p', {}, h('label', {}, h('input', { type: 'radio', name: `row${at}`, value, required: true }), label))
  return h('fieldset', {},
    h('legend', {}, `What is \u2018${name}\u2019?`),
    missing.map((earlier) => choice(earlier, `\u2018${earlier}\u2019 under a new name`)),
    choice('', 'A new row'))
}

/**
 * @param {PasteDialog} dialog
 * @returns {Content}
 */
export function pasteContent(dialog) {
  const onsubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault()
    submit(dialog, new FormData(/** @type {HTMLFormElement} */ (event.target)))
  }
  const mounted = (/** @type {HTMLTextAreaElement} */ area) => (area.value = dialog.text)
  const fields = dialog.questions
    ? [
      h('p', {}, 'Some rows are missing, and others are new. A renamed row keeps its records and its other rules. Any other missing row is removed.'),
      dialog.questions.map(questionView),
    ]
    : [
      h('p', {}, 'Copy both tables with their headings. Each changed cell is entered as if you typed it. ',
        '\u2018Copy both tables\u2019 gives the form to fill in.'),
      h('textarea', { name: 'text', rows: 14, autofocus: true, 'aria-label': 'Both tables', mounted }),
    ]
  const use = h('button.primary', { type: 'submit', form: 'form' }, 'Use them')
  return ['Paste from a spreadsheet', h('form', { id: 'form', key: dialog.questions ? 'questions' : 'text', onsubmit }, fields), use]
}
