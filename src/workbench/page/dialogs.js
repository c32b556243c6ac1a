// The frame of every dialog, and those for saving, exporting, adding a step, and the story of a request.

/** @import { Dialog, Editor, SavePreview, Story } from './types' */
/** @import { Child } from './dom.js' */
import { download } from './api.js'
import { SIDES, button, closeDialog as close, h, mark } from './dom.js'
import { addContent, copyContent, keepContent, partContent } from './forms.js'
import { isCurrentJob, jobContent } from './jobs.js'
import { requestsContent } from './own_requests.js'
import { pasteContent } from './paste.js'
import { openKind } from './route.js'
import { cancelSlides, homeContent } from './saving.js'
import { attempt, change, send, state, waitingText } from './store.js'
import { laneView } from './story.js'
import { rowContent } from './tables.js'
import { save } from './toolbar.js'

/**
 * @param {Dialog} dialog
 * @param {Editor} editor
 */
export function dialogView(dialog, editor) {
  const [title, body, actions] = content(dialog, editor)
  const mounted = (/** @type {HTMLDialogElement} */ element) => element.showModal()
  const onclose = () => {
    cancelSlides()
    change({ dialog: null })
  }
  return h('dialog', { key: dialog.kind, 'data-kind': dialog.kind, 'aria-label': title, mounted, onclose },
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
    case 'part': return partContent(dialog.path, editor)
    case 'add': return addContent(dialog.part)
    case 'row': return rowContent(dialog)
    case 'requests': return requestsContent(dialog)
    case 'paste': return pasteContent(dialog)
    case 'copy': return copyContent(dialog.text)
    case 'keep': return keepContent()
    case 'home': return homeContent(stemOf(editor), editor)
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
    !state.showsDetails && editor.rules?.changes.length ? h('p', {}, 'The amendment becomes the rules of this file. Events are not saved.') : null,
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
function traceContent({ subject, request, lanes, traces = [] }) {
  if (!state.showsDetails) {
    const shown = lanes.slice(0, state.topics.editor?.rules?.changes.length ? 2 : 1)
    const ways = shown.map((lane, side) => [laneView(lane, side, ['Now', 'Proposed']), lane.steps.map(({ sentence }) => h('p.told', {}, sentence))])
    return ['One request', [h('p', {}, request), ways]]
  }

  const days = traces.map((trace, side) => [h('h3', {}, mark(side), SIDES[side], ', day by day'), h('pre', {}, trace)])
  return [`Request ${subject.proposal} in run ${subject.replicate}`, [h('p', {}, request), lanes.map((lane, side) => laneView(lane, side, SIDES)), days]]
}

/** @param {Editor} editor */
function stemOf({ file }) {
  return file.replace(/^.*\/|\.toml$/g, '')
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
function exportContent(editor) {
  const stem = stemOf(editor)
  const get = (/** @type {string} */ format, /** @type {string} */ end) => () => attempt(download(format, stem + end))
  const job = state.topics.brief
  const makeBrief = () => send('jobs', { kind: 'brief' }).then((started) => started && close())
  const brief = job?.state === 'done' && isCurrentJob(job) ? get('brief_html', '-brief.html') : makeBrief
  return ['Export', [
    option('Scenario', 'The draft as a TOML file.', get('scenario', '.toml')),
    option('Rules', 'The draft as numbered articles in Markdown.', get('rules', '-rules.md')),
    option('Trials', 'The criteria in each of 1 000 runs of both rule sets, as CSV.', get('trials', '-trials.csv')),
    option('Brief', 'One page on the present rules and the draft. It is made first if necessary.', brief),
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
