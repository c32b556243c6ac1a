// The presentation: a short deck, whose slides come from the workbench one at a time.

/** @import { Meeting, Slide } from './types' */
import { HOST, call } from './api.js'
import { bar, h, link } from './dom.js'
import { moneyView, rightsView, stacksView } from './figures.js'
import { attempt, change, current, state } from './store.js'
import { setPresenting } from './toolbar.js'
import { watchView } from './watch.js'
import { whatIfsView } from './what_ifs.js'

/** The slides that have arrived, the revision that they are about, and the titles of all. */
const deck = { revision: -1, slides: /** @type {(Slide | undefined)[]} */ ([]), outline: ['Who decides what'], isLoading: false, hasFailed: false }

/** Asks for the slide on screen, then for those after it, and then for their verdicts. A page without the engine has one deck. */
async function load() {
  const { editor } = state.topics
  if (!editor || !current(editor)) return
  const revision = HOST === 'stored' ? 0 : editor.revision
  if (revision !== deck.revision) Object.assign(deck, { revision, slides: [], hasFailed: false })

  const places = deck.outline.map((_, at) => (state.slide + at) % deck.outline.length)
  const missing = places.find((place) => !deck.slides[place])
  const at = missing ?? places.find((place) => deck.slides[place]?.awaits_verdicts)
  if (at === undefined || deck.isLoading || deck.hasFailed) return

  deck.isLoading = true
  /** @type {Slide | undefined} */
  const slide = await attempt(call('slide', { at, is_quick: missing !== undefined }))
  deck.isLoading = false
  if (revision === deck.revision) {
    deck.hasFailed = !slide
    deck.outline = slide?.outline ?? deck.outline
    deck.slides[at] = slide ?? deck.slides[at]
  }
  change({ slide: Math.min(state.slide, deck.outline.length - 1) })
}

/** @param {number} slide */
function goTo(slide) {
  const isThere = slide >= 0 && slide < deck.outline.length
  if (isThere) change({ slide, hidesResults: slide > state.slide, showsYear: false })
}

/** A result is hidden until the room has guessed it. */
const isHidden = () => state.hidesResults && Boolean(deck.slides[state.slide]?.question)

/** @type {Record<string, (() => unknown) | undefined>} */
export const KEYS = {
  arrowright: () => (isHidden() ? change({ hidesResults: false }) : goTo(state.slide + 1)),
  arrowleft: () => goTo(state.slide - 1),
  pagedown: () => KEYS.arrowright?.(),
  pageup: () => KEYS.arrowleft?.(),
  h: () => change({ hidesResults: !state.hidesResults }),
  t: () => goTo(0),
  y: () => change({ showsYear: !state.showsYear }),
  w: () => change({ showsWhatIfs: !state.showsWhatIfs && HOST !== 'stored' }),
  escape: () => setPresenting(false),
}

/** @param {Meeting} meeting */
export function presentationView(meeting) {
  load()
  const slide = deck.slides[state.slide]
  const title = deck.outline[state.slide]
  return h('main.meeting.present', { class: state.showsWhatIfs && 'with-choices' },
    state.showsWhatIfs && h('div.choices', {}, whatIfsView(meeting, null, undefined)),
    h('div.slide', { tabindex: -1, 'data-slide': title, 'aria-busy': !slide },
      h('p.topic', {}, h('b', {}, title), h('span.spacer'), `${state.slide + 1} of ${deck.outline.length}`),
      slide ? slideView(slide) : h('h1', {}, deck.hasFailed ? 'This slide could not be made.' : 'Preparing this slide\u2026'),
      keysView()))
}

/** @param {Slide} slide */
function slideView({ question, changes, sentence, chart, rights, figures, footnote }) {
  if (state.showsYear) return [h('h1', {}, 'One year of a typical run'), h('div.picture', {}, watchView())]
  if (isHidden()) return [h('h1', { 'aria-live': 'polite' }, question), h('div.picture.changes', {}, changes.map((line) => h('p', {}, line)))]
  return [
    h('h1', { 'aria-live': 'polite' }, sentence),
    h('div.picture', {}, rights ? rightsView(rights) : chartView(chart)),
    figures.length > 0 && h('div.results-of-slide', {}, figures.map(figureView)),
    h('p.footnote', {}, footnote),
  ]
}

/** @param {Slide['chart']} chart */
function chartView({ say, money, bars, table }) {
  if (say) return stacksView(say)
  if (money) return moneyView(money)
  if (bars) {
    return h('div.attacks', {}, bars.map(({ label, note, text, size, side }) => [
      h('span', { title: note }, label),
      h('p.share', { title: note }, bar(side, size), h('b', {}, text)),
    ]))
  }
  const [head, ...rows] = table ?? [[]]
  return h('table', {},
    h('thead', {}, h('tr', {}, head.map((label) => h('th', { scope: 'col' }, label)))),
    h('tbody', {}, rows.map(([name, ...cells]) => h('tr', {}, h('th', { scope: 'row' }, name), cells.map((cell) => h('td', {}, cell))))))
}

/** @param {Slide['figures'][0]} figure */
function figureView({ label, text, is_gain, verdict, note }) {
  return h('section', { title: note, class: is_gain !== null && (is_gain ? 'gain' : 'price') }, h('h2', {}, label), h('b', {}, text), h('p', {}, verdict))
}

function keysView() {
  const key = (/** @type {string} */ name, /** @type {string} */ label) => link(label, () => KEYS[name]?.())
  return h('p.keys', {},
    key('arrowleft', '\u2190 back'), key('arrowright', isHidden() ? '\u2192 reveal' : '\u2192 next'), h('span.spacer'),
    key('h', 'H hide'), key('t', 'T table'), key('y', 'Y one year'), HOST !== 'stored' && key('w', 'W what-ifs'), key('escape', 'Esc leave'))
}
