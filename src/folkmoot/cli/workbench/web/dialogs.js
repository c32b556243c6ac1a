// The dialogs: saving, exporting, adding a step, the full trace, and the results of jobs.

/** @import { Dialog, Editor, JobKind, SavePreview, Story } from './types' */
/** @import { Child } from './dom.js' */
import { download } from './api.js'
import { SIDES, button, h, mark } from './dom.js'
import { openKind } from './route.js'
import { attempt, change, send, state, waitingText } from './store.js'
import { JOB_NAMES, cancel, isCurrentJob, save } from './toolbar.js'

/** Closing, unlike removing, gives the focus back to where it was. */
function close() {
  document.querySelector('dialog')?.close()
}

/**
 * @param {Dialog} dialog
 * @param {Editor} editor
 */
export function dialogView(dialog, editor) {
  const [title, body, actions] = content(dialog, editor)
  const mounted = (/** @type {HTMLDialogElement} */ element) => element.showModal()
  return h('dialog', { key: dialog.kind, class: dialog.kind, 'aria-label': title, mounted, onclose: () => change({ dialog: null }) },
    h('h2', {}, title),
    h('div.body', { tabindex: 0, role: 'group', 'aria-label': title }, body),
    h('div.actions', {}, h('span', { role: 'status' }, waitingText() || state.notice), h('span.spacer'), button('Close', close), actions))
}

/** @typedef {[title: string, body: Child, actions?: Child]} Content */

/**
 * @param {Dialog} dialog
 * @param {Editor} editor
 * @returns {Content}
 */
function content(dialog, editor) {
  switch (dialog.kind) {
    case 'save': return saveContent(dialog.save, editor)
    case 'trace': return traceContent(dialog.story)
    case 'export': return exportContent(editor)
    case 'steps': return stepsContent(editor)
    default: return jobContent(dialog.kind)
  }
}

/**
 * @param {SavePreview} answer
 * @param {Editor} editor
 * @returns {Content}
 */
function saveContent({ preview, is_conflict, receipt }, editor) {
  const reload = () => send('edit', { op: 'reload' }).then(close)
  const body = [
    is_conflict && h('p.problem.error', {}, 'The file has changed on disk since it was opened. Saving replaces those changes, as shown below.'),
    h('pre.diff', {}, preview.lines.map(({ sign, line, text }) => h(sign === '-' ? 'del' : 'ins', {}, `${String(line).padStart(4)} ${sign} ${text}`))),
    preview.mentions.map(({ message }) => h('p.problem.warning', {}, `Note: ${message}. You can reword it on the File tab.`)),
  ]
  const confirm = button(is_conflict ? 'Overwrite the file' : 'Save the file', () => save(receipt), { class: 'primary' })
  return [`Save ${editor.file}`, body, [is_conflict && button('Load the file instead', reload), confirm]]
}

/**
 * @param {Story} story
 * @returns {Content}
 */
function traceContent({ subject, traces = [] }) {
  const sides = traces.map((trace, side) => [h('h3', {}, mark(side), SIDES[side]), h('pre', {}, trace)])
  return [`Request ${subject.proposal} in run ${subject.replicate}`, sides]
}

/**
 * @param {string} label
 * @param {string} about
 * @param {() => unknown} onclick
 */
function option(label, about, onclick) {
  return h('button.option', { type: 'button', onclick }, h('b', {}, label), h('small', {}, about))
}

/**
 * @param {Editor} editor
 * @returns {Content}
 */
function exportContent({ file }) {
  const stem = file.replace(/^.*\/|\.toml$/g, '')
  const get = (/** @type {string} */ format, /** @type {string} */ end) => () => attempt(download(format, stem + end))
  const job = state.topics.brief
  const makeBrief = () => send('jobs', { kind: 'brief' }).then((started) => started && close())
  const brief = job?.state === 'done' && isCurrentJob('brief', job) ? get('brief_html', '-brief.html') : makeBrief
  return ['Export', [
    option('Scenario', 'The draft as a TOML file.', get('scenario', '.toml')),
    option('Rules', 'The draft as numbered articles in Markdown.', get('rules', '-rules.md')),
    option('Trials', 'The criteria in each of 1 000 runs of both rule sets, as CSV.', get('trials', '-trials.csv')),
    option('Brief', 'One page that compares the baseline and the draft. It is made first if necessary.', brief),
  ]]
}

/**
 * @param {Editor} editor
 * @returns {Content}
 */
function stepsContent({ rules }) {
  const add = (/** @type {string} */ mechanism) => send('edit', { op: 'add_step', kind: rules && openKind(rules).name, mechanism }).then(close)
  return ['Add a step at the end of the route', rules?.mechanisms.map(([key, label, meaning]) => option(label, meaning.replaceAll('`', ''), () => add(key)))]
}

/**
 * @param {JobKind} kind
 * @returns {Content}
 */
function jobContent(kind) {
  const job = state.topics[kind]
  if (!job) return [JOB_NAMES[kind], null]
  const [isRunning, isDone, isCurrent] = [job.state === 'running', job.state === 'done', isCurrentJob(kind, job)]
  const get = (/** @type {string} */ type) =>
    button(`Download ${type.toUpperCase()}`, () => attempt(download(`brief_${type}`, `brief.${type}`)), { class: 'primary' })
  const body = [
    h('p', {}, h('b', {}, job.file), ': ', job.subject, '.'),
    !isCurrent && h('p.problem.warning', {}, 'This is about other rules than those on screen.'),
    isRunning && h('progress', { value: job.progress, 'aria-label': JOB_NAMES[kind] }),
    kind === 'brief' ? job.output.split('\n').map((line) => h('p', {}, line)) : h('pre', {}, job.output),
    !(isDone && (job.has_pdf || kind === 'stress')) && h(kind === 'stress' ? 'pre' : 'pre.small', {}, job.messages),
    h('p.small', {}, h('code', {}, job.command)),
  ]
  const again = button(isCurrent ? 'Start again' : 'Start for the rules on screen', () => send('jobs', { kind }))
  const downloads = kind === 'brief' && isDone && job.file === state.topics.editor?.file && [get('html'), job.has_pdf && get('pdf')]
  return [`${JOB_NAMES[kind]}: ${job.state}`, body, [isRunning ? button('Cancel the job', () => cancel(job)) : !(isDone && isCurrent) && again, downloads]]
}
