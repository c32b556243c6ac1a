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
    : ['Use our own requests', () => change({ dialog: { kind: 'requests', row: path, answers: {} } })]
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
 * Sends the table with the answers so far. The dialog closes, or shows the open questions.
 * @param {RequestsDialog} dialog
 */
async function submit(dialog) {
  const { row, table, answers } = dialog
  const answer = await send('requests', { row, table, answers })
  if (answer?.questions) change({ dialog: { ...dialog, questions: answer.questions } })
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
  const [body, use] = dialog.questions ? questionsView(dialog, dialog.questions) : tableView(dialog)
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
    h('label.field', {}, 'Or choose a file', h('input', { type: 'file', accept: '.csv,.tsv,.txt,.xlsx,.xlsm,.xlsb,.xls,.ods', onchange })),
    h('p.small', {}, 'Names and other columns are not kept. A saved meeting or a link has each date and sum, but only counts the outcomes.'),
  ]
  return [body, () => use(new Blob([inputs('textarea')[0].value]))]
}

/**
 * @param {RequestsQuestion} question
 * @param {number} at
 */
function questionView({ text, key, choices, takes_several }, at) {
  const type = takes_several ? 'checkbox' : 'radio'
  const ticked = (/** @type {boolean} */ checked) => (/** @type {Element} */ input) => Object.assign(input, { checked })
  const boxes = choices.map((choice, value) =>
    h('p', {}, h('label', {}, h('input', { type, name: `question${at}`, value, mounted: ticked(choice.is_proposed) }), choice.text)))
  return h('fieldset', { key: key.join('.') }, h('legend', {}, text), boxes)
}

/**
 * Returns the answers so far, with what is ticked under each question.
 * @param {RequestsDialog} dialog
 * @param {RequestsQuestion[]} questions
 */
function tickedAnswers(dialog, questions) {
  const answers = { ...dialog.answers }
  questions.forEach(({ key: [key, heading], choices, takes_several }, at) => {
    const values = inputs(`[name=question${at}]:checked`).map(({ value }) => choices[Number(value)].value)
    if (values.length === 0) return

    const value = takes_several ? values : values[0]
    answers[key] = heading === undefined ? value : { ...Object(answers[key]), [heading]: value }
  })
  return answers
}

/**
 * @param {RequestsDialog} dialog
 * @param {RequestsQuestion[]} questions
 * @returns {[Content[1], () => unknown]}
 */
function questionsView(dialog, questions) {
  return [questions.map(questionView), () => submit({ ...dialog, answers: tickedAnswers(dialog, questions) })]
}
