// The start page: the way to the tables, six questions, a voting record, the examples, and the scenarios of the folder.

/** @import { Example, Field, Library, Rows } from './types' */
import { HOST, call } from './api.js'
import { autosavesView, mayLeaveMeeting } from './autosave.js'
import { button, h, link, withValue } from './dom.js'
import { fixedLeverView } from './lever.js'
import { attempt, change, send, showDetails, state } from './store.js'
import { showTables } from './tables.js'

export async function showStart() {
  // The form is on screen before the lists arrive, so it gets the present rules at once.
  const present = state.topics.editor?.answers
  change({ isAtStart: true, isLocked: false, notice: '', answers: present ?? state.answers })
  const loaded = await attempt(Promise.all([state.library ?? call('library'), call('files'), call('records')]))
  if (!loaded) return
  const answers = present || state.library ? state.answers : loaded[0].answers
  change({ library: loaded[0], files: loaded[1], records: loaded[2], answers })
  if (!state.sample) change({ sample: await call('sample', {}).catch(() => null) })
}

/** What fits the server's limit once it is in Base64. */
const MAX_UPLOAD_BYTES = 29_000_000

/** @param {object} source */
async function open(source, action = 'open') {
  if (!('revised_answers' in source) && !mayLeaveMeeting()) return
  const answer = await send(action, source)
  if (answer) change({ isAtStart: false, tab: 'Rules' })
  if (answer && ('answers' in source || 'tables' in source)) showDetails(false)
  if (answer && 'tables' in source) await showTables('now')
}

/** What Folkmoot says about the first answers of the form. */
function sampleView() {
  const { sample } = state
  return h('div.sample', {},
    h('small', {}, 'An example of a result, for the partnership of the form'),
    sample?.lever && fixedLeverView(sample.lever))
}

function bylawsView() {
  return h('div.line.bylaws', {},
    button('From your bylaws', () => open({ tables: '' }), { class: 'primary' }),
    h('span', {}, 'For a club, a co-operative or any organisation with bylaws: fill in who is there, and who decides what.'))
}

/** @param {() => Promise<unknown>} work Takes some seconds, during which the page says so. */
async function whileFitting(work) {
  if (state.isFitting) return
  change({ isFitting: true })
  await attempt(work())
  change({ isFitting: false })
}

/**
 * @param {File} file
 * @returns {Promise<{ name: string, content: string }>}
 */
function encode(file) {
  return new Promise((done, fail) => {
    const reader = Object.assign(new FileReader(), { onerror: fail })
    reader.onload = () => done({ name: file.name, content: String(reader.result).split(';base64,')[1] ?? '' })
    reader.readAsDataURL(file)
  })
}

/** @param {Event} event */
function upload(event) {
  const input = /** @type {HTMLInputElement} */ (event.target)
  const files = [...(input.files ?? [])]
  input.value = ''
  if (files.reduce((bytes, file) => bytes + file.size, 0) > MAX_UPLOAD_BYTES) {
    change({ notice: 'These files exceed 29 MB. Import them with the command folkmoot import; the record is then listed here.' })
  } else if (files.length > 0) {
    whileFitting(async () => open({ files: await Promise.all(files.map(encode)) }, 'import'))
  }
}

/** Opens a file in a page that has no folder. */
function ownView() {
  const onchange = async (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target)
    const [file] = input.files ?? []
    if (file) await open({ upload: await encode(file) })
    input.value = ''
  }
  return h('div.record', {},
    h('h2', {}, 'Or open a file'),
    h('p.small', {}, 'A browser may forget a meeting after a week. Only a downloaded one lasts.'),
    h('label', {}, h('small', {}, 'Open a scenario or a saved meeting.'), h('input', { type: 'file', accept: '.toml,.html', onchange })),
    h('p.small', {}, 'Voting records and tables of members need the command \u2018folkmoot serve\u2019.'))
}

function recordView() {
  const fitRecord = (/** @type {string} */ record) => button(record, () => whileFitting(() => open({ record })), { class: 'link' })
  return h('div.record', {},
    h('div.line.head', {}, h('h2', {}, 'Or start from your past votes'), h('small', {}, 'They stay on this computer.')),
    h('label', {},
      h('small', {}, 'Choose exports from Snapshot, a Governor, Tally or Loomio, ',
        'or a table with the columns proposal, voter, choice and weight. For any other table, add its mapping.'),
      h('input', { type: 'file', multiple: true, onchange: upload })),
    state.records.map((record) => h('div.entry', {}, fitRecord(record), h('small', {}, 'a record in this folder'))),
    h('p.small', { role: 'status' }, state.isFitting ? 'Fitting a scenario to the votes…' : ''))
}

export function startView() {
  const { library, files, topics: { editor } } = state
  return h('main.start', {},
    editor && link(`Back to ${editor.file}`, () => change({ isAtStart: false })),
    h('h1', {}, 'Try your rules before you adopt them'),
    h('p.lead', {}, 'See who really holds power, how much gets done, and what happens if a funder leaves.'),
    library && h('div.halves', {},
      h('div', {}, autosavesView(), bylawsView(), questions(library), HOST === 'server' ? recordView() : ownView()),
      h('div', {},
        sampleView(),
        h('div.line.head', {}, h('h2', {}, 'Or start from an example'), h('small', {}, `You work on a copy${HOST === 'server' ? ' in this folder' : ''}.`)),
        h('div.examples', {}, library.featured.map(card)),
        files.length > 0 && [h('h3', {}, 'In this folder'), files.map(({ name, title }) => entry(title, name, { file: name }))],
        catalogue(library))))
}

/** @param {Library} library */
function questions(library) {
  const revises = state.topics.editor?.answers && state.topics.editor.file
  const onsubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault()
    open({ [revises ? 'revised_answers' : 'answers']: state.answers })
  }
  const creates = HOST === 'server' ? 'Creates our-rules.toml, a text file that you can keep and share. ' : 'It stays in this browser. '
  const effect = revises ? `Corrects ${revises}, and keeps your other edits. ` : creates
  return h('form', { onsubmit },
    h('div.line.head', {}, h('h2', {}, 'Describe your organisation'), h('small', {}, 'Rough answers are enough.')),
    library.questions.map(({ question, rows, parts }) => h('fieldset', {}, h('legend', {}, question), rows && rowsView(rows), sentence(parts))),
    h('div.line.submit', {},
      h('button.primary', { type: 'submit' }, 'Show what happens'),
      h('small', {}, effect, revises ? link('Start a new scenario instead', () => open({ answers: state.answers })) : 'Everything else is assumed.')))
}

/**
 * @param {(string | Field)[]} parts
 * @param {number} [row] Counted from 1.
 */
function sentence(parts, row) {
  const inRow = (/** @type {Field} */ field) => (row ? { ...field, id: `${field.id}_${row}`, label: `${field.label} ${row}` } : field)
  return parts.map((part) => (typeof part === 'string' ? part : fieldView(inRow(part))))
}

/** @param {Rows} rows */
function rowsView({ noun, parts, most }) {
  const ids = parts.flatMap((part) => (typeof part === 'string' ? [] : [part.id]))
  const numbers = Array.from({ length: most }, (_, at) => at + 1).filter((row) => `${ids.at(-1)}_${row}` in state.answers)
  const own = Object.entries(state.answers).filter(([key]) => key.startsWith(`${noun}_`))
  const blank = ids.map((id) => [`${id}_0`, id.endsWith('count') ? '1' : ''])

  /** Makes the list consist of these rows, each also with its answers that are not shown. Row 0 is a new one. */
  const keep = (/** @type {number[]} */ kept) => {
    const others = Object.entries(state.answers).filter(([key]) => !key.startsWith(`${noun}_`))
    const moved = (/** @type {number} */ row, /** @type {number} */ at) =>
      [...own, ...blank].filter(([key]) => key.endsWith(`_${row}`)).map(([key, value]) => [key.replace(/\d+$/, String(at + 1)), value])
    change({ answers: Object.fromEntries([...others, ...kept.flatMap(moved)]) })
  }
  const remove = (/** @type {number} */ row) => link('\u00d7', () => keep(numbers.filter((other) => other !== row)), { 'aria-label': `Remove ${noun} ${row}` })
  return h('div.rows', {},
    numbers.map((row) => h('span', {}, sentence(parts, row), numbers.length > 1 && remove(row))),
    numbers.length < most && h('span', {}, link(`Add a ${noun}`, () => keep([...numbers, 0]))))
}

/** @param {Field} field */
function fieldView({ id, label, value: example, choices }) {
  const value = state.answers[id] ?? ''
  const oninput = withValue((typed) => change({ answers: { ...state.answers, [id]: typed } }))
  const letters = Math.max(example.length, value.length)
  if (choices.length === 0) return h('input', { type: 'text', value, oninput, vars: { letters }, 'aria-label': label, title: label })
  return choices.map((choice, at) => h('label', {}, h('input', { type: 'radio', name: id, value: String(at), checked: value === String(at), oninput }), choice))
}

/** @param {Example} example */
function card({ name, title, about, steps = [] }) {
  return h('button.example', { type: 'button', onclick: () => open({ example: name }) },
    h('span.sketch', { 'aria-hidden': true }, steps.map((step) => h('span', {}, step))),
    h('b', {}, title),
    h('small', {}, about))
}

/**
 * @param {string} title
 * @param {string} about
 * @param {object} source
 */
function entry(title, about, source) {
  return h('div.entry', {}, button(title, () => open(source), { class: 'link' }), h('small', {}, about))
}

/** @param {Library} library */
function catalogue({ sections }) {
  const words = state.search.toLowerCase().split(/\s+/)
  const fits = (/** @type {Example} */ { name, title, about }) => words.every((word) => `${name} ${title} ${about}`.toLowerCase().includes(word))
  const oninput = withValue((search) => change({ search }))
  const found = sections.filter(([, examples]) => examples.some(fits))
  return h('div', {},
    h('div.line', {},
      h('h3', {}, 'All examples'),
      h('input', { type: 'search', placeholder: 'Search', 'aria-label': 'Search the examples', value: state.search, oninput })),
    found.length === 0 && h('p.small', {}, 'No example matches.'),
    found.map(([heading, examples]) => h('details', { key: heading, open: state.search !== '' },
      h('summary', {}, heading),
      examples.filter(fits).map(({ name, title, about }) => entry(title, about, { example: name })))))
}
