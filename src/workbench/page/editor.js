// The left half of the page: the tabs for the rules, the people, the assumptions and the text of the file.

/** @import { Editor, Problem, Rules, Section, Sections } from './types' */
import { controlList, controlOf, problemView } from './controls.js'
import { button, h, link, withValue } from './dom.js'
import { routeView, select } from './route.js'
import { change, problems, send, state } from './store.js'

/** @type {Record<string, (rules: Rules) => Section | undefined>} The section that each tab opens with. */
const TABS = {
  Rules: (rules) => ({ path: rules.kinds[0].paths[1], scope: 'all' }),
  'People and money': (rules) => firstSection(rules.people, 'all'),
  Assumptions: (rules) => firstSection(rules.assumptions, 'assumptions'),
  File: () => undefined,
}

/** The section that was open when the user left a tab. @type {Map<string, Section>} */
const lastSections = new Map()

/**
 * @param {Sections} sections
 * @param {Section['scope']} scope
 */
function firstSection(sections, scope) {
  return { path: sections.flatMap(([, links]) => links)[0].path, scope }
}

/**
 * @param {string} tab
 * @param {Editor} editor
 */
function openTab(tab, { file, rules }) {
  if (rules) lastSections.set(`${file} ${state.tab}`, rules.section)
  const section = rules && tab !== 'File' && (lastSections.get(`${file} ${tab}`) ?? TABS[tab](rules))
  if (section) select(section.path, section.scope)
  change({ tab })
}

/** @param {Editor} editor */
export function editorView(editor) {
  const { rules } = editor
  const tab = rules ? state.tab : 'File'
  const elsewhere = problems().filter((problem) => !rules || tab === 'File' || !controlOf(problem, rules))
  const list = elsewhere.map((problem) => problemView(problem, problem.line !== null && lineLink(problem, editor)))
  const tabButton = (/** @type {string} */ name) => button(name, () => openTab(name, editor), { 'aria-pressed': name === tab, disabled: !rules })
  return h('section.editor', { 'aria-label': 'Draft' },
    h('div.tabs', {}, Object.keys(TABS).map(tabButton)),
    h('div.pane', { key: tab },
      rules && tab === 'Rules' && h('div', {}, routeView(rules)),
      rules && tab === 'People and money' && h('div', {}, sectionList(rules, rules.people, 'all')),
      rules && tab === 'Assumptions' && h('div', {},
        h('p.small', {}, 'An assumption changes on both sides, so the difference remains due to the rules.'),
        sectionList(rules, rules.assumptions, 'assumptions')),
      tab === 'File' && textView(editor)),
    list.length > 0 && h('div.problems', { tabindex: 0, role: 'group', 'aria-label': 'Problems' }, list))
}

/**
 * A link that selects the line of a problem in the text.
 * @param {Problem} problem
 * @param {Editor} editor
 */
function lineLink(problem, editor) {
  const show = async () => {
    openTab('File', editor)
    await null
    const area = document.querySelector('textarea')
    const lines = area?.value.split('\n').slice(0, problem.line ?? 1) ?? []
    const end = lines.join('\n').length
    area?.focus()
    area?.setSelectionRange(end - (lines.at(-1)?.length ?? 0), end)
    area?.scrollTo(0, ((lines.length - 8) * area.scrollHeight) / area.value.split('\n').length)
  }
  return [' in ', link(`line ${problem.line}`, show)]
}

/**
 * @param {Rules} rules
 * @param {Sections} sections
 * @param {Section['scope']} scope
 */
function sectionList(rules, sections, scope) {
  return sections.filter(([, links]) => links.length > 0).flatMap(([heading, links]) => [
    h('h2', {}, heading),
    links.map(({ path, label, is_absent }) => {
      const isOpen = rules.section.path === path && rules.section.scope === scope
      return h('div.card', { key: path, class: isOpen && 'open' },
        h('button.summary', { type: 'button', 'aria-expanded': isOpen, onclick: () => select(path, scope) },
          h('b', {}, label), h('span.aside', {}, is_absent && 'not set')),
        isOpen && controlList(rules, null))
    }),
  ])
}

/** @param {Editor} editor */
function textView(editor) {
  const oninput = withValue((text) => {
    state.typed.set('', text)
    send('edit', { op: 'text', text }, '')
  })
  const value = state.typed.get('') ?? editor.text.replaceAll('\r\n', '\n')
  return h('textarea', { value, oninput, spellcheck: 'false', wrap: 'off', 'aria-label': `Text of ${editor.file}` })
}
