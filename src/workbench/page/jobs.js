// The jobs in the background: their status in the header, and their results as cards.

/** @import { Brief, Job, JobCard, JobKind } from './types' */
/** @import { Content } from './dialogs.js' */
import { call, download } from './api.js'
import { button, closeDialog, h, link } from './dom.js'
import { formView } from './form.js'
import { isUpToDate } from './keys.js'
import { attempt, change, send, showDetails, state } from './store.js'

/** @type {Record<JobKind, string>} */
const JOBS = { stress: 'Stress test', brief: 'Brief', tactics: 'Tactics' }

/**
 * Returns whether a job is about the rules on screen.
 * @param {Job} job
 */
export function isCurrentJob(job) {
  const { editor } = state.topics
  return job.file === editor?.file && isUpToDate(job, editor)
}

/** @param {JobKind} kind */
export async function startOrShow(kind) {
  const job = state.topics[kind]
  const isThere = job?.state === 'running' || (job?.state === 'done' && isCurrentJob(job))
  if (isThere || ((await send('jobs', { kind })) && !state.showsDetails)) change({ dialog: { kind } })
}

/** @param {Job} job */
function cancel(job) {
  attempt(call(`jobs/${job.id}/cancel`, {}))
}

/** @param {Job} job */
function describeState(job) {
  if (job.state !== 'done') return job.state
  return isCurrentJob(job) ? 'ready' : 'outdated'
}

/** Shows the latest job. */
export function jobStatus() {
  const [kind] = /** @type {JobKind[]} */ (Object.keys(JOBS)).sort((one, other) => (state.topics[other]?.id ?? 0) - (state.topics[one]?.id ?? 0))
  const job = state.topics[kind]
  return job && (job.state === 'running' || job.file === state.topics.editor?.file) && h('div.job', { 'data-state': job.state },
    h('div.line', {},
      h('span', { role: 'status' }, h('b', {}, JOBS[kind]), ' ', describeState(job)),
      link('Show', () => change({ dialog: { kind } })),
      job.state === 'running' && link('Cancel', () => cancel(job))),
    job.state === 'running' && h('progress', { value: job.progress, 'aria-label': JOBS[kind] }))
}

/** @param {JobCard} card */
function cardView({ title, text, plan, edits }) {
  const edit = plan ? { op: 'what_if', id: 'attack', values: [plan] } : { op: 'try', edits, keeps_draft: true }
  const use = async () => {
    if (!(await send('edit', edit))) return
    closeDialog()
    showDetails(false)
  }
  return h('div.finding', {}, h('b', {}, title), button(plan ? 'Watch it' : 'Try it', use), h('p', {}, text))
}

/** @param {Job} job */
function cardsView({ cards: { findings, attacks, tactics, threats, changes }, state: now, output, messages }) {
  const section = (/** @type {string} */ heading, /** @type {JobCard[] | undefined} */ cards, /** @type {string} */ none) =>
    cards && [h('h3', {}, heading), cards.length > 0 ? cards.map(cardView) : h('p', {}, none)]
  const heading = `Changes that help${now === 'done' ? '' : ', so far'}`
  return [
    findings && [findings.answer.map((sentence) => h('p', {}, h('b', {}, sentence))), formView(findings.grids)],
    section('Attacks', attacks, 'None was found. That does not prove that the rules are safe.'),
    section('Tactics that pay', tactics, 'None was found. Groups that share their stakes have little to fight over, and a group is never split.'),
    section(heading, changes, 'None was found.'),
    section('Threats', threats, 'No bloc that was tried could do much harm by refusing all other work.'),
    !attacks && !tactics && !changes && h('p', {}, messages || (now === 'running' && 'The search takes a minute or two.')),
    (output || messages) && h('details', { open: now === 'failed' }, h('summary', {}, 'The full report'), h('pre', {}, output), h('pre', {}, messages)),
  ]
}

/**
 * The page of the brief. `templates/brief.html` of the crate `folkmoot-analysis` has the same parts.
 * @param {Brief} page
 */
function briefView({ heading, title, summary, grids }) {
  return h('article.brief', {}, h('p.small', {}, heading), h('h1', {}, title), summary && h('p', {}, summary), formView(grids))
}

/**
 * @param {JobKind} kind
 * @returns {Content}
 */
export function jobContent(kind) {
  const [job, name] = [state.topics[kind], JOBS[kind]]
  if (!job) return [name, null]
  const [isRunning, isDone, isCurrent] = [job.state === 'running', job.state === 'done', isCurrentJob(job)]
  const get = (/** @type {string} */ type) =>
    button(`Download ${type.toUpperCase()}`, () => attempt(download(`brief_${type}`, `brief.${type}`)), { class: 'primary' })
  const brief = () => (job.page ? isCurrent && briefView(job.page) : h('p', {}, job.messages))
  const body = [
    h('p', {}, h('b', {}, job.file), ': ', job.subject, '.'),
    !isCurrent && h('p.problem.warning', {}, 'This is about other rules than those on screen.'),
    isRunning && h('progress', { value: job.progress, 'aria-label': name }),
    kind === 'brief' ? brief() : cardsView(job),
    job.command && h('p.small', {}, h('code', {}, job.command)),
  ]
  const again = button(isCurrent ? 'Start again' : 'Start for the rules on screen', () => send('jobs', { kind }))
  const downloads = kind === 'brief' && isDone && isCurrent && [button('Print', () => print()), get('html'), job.has_pdf && get('pdf')]
  return [`${name}: ${describeState(job)}`, body, [isRunning ? button('Cancel the job', () => cancel(job)) : !(isDone && isCurrent) && again, downloads]]
}
