// The what-ifs: amendments, which change the draft, and events, which happen under both rule sets.

/** @import { Meeting, WhatIf } from './types' */
/** @import { Child } from './dom.js' */
import { HOST, isOffered } from './api.js'
import { h, link, withValue } from './dom.js'
import { change, send, state, toggleUnfolded } from './store.js'

const RARER = ['group_stays_away']

/**
 * @param {Meeting} meeting
 * @param {Child} tools
 * @param {string | undefined} source Where the results come from.
 */
export function whatIfsView({ what_ifs, slide_events }, tools, source) {
  // A slide has no room for every list.
  const fits = (/** @type {WhatIf} */ { id, is_chosen, is_lever }) => !is_lever && (is_chosen || !state.isPresenting || !RARER.includes(id))
  const chips = (/** @type {boolean} */ areEvents) => what_ifs.filter((whatIf) => whatIf.is_event === areEvents && fits(whatIf)).map(chipView)
  const heading = (/** @type {string} */ text, /** @type {string} */ note) => h('h3.head', {}, text, h('small', {}, note))
  return h('section.side.what-ifs', {},
    h('h2', {}, 'What if\u2026'),
    heading('we change a rule?', 'the amendment'),
    h('div.chips', {}, chips(false)),
    what_ifs.every(({ is_event }) => is_event) && h('p.small', {}, 'No ready-made amendment fits these rules, but every cell of their table is one.'),
    !state.isPresenting && tools,
    heading('something happens?', 'under both rule sets'),
    h('div.chips', {}, chips(true)),
    !state.isPresenting && [slide_events && slideEventsView(slide_events), settingsView(), h('p.small.source', {}, source)])
}

/**
 * @param {string} id
 * @param {string[] | null} values
 */
function choose(id, values) {
  state.typed.set(id, JSON.stringify(values))
  send('edit', { op: 'what_if', id, values }, id)
}

/**
 * Returns the values of a chosen what-if, as far as the user has just changed them.
 * @param {WhatIf} whatIf
 * @returns {string[] | null}
 */
function chosenValues({ id, is_chosen, values }) {
  const typed = state.typed.get(id)
  return typed ? JSON.parse(typed) : is_chosen ? values : null
}

/** @param {WhatIf} whatIf */
function chipView(whatIf) {
  const { id, texts, label, fields, is_event } = whatIf
  const chosen = chosenValues(whatIf)
  const values = chosen ?? whatIf.values
  const next = chosen ? null : values
  const box = h('input', { type: 'checkbox', checked: Boolean(chosen), disabled: !isOffered(id, next), onchange: () => choose(id, next) })
  const props = { key: id, class: is_event && 'event' }
  if (fields.length === 0) return h('label.chip', props, box, label)
  const select = (/** @type {number} */ at) => {
    const option = (/** @type {string[]} */ [value, text]) => h('option', { value, disabled: !isOffered(id, values.with(at, value)) }, text)
    const onchange = withValue((value) => choose(id, values.with(at, value)))
    return h('select', { value: values[at], onchange, 'aria-label': fields[at].label }, fields[at].options.map(option))
  }
  return h('div.chip.wide', props,
    { ...box, props: { ...box.props, id, 'aria-label': label } },
    texts.map((text, at) => [text.trim() && h('label', { for: id }, text), at < fields.length && select(at)]))
}

/** Takes the lines of settings that version 0.2.0 gave. */
function settingsView() {
  const isOpen = state.unfolded.includes('settings')
  return [
    h('p.links', {}, link('Paste settings', () => toggleUnfolded('settings'), { 'aria-expanded': isOpen })),
    isOpen && h('input.settings', { type: 'text', 'aria-label': 'Line of settings', onchange: withValue(paste) }),
  ]
}

/** @param {string} line */
async function paste(line) {
  try {
    // Mail programs turn straight quotation marks into curly ones.
    const settings = JSON.parse(line.replace(/[\u201c\u201d\u201e]/g, '"'))
    if (!Object.values(settings).every(Array.isArray)) throw new TypeError()
    await send('edit', { op: 'settings', settings })
  } catch {
    change({ notice: `Expected a line from \u2018Copy my settings\u2019, found \u2018${line}\u2019.` })
  }
}

/** @param {string} sentence Names the events that have a slide although they are not ticked. */
function slideEventsView(sentence) {
  return h('p.small', {}, sentence, ' ', HOST !== 'stored' && link('Remove those slides', () => send('edit', { op: 'forget_slide_events' })))
}
