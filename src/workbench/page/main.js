// Connects to the server or to the workers of a saved page, and chooses the view.

/** @import { Editor } from './types' */
import { HOST, listen, logIn } from './api.js'
import { offerView } from './autosave.js'
import { stopAt } from './clock.js'
import { dialogView } from './dialogs.js'
import { button, h, update } from './dom.js'
import { editorView } from './editor.js'
import { meetingView } from './meeting.js'
import { note, noted } from './memory.js'
import { Refusal } from './refusal.js'
import { resultsView } from './results.js'
import { KEYS, presentationView } from './slides.js'
import { showStart, startView } from './start.js'
import { change, fileState, noticeView, onChange, send, showDetails, state } from './store.js'
import { tablesView } from './tables.js'
import { conflictView, footerView, headerView, logo, proposalTools, unkeptView, warningsView } from './toolbar.js'

const SOURCES = {
  server: '',
  workers: 'The simulation runs in this browser. Nothing is sent anywhere.',
  stored: 'This file holds prepared settings only. To try others, ask its sender.',
}

function page() {
  const { editor } = state.topics
  const plainHeader = h('header', {}, h('span.logo', {}, logo()), h('span.spacer'), h('small', {}, 'Runs on this computer. Nothing is sent anywhere.'))
  if (state.disconnected) return [plainHeader, disconnectedView()]
  if (state.isAtStart || !editor) return [plainHeader, state.isAtStart && startView()]
  if (editor.meeting && state.isPresenting) return presentationView(editor.meeting)
  if (editor.tables && editor.is_valid && !state.showsDetails) return tablesView(editor, editor.tables)
  if (editor.meeting && !state.showsDetails) {
    const extras = { tools: proposalTools(editor.meeting), source: SOURCES[HOST], notes: warningsView(editor), command: editor.rules?.command }
    return [headerView(editor), meetingView(editor.meeting, extras)]
  }
  const bench = h('main.bench', { key: editor.file }, conflictView(editor), editorView(editor), resultsView(editor))
  return [headerView(editor), bench, footerView(editor)]
}

document.body.replaceChildren()
onChange(() => {
  const { dialog, topics: { editor } } = state
  document.title = editor && !state.isAtStart ? `${editor.title ?? editor.file} \u00b7 Folkmoot` : 'Folkmoot'
  notePlace()
  const focused = document.activeElement
  const around = ['.control', '.tables', '.editor', '.results', '.side', '.lever', '.request-picture', 'header'].map((selector) => focused?.closest(selector))
  update(document.body, [
    h('div.page', {}, page()),
    noticeView(unkeptView() || offerView()),
    dialog && editor && !state.disconnected && dialogView(dialog, editor),
  ])
  if (focused?.isConnected) return
  // A link that has done its work disappears, and keyboard users should not have to start again from the top.
  const area = around.find((element) => element?.isConnected)
  const next = area?.querySelector('.open .summary') ?? area?.querySelector('input, select, button')
  if (next instanceof HTMLElement && document.activeElement === document.body) next.focus({ preventScroll: true })
})

/** The field in which the user has typed without confirming; Ctrl-Z there undoes the typing. @type {EventTarget | null} */
let unconfirmed = null
addEventListener('input', (event) => (unconfirmed = event.target))
addEventListener('change', () => (unconfirmed = null))

addEventListener('keydown', (event) => {
  const hasModifier = event.ctrlKey || event.metaKey
  const isTyping = event.target instanceof Element && (event.target === unconfirmed || event.target.matches('textarea'))
  const op = hasModifier && { z: event.shiftKey ? 'redo' : 'undo', y: 'redo' }[event.key.toLowerCase()]
  const undo = op && HOST !== 'stored' && !isTyping && !state.isAtStart && !state.dialog && (() => send('edit', { op }))
  const hasOwnArrows = event.key.startsWith('Arrow') && event.target instanceof Element && event.target.matches('[type=range], select:not(.lever *), .request')
  const isForDeck = state.isPresenting && !state.dialog && !hasModifier && !event.altKey && !hasOwnArrows
  const action = undo || (isForDeck && KEYS[event.key.toLowerCase()])
  if (!action) return
  event.preventDefault()
  action()
})

// A meeting that the browser no longer keeps would be lost with the tab.
addEventListener('beforeunload', (event) => state.topics.unkept && event.preventDefault())

addEventListener('beforeprint', () => change({ isPrinting: true }))
addEventListener('afterprint', () => change({ isPrinting: false }))

/**
 * Returns where the user was before a reload. A saved meeting that is opened anew is for its readers first, so its map is locked.
 * @param {Editor} editor
 */
function earlierPlace(editor) {
  const { file, ...place } = JSON.parse(noted(`place ${location.href}`) || '{}')
  return file === editor.file ? place : { isLocked: HOST !== 'server' }
}

function notePlace() {
  const { topics: { editor }, slide, isPresenting, isLocked } = state
  if (editor) note(`place ${location.href}`, JSON.stringify({ file: editor.file, slide, isPresenting, isLocked }))
}

// A new link pasted into this tab differs only in its fragment.
addEventListener('hashchange', () => location.reload())

/**
 * @param {string} topic
 * @param {unknown} data
 */
function receive(topic, data) {
  // A saved meeting may come with a warning.
  if (topic === 'opened') return change({ notice: /** @type {{ notice: string } | null} */ (data)?.notice ?? state.notice })
  if (topic === 'editor') {
    const editor = /** @type {Editor | null} */ (data)
    if (!editor) showStart()
    if (editor?.revision !== state.topics.editor?.revision) stopAt(null)
    if (editor?.file !== state.topics.editor?.file) change({ ...fileState(), tab: tabOf(editor) })
    // The first message has what the page opens on.
    if (editor && state.topics.editor === undefined) change({ isPresenting: Boolean(editor.is_presenting), ...earlierPlace(editor) })
    // Only the details can show an error at its place.
    if (editor && !editor.is_valid) change({ showsDetails: true, isPresenting: false })
  }
  change({ topics: { ...state.topics, [topic]: data } })
}

/**
 * Returns the tab of the section that the server has open.
 * @param {Editor | null} editor
 */
function tabOf(editor) {
  if (!editor?.rules) return 'File'
  if (editor.rules.section.path.startsWith('decisions.')) return 'Rules'
  return editor.rules.section.scope === 'assumptions' ? 'Assumptions' : 'People and money'
}

showDetails(HOST !== 'stored' && Boolean(noted('details')))

const STOPPED = 'The workbench has been stopped, or cannot be reached. If it still runs in its terminal, it has kept your work: try again. ' +
  'Otherwise start it with \u2018folkmoot serve\u2019, and continue the meeting there.'

/** Shows the messages of the host for as long as it answers, and then says why the page is not connected. */
function connect() {
  logIn().then(() => listen(receive)).then(
    () => change({ disconnected: STOPPED }),
    (error) => change({ disconnected: error instanceof Refusal ? error.message : STOPPED }),
  )
}

function disconnectedView() {
  const tryAgain = () => {
    change({ disconnected: '' })
    connect()
  }
  const offer = HOST === 'server' && state.disconnected === STOPPED && button('Try again', tryAgain, { class: 'primary' })
  return h('main.start', {}, h('h1', {}, HOST === 'server' ? 'Not connected' : 'This meeting cannot be shown here'), h('p.lead', {}, state.disconnected), offer)
}

connect()
