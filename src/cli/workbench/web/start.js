// The start page: six questions, the examples, and the scenarios of the folder.

/** @import { Example, Field, Library } from './types' */
import { call } from './api.js'
import { button, h, link, withValue } from './dom.js'
import { attempt, change, send, state } from './store.js'

export async function showStart() {
  change({ isAtStart: true, notice: '' })
  const loaded = await attempt(Promise.all([state.library ?? call('library'), call('files')]))
  if (loaded) change({ library: loaded[0], files: loaded[1] })
}

/** @param {object} source */
async function open(source) {
  const { editor } = state.topics
  if (editor?.is_unsaved && !confirm(`Discard the unsaved edits of ${editor.file}?`)) return
  if (await send('open', source)) change({ isAtStart: false, tab: 'Rules' })
}

export function startView() {
  const { library, files, topics: { editor } } = state
  return h('main.start', {},
    editor && link(`Back to ${editor.file}`, () => change({ isAtStart: false })),
    h('h1', {}, 'Try your rules before you adopt them'),
    h('p.lead', {}, 'See who really holds power, how much gets done, and how much a dishonest insider could take.'),
    library && h('div.halves', {},
      questions(library),
      h('div', {},
        h('div.line.head', {}, h('h2', {}, 'Or start from an example'), h('small', {}, 'You work on a copy in this folder.')),
        h('div.examples', {}, library.featured.map(card)),
        files.length > 0 && [h('h3', {}, 'In this folder'), files.map(({ name, title }) => entry(title, name, { file: name }))],
        catalogue(library))))
}

/** @param {Library} library */
function questions(library) {
  const onsubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault()
    open({ answers: Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target))) })
  }
  return h('form', { onsubmit },
    h('div.line.head', {}, h('h2', {}, 'Describe your organisation'), h('small', {}, 'Rough answers are enough.')),
    library.questions.map(({ question, parts }) => h('fieldset', {},
      h('legend', {}, question),
      parts.map((part) => (typeof part === 'string' ? part : fieldView(part))))),
    h('div.line.submit', {},
      h('button.primary', { type: 'submit' }, 'Show what happens'),
      h('small', {}, 'Creates our-rules.toml, a text file that you can keep and share. Everything else is assumed; you can see and change it.')))
}

/** @param {Field} field */
function fieldView({ id, label, value, choices }) {
  if (choices.length === 0) return h('input', { type: 'text', name: id, value, vars: { letters: value.length }, 'aria-label': label, title: label })
  const mounted = (/** @type {HTMLInputElement} */ input) => (input.checked = input.value === value)
  return choices.map((choice, at) => h('label', {}, h('input', { type: 'radio', name: id, value: String(at), mounted }), choice))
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
