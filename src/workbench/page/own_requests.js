// "Use our own requests": a table of requests for one kind of decision, pasted or chosen as a file.

/** @import { RequestsDialog, RequestsQuestion, TableDecision } from './types' */
/** @import { Content } from './dialogs.js' */
import { button, closeDialog, h, link } from './dom.js'
import { change, send } from './store.js'

/**
 * The link below the number of requests a year.
 * @param {TableDecision} decision
 */
export function ownRequestsLink({ path, values, has_requests, is_listed }) {
  const [label, onclick] = is_listed
    ? ['Remove the table', () => send('requests', { row: path })]
    : ['Use our own requests', () => change({ dialog: { kind: 'requests', row: path, columns: {} } })]
  return has_requests && h('small.now', {}, link(label, onclick, { 'aria-label': `${values[0].text}: ${label}` }))
}

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
function inBase64(blob) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result).replace(/^data:.*base64,/, ''))
    reader.onerror = () => reject(reader.error)
    reader.readAsDataURL(blob)
  })
}

/**
 * Sends the table with the choices so far. The dialog closes, or shows the next question.
 * @param {RequestsDialog} dialog
 */
async function submit(dialog) {
  const { row, table, columns, years } = dialog
  const answer = await send('requests', { row, table, columns, years })
  if (answer?.question) change({ dialog: { ...dialog, question: answer.question } })
  else if (answer) closeDialog()
}

/**
 * @param {string} selector
 * @returns {HTMLInputElement[]}
 */
function inputs(selector) {
  return [...document.querySelectorAll(`dialog ${selector}`)].map((input) => /** @type {HTMLInputElement} */ (input))
}

/**
 * @param {RequestsDialog} dialog
 * @returns {Content}
 */
export function requestsContent(dialog) {
  const [body, use] = dialog.question ? questionView(dialog, dialog.question) : tableView(dialog)
  return ['Use our own requests', body, button('Use them', use, { class: 'primary' })]
}

/**
 * @param {RequestsDialog} dialog
 * @returns {[Content[1], () => unknown]}
 */
function tableView(dialog) {
  const use = async (/** @type {Blob} */ blob) => submit({ ...dialog, table: await inBase64(blob) })
  const onchange = () => {
    const file = inputs('[type=file]')[0].files?.[0]
    if (file) use(file)
  }
  const body = [
    h('p', {}, 'Paste one row for each request, with the headings. A date and an amount are enough.'),
    h('textarea', { rows: 10, autofocus: true, 'aria-label': 'Rows of requests' }),
    h('label.field', {}, 'Or choose a file', h('input', { type: 'file', accept: '.csv,.tsv,.txt,.xlsx,.xls,.ods', onchange })),
    h('p.small', {}, 'Dates, sums and outcomes are kept, also in a saved meeting or a link. Names and other columns are not.'),
  ]
  return [body, () => use(new Blob([inputs('textarea')[0].value]))]
}

/**
 * @param {RequestsDialog} dialog
 * @param {RequestsQuestion} question
 * @returns {[Content[1], () => unknown]}
 */
function questionView(dialog, question) {
  if ('years' in question) {
    const boxes = question.years.map(({ year, text }) => h('p', {}, h('label', {}, h('input', { type: 'checkbox', value: year }), text)))
    const ticked = () => inputs(':checked').map(({ value }) => Number(value))
    return [h('div', { key: 'years' }, h('p', {}, question.text), boxes), () => submit({ ...dialog, years: ticked() })]
  }

  const menu = h('select', { key: question.key }, question.headings.map((value) => h('option', { value }, value)))
  const chosen = () => ({ ...dialog.columns, [question.key]: inputs('select')[0].value })
  return [h('label.field', {}, question.text, menu), () => submit({ ...dialog, columns: chosen() })]
}
