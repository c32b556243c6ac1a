// The header with its actions and jobs, and the footer with the command.

/** @import { Editor, Job, JobKind, SavePreview } from './types' */
import { call } from './api.js'
import { button, h, link } from './dom.js'
import { setPresenting } from './present.js'
import { showStart } from './start.js'
import { attempt, change, send, state } from './store.js'

/** @type {Record<JobKind, string>} */
export const JOB_NAMES = { stress: 'Stress test', brief: 'Brief' }

export function logo() {
  return [h('img', { src: 'icon.svg', alt: '' }), h('b', {}, 'Folkmoot')]
}

/**
 * Asks to save. The server answers with a preview, unless the receipt is that of one which still holds.
 * @param {string} [receipt]
 */
export async function save(receipt) {
  /** @type {SavePreview | undefined} */
  const answer = await send('save', { receipt })
  if (answer?.receipt && answer.preview.lines.length > 0) change({ dialog: { kind: 'save', save: answer } })
  else if (answer) change({ dialog: null, notice: answer.receipt ? 'The file has no unsaved edits.' : 'Saved.' })
}

/**
 * Returns whether a job is about the rules on screen. A stress test is about the draft alone.
 * @param {JobKind} kind
 * @param {Job} job
 */
export function isCurrentJob(kind, job) {
  const { editor } = state.topics
  return job.file === editor?.file && job.fingerprint.every((hash, side) => hash === editor.rules?.fingerprint[side] || (kind === 'stress' && !side))
}

/** @param {JobKind} kind */
function startOrShow(kind) {
  const job = state.topics[kind]
  const isThere = job?.state === 'running' || (job?.state === 'done' && isCurrentJob(kind, job))
  return isThere ? change({ dialog: { kind } }) : send('jobs', { kind })
}

/** @param {Job} job */
export function cancel(job) {
  attempt(call(`jobs/${job.id}/cancel`, {}))
}

/** Shows the latest job. */
function jobStatus() {
  const { stress, brief } = state.topics
  const kind = (brief?.id ?? 0) > (stress?.id ?? 0) ? 'brief' : 'stress'
  const job = state.topics[kind]
  return job && (job.state === 'running' || job.file === state.topics.editor?.file) && h('div.job', { 'data-state': job.state },
    h('div.line', {},
      h('span', { role: 'status' }, h('b', {}, JOB_NAMES[kind]), ' ', job.state === 'done' ? 'ready' : job.state),
      link('Show', () => change({ dialog: { kind } })),
      job.state === 'running' && link('Cancel', () => cancel(job))),
    job.state === 'running' && h('progress', { value: job.progress, 'aria-label': JOB_NAMES[kind] }))
}

/** @param {Editor} editor */
export function headerView(editor) {
  const disabled = !editor.is_valid
  return h('header', {},
    h('button.logo', { type: 'button', onclick: showStart, title: 'Start page' }, logo()),
    h('b.title', {}, editor.title),
    h('span.small.file', {}, editor.file, editor.is_unsaved && ' \u00b7 unsaved'),
    editor.can_undo && link('Undo', () => send('edit', { op: 'undo' })),
    h('span.spacer'),
    jobStatus(),
    button('Stress test', () => startOrShow('stress'), { disabled }),
    button('Make the brief', () => startOrShow('brief'), { disabled }),
    button('Export', () => change({ dialog: { kind: 'export' } }), { disabled }),
    button('Present', () => setPresenting(true), { disabled, id: 'present' }),
    button('Save', () => save(), { class: 'primary', disabled }))
}

/** @param {Editor} editor */
export function conflictView(editor) {
  return editor.has_conflict && h('p.problem.warning', { role: 'alert' },
    `${editor.file} has changed on disk, and the draft has unsaved edits. `,
    link('Load the file instead', () => send('edit', { op: 'reload' })))
}

/** @param {Editor} editor */
export function footerView({ rules, is_valid }) {
  const command = is_valid && rules?.command && `${rules.command} --replicates ${state.frame?.n ?? 1000}`
  const copy = () => attempt(navigator.clipboard.writeText(command || '').then(() => change({ notice: 'Copied.' })))
  return h('footer', {},
    h('b', {}, 'Command'),
    command ? h('code', { title: command }, command) : h('span', {}, is_valid && 'None expresses these edits. Export the draft, and compare the files.'),
    command && link('Copy', copy),
    h('span.spacer'),
    h('span', {}, 'A simulation compares rules. It does not forecast.'))
}
