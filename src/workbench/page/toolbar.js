// What the workbench puts around a view: the header with its actions, the tools below the amendments, and the footer with the command.

/** @import { Editor, Meeting, SavePreview } from './types' */
import { HOST, download } from './api.js'
import { stopAt } from './clock.js'
import { problemView } from './controls.js'
import { button, h, link } from './dom.js'
import { copyText } from './forms.js'
import { jobStatus, startOrShow } from './jobs.js'
import { showStart } from './start.js'
import { attempt, change, problems, send, showDetails, state } from './store.js'
import { showTables } from './tables.js'

export function logo() {
  return [HOST === 'server' && h('img', { src: 'icon.svg', alt: '' }), h('b', {}, 'Folkmoot')]
}

/**
 * Asks to save. The server answers with a preview, unless the receipt is that of one which still holds.
 * @param {string} [receipt]
 */
export async function save(receipt) {
  /** @type {SavePreview | undefined} */
  const answer = await send('save', { receipt })
  if (answer?.receipt && answer.preview.lines.length > 0) change({ dialog: { kind: 'save', save: answer } })
  else if (answer) change({ dialog: null, notice: `${answer.receipt ? 'The rules have no unsaved edits.' : 'Saved.'}${describeRest()}` })
}

/** Says where the parts of the meeting are that a scenario cannot hold. */
function describeRest() {
  const { meeting, unsaved_terms: terms } = state.topics.editor ?? {}
  const hasRest = meeting && (meeting.named.length > 0 || meeting.what_ifs.some(({ is_event, is_chosen }) => is_event && is_chosen))
  const rest = hasRest && 'Kept amendments and events are no part of the rules: \u2018Save the meeting\u2019 downloads them.'
  return [terms, rest].filter(Boolean).map((sentence) => ` ${sentence}`).join('')
}

/**
 * The name of the scenario, and whether the meeting holds more than that file. Only the server has files.
 * @param {Editor} editor
 */
export function fileView({ file, is_unsaved }) {
  const { path, error } = state.topics.autosave ?? {}
  const mark = is_unsaved || error ? ' \u00b7 unsaved' : path && ' \u00b7 meeting autosaved'
  return HOST === 'server' && h('span.small.file', { title: path && !error && `The meeting is in ${path}` }, file, mark)
}

/**
 * @param {Editor} editor
 * @param {boolean} isPrimary
 */
export function saveRulesView({ file, is_valid, unsaved_terms: notice }, isPrimary) {
  const downloadRules = () => attempt(download('scenario', file).then(() => change({ notice })))
  const saveRules = HOST === 'server' ? () => save() : downloadRules
  return button('Save the rules', saveRules, { class: isPrimary && 'primary', disabled: !is_valid })
}

/** @param {Editor} editor */
export function historyView({ can_undo, can_redo }) {
  return [can_undo && link('Undo', () => send('edit', { op: 'undo' })), can_redo && link('Redo', () => send('edit', { op: 'redo' }))]
}

/** @param {boolean} isPresenting */
export async function setPresenting(isPresenting) {
  stopAt(null)
  change({ isPresenting, showsWhatIfs: false, showsRequests: false })
  await send('select', { is_presenting: isPresenting })
  const next = document.querySelector(isPresenting ? '.slide' : '#present')
  if (next instanceof HTMLElement) next.focus()
}

/** @param {Editor} editor */
export function headerView(editor) {
  const [disabled, { showsDetails }] = [!editor.is_valid, state]
  const present = button('Present', () => setPresenting(true), { disabled, id: 'present' })
  if (HOST === 'stored') return h('header', {}, h('span.logo', {}, logo()), h('b.title', {}, editor.title), h('span.spacer'), present)
  return h('header', {},
    h('button.logo', { type: 'button', onclick: showStart, title: 'Start page' }, logo()),
    h('b.title', {}, editor.title),
    fileView(editor),
    editor.answers && !showsDetails && link('Revise the answers', showStart),
    historyView(editor),
    h('span.spacer'),
    jobStatus(),
    button('Stress test', () => startOrShow('stress'), { disabled }),
    showsDetails && button('Tactics', () => startOrShow('tactics'), { disabled }),
    showsDetails && button('Make the brief', () => startOrShow('brief'), { disabled }),
    showsDetails && button('Export', () => change({ dialog: { kind: 'export' } }), { disabled }),
    button(showsDetails ? 'Meeting view' : 'Details', () => showDetails(!showsDetails), { disabled }),
    present,
    saveRulesView(editor, showsDetails),
    !showsDetails && button('Save the meeting', () => change({ dialog: { kind: 'home' } }), { class: 'primary' }))
}

/** @param {Meeting} meeting */
export function proposalTools({ changes, named, misfits, proposal: words }) {
  const edit = (/** @type {string} */ op, /** @type {string} */ name) => () => send('edit', { op, name })
  const kept = named.map(([name, isDraft]) => h('span.kept', { key: name },
    button(name, edit('recall_proposal', name), { 'aria-pressed': isDraft }),
    HOST !== 'stored' && button('\u00d7', edit('forget_proposal', name), { 'aria-label': `Remove the amendment ${name}` })))
  const proposal = words && h('p.small', {}, words)
  if (HOST === 'stored') return [proposal, kept.length > 0 && h('p.links', {}, kept)]
  return [
    proposal,
    h('p.links', {},
      link('Change a cell of the table', () => showTables('proposed')),
      link('Make the brief', () => startOrShow('brief')),
      changes.length > 0 && link('Keep this amendment', () => change({ dialog: { kind: 'keep' } })),
      changes.length > 0 && link('Take all back', () => send('edit', { op: 'try', edits: [] }))),
    kept.length > 0 && h('p.links', {}, kept),
    misfits.map((sentence) => h('p.problem.warning', {}, sentence)),
  ]
}

/**
 * The warnings that can be put in plain words, and a link to the others.
 * @param {Editor} editor
 */
export function warningsView(editor) {
  const nOthers = problems().filter(({ plain }) => !plain).length
  // Several kinds of decision can have the same flaw. One with a fix stays, since that edits its own key.
  const distinct = problems().filter(({ plain, fix }, at, all) => plain && (fix || all.findIndex((other) => other.plain === plain) === at))
  return [
    conflictView(editor),
    distinct.map((problem) => problemView(problem)),
    nOthers > 0 && h('p.problem.warning', {},
      `These rules have ${nOthers === 1 ? 'a warning' : `${nOthers} warnings`}. `, link('Read', () => showDetails(true))),
  ]
}

export function unkeptView() {
  const { unkept, autosave } = state.topics
  const why = unkept
    ? 'The browser\u2019s storage is full, so this meeting is no longer kept there.'
    : autosave?.error && `This meeting is only in memory. ${autosave.error}`
  return why && !state.isPresenting && h('p.notice', {}, why, link('Download it', () => change({ dialog: { kind: 'home' } })))
}

/** @param {Editor} editor */
export function conflictView(editor) {
  return editor.has_conflict && h('p.problem.warning', { role: 'alert' },
    `${editor.file} has changed on disk, and the draft has unsaved edits. `,
    link('Load the file instead', () => send('edit', { op: 'reload' })))
}

/** @param {Editor} editor */
export function footerView({ rules, is_valid }) {
  const command = is_valid && rules?.command && `${rules.command} --set replicates=${state.summary?.n ?? 200}`
  const copy = () => copyText(command || '')
  return h('footer', {},
    h('b', {}, 'Command'),
    command ? h('code', { title: command }, command) : h('span', {}, is_valid && 'None expresses these edits. Export the draft, and compare the files.'),
    command && link('Copy', copy),
    h('span.spacer'),
    h('span', {}, 'A simulation compares rules. It does not forecast.'))
}
