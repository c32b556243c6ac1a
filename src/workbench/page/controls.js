// Lays out the controls that the server generates, each with its problems.

/** @import { Control, Problem, Rules } from './types' */
/** @import { Child } from './dom.js' */
import { button, h, link, withValue } from './dom.js'
import { change, problems, send, setValue, state } from './store.js'

/**
 * @param {Problem} problem
 * @param {string} path
 */
export function isAt(problem, path) {
  return problem.path === path || Boolean(problem.path?.startsWith(`${path}.`))
}

/**
 * Returns the control of the open section that a problem belongs to.
 * @param {Problem} problem
 * @param {Rules} rules
 */
export function controlOf(problem, rules) {
  const around = rules.controls.filter(({ path }) => isAt(problem, path)).sort((a, b) => b.path.length - a.path.length)
  const inside = rules.controls.filter(({ path }) => problem.path !== rules.section.path && path.startsWith(`${problem.path}.`))
  const changed = inside.filter(({ baseline }) => baseline)
  const only = changed.length > 0 ? changed : inside.filter(({ text }) => text)
  return around.at(0) ?? (only.length === 1 ? only[0] : undefined)
}

/**
 * @param {Problem} problem
 * @param {Child} [place]
 */
export function problemView(problem, place) {
  const kind = problem.is_error ? 'Error' : 'Warning'
  const { plain, fix, path } = problem
  const allow = () => send('edit', { op: 'set', path, value: fix?.value })
  const parts = plain && (fix || !state.showsDetails)
    ? [plain, ' ', fix && button(fix.label, allow)]
    : `${problem.message} ${problem.hint ?? ''}`.split('`').map((part, at) => (at % 2 ? h('code', {}, part) : part))
  return h(`p.problem.${kind.toLowerCase()}`, { role: 'alert' }, h('b', {}, kind), place, ': ', parts)
}

/**
 * The controls of the open section.
 * @param {Rules} rules
 * @param {Child} actions
 */
export function controlList(rules, actions) {
  const own = (/** @type {Control} */ control) => problems().filter((problem) => controlOf(problem, rules) === control)
  const shown = rules.controls.filter((control) => state.showsAll || control.is_common || own(control).length > 0)
  const toggle = link(state.showsAll ? 'Fewer settings' : 'All settings', () => change({ showsAll: !state.showsAll }))
  return h('div.controls', {},
    shown.map((control) => controlView(control, own(control))),
    h('div.actions', {}, rules.controls.some((control) => !control.is_common) && toggle, h('span.spacer'), actions))
}

/**
 * @param {Control} control
 * @param {Problem[]} own
 */
function controlView(control, own) {
  const { path, label, baseline } = control
  const tags = [control.is_assumed && 'assumed', control.is_on_both_sides && 'on both sides'].filter(Boolean).join(', ')
  const explains = state.showsAll || state.tab === 'Assumptions'
  return h('div.control', { key: path, 'data-path': path, class: baseline && 'changed' },
    h('div.line', {},
      h('label', { for: path, title: control.help }, label, tags && h('small', {}, tags)),
      baseline && link(baseline.length > 24 ? 'back to the baseline' : `back to ${baseline}`, () => send('edit', { op: 'revert', path })),
      WIDGETS[control.widget](control, { id: path, 'aria-invalid': own.some((problem) => problem.is_error) })),
    control.widget === 'slider' && slider(control),
    control.widget === 'select' && control.option && h('p.small', {}, control.option),
    explains && h('p.small', {}, control.help, ' ', control.default.replaceAll('`', '')),
    own.map((problem) => problemView(problem)))
}

/**
 * A control of a part of the map.
 * @param {Control} control
 */
export function factView(control) {
  const { path, label } = control
  return h('div.control', { key: path }, h('div.line', {}, h('label', { for: path }, label), WIDGETS[control.widget](control, { id: path })))
}

/** @typedef {(control: Control, props: object) => Child} Widget */

/** @type {Widget} */
function field({ path, text }, props) {
  const value = state.typed.get(path) ?? text
  const onchange = withValue((typed) => setValue(path, typed))
  return h('input', { ...props, type: 'text', value, size: Math.min(Math.max(value.length, 5), 24), placeholder: 'not set', onchange })
}

/** @type {Record<Control['widget'], Widget>} */
const WIDGETS = {
  field,
  slider: field,
  stepper(control, props) {
    const number = Number((state.typed.get(control.path) ?? control.text).replace(/\s/g, '')) || 0
    const step = (/** @type {number} */ by) => () => setValue(control.path, String(Math.max(number + by, 0)))
    return h('span.stepper', {},
      button('\u2212', step(-1), { 'aria-label': `${control.label}: one fewer` }),
      field(control, props),
      button('+', step(1), { 'aria-label': `${control.label}: one more` }))
  },
  select({ path, choices }, props) {
    const value = state.typed.get(path) ?? choices.find((choice) => choice.is_chosen)?.value ?? ''
    const options = choices.map((choice) => h('option', { value: choice.value }, choice.label))
    return h('select', { ...props, value, onchange: withValue((chosen) => setValue(path, chosen)) }, options)
  },
  checkboxes({ path, label, choices }, props) {
    const box = (/** @type {number} */ at) => {
      const values = choices.filter((choice, other) => choice.is_chosen !== (other === at)).map((choice) => choice.value)
      const onchange = () => setValue(path, `[${values.join(', ')}]`)
      return h('label', {}, h('input', { type: 'checkbox', checked: choices[at].is_chosen, onchange }), choices[at].label)
    }
    return h('span.boxes', { ...props, 'aria-invalid': null, role: 'group', 'aria-label': label }, choices.map((_, at) => box(at)))
  },
  switch({ path, choices: [off, on] }, props) {
    const checked = state.typed.has(path) ? state.typed.get(path) === on.value : on.is_chosen
    return h('input', { ...props, type: 'checkbox', checked, onchange: () => setValue(path, (checked ? off : on).value) })
  },
}

/**
 * Returns the index of the draft's stop.
 * @param {Control} control
 */
function chosenStop({ path, choices }) {
  const typed = choices.findIndex((choice) => choice.value === state.typed.get(path))
  return Math.max(typed < 0 ? choices.findIndex((choice) => choice.is_chosen) : typed, 0)
}

/** Tells one drag of a slider from the next, also across tabs. */
let drag = Date.now()

/**
 * A range over the stops of a control, with the baseline's marked.
 * @param {Control} control
 */
function slider(control) {
  const { path, label, choices } = control
  const [at, from] = [chosenStop(control), choices.findIndex((choice) => choice.is_baseline)]
  const oninput = withValue((index) => setValue(path, choices[Number(index)].value, drag))
  const onchange = () => drag++
  const short = (/** @type {string} */ text) => text.replace(/ days?$/, '').replace(' per ', '/')
  const tick = (/** @type {string} */ text, /** @type {number} */ index) => h('span', { class: [at, from].includes(index) && 'held' }, short(text))
  return h('div.slider', { vars: { stops: choices.length, from } },
    from >= 0 && h('i.mark.s0'),
    h('input', { type: 'range', min: 0, max: choices.length - 1, value: at, 'aria-label': label, 'aria-valuetext': choices[at].label, oninput, onchange }),
    h('div.ticks', { 'aria-hidden': true }, choices.map((choice, index) => tick(choice.label, index))))
}
