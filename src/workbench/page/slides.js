// The presentation: a short deck, whose slides come from the workbench one at a time.

/** @import { Meeting, Slide } from './types' */
import { answersView } from './answers.js'
import { HOST, call } from './api.js'
import { barsView, onCommonScale } from './bars.js'
import { canPlay, clockView, describeDay, isPlaying, playOrPause, stopAt } from './clock.js'
import { h } from './dom.js'
import { moneyView } from './figures.js'
import { leverView } from './lever.js'
import { fitsPage, showPage } from './paging.js'
import { pictureView } from './requests.js'
import { attempt, change, current, state } from './store.js'
import { setPresenting } from './toolbar.js'
import { whatIfsView } from './what_ifs.js'

/** The slides that have arrived, the revision that they are about, and the titles of all. */
const deck = { revision: -1, slides: /** @type {(Slide | undefined)[]} */ ([]), outline: ['Who decides what'], isLoading: false, hasFailed: false }

/** On paper above all, a figure could pass for a measurement. */
const SIMULATED = 'Simulated'

/** The place of the slide "One rule", which a deck has whenever the rules have a lever. */
const LEVER_SLIDE = 2

/** Returns the lever table if its slide is on screen. It comes from the meeting view, so it stays while the deck is made again. */
const shownLever = () => (state.slide === LEVER_SLIDE ? state.lever : null)

/** Asks for the slide on screen, then for those after it, and then for their verdicts. A page without the engine has one deck. */
async function load() {
  const { editor } = state.topics
  if (!editor || !current(editor)) return
  const revision = HOST === 'stored' ? 0 : editor.revision
  if (revision !== deck.revision) Object.assign(deck, { revision, slides: [], hasFailed: false })

  // The room waits for the table, so no slide takes time from its first runs.
  if (shownLever() && !current(state.topics.lever)?.table?.n_runs) return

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
    // The deck may have become shorter, and a place beyond its end gets the last slide.
    if (slide) deck.slides[Math.min(at, deck.outline.length - 1)] = slide
  }
  change({ slide: Math.min(state.slide, deck.outline.length - 1) })
}

/** @param {number} slide */
function goTo(slide) {
  if (slide < 0 || slide >= deck.outline.length) return
  stopAt(null)
  change({ slide, pageOfSlide: 0, hidesResults: slide > state.slide, showsRequests: false })
}

/** A result is hidden until the room has guessed it. */
const isHidden = () => state.hidesResults && Boolean(deck.slides[state.slide]?.question)

/** Returns the picture of the requests, if it is on screen. */
function shownRequests() {
  const slide = deck.slides[state.slide]
  return state.showsRequests && !isHidden() ? slide?.requests : null
}

/** Shows where requests go, and plays that once it is shown. */
function showOrPlay() {
  const picture = shownRequests()
  if (picture && canPlay(picture)) playOrPause(picture)
  else if (deck.slides[state.slide]?.requests) change({ showsRequests: true, hidesResults: false })
}

/** What a slide gives up until it fits the screen, in this order. */
const SAVINGS = ['spacing', 'notes', 'names', 'piles', 'lines']

/** The number of pages of the slide on screen. */
let nPages = 1

function fitSlide() {
  const slide = document.querySelector('.slide')
  if (!slide || state.isPrinting) return
  if (!shownRequests()) slide.setAttribute('data-tight', savingsBeforePaging(slide).join(' '))

  const n = showPage(slide, state.pageOfSlide)
  if (n !== nPages) {
    nPages = n
    change({ pageOfSlide: Math.min(state.pageOfSlide, n - 1) })
  }
  tighten(slide)
}

/**
 * Returns what a slide gives up rather than take a further page. A lever's rows are there to be compared, so it gives up all.
 * @param {Element} slide
 */
function savingsBeforePaging(slide) {
  if (slide.querySelector('section.bars')) return SAVINGS.slice(0, 1)
  return slide.querySelector('.lever') ? SAVINGS : []
}

/** @param {Element} slide */
function tighten(slide) {
  for (let n = 0; n <= SAVINGS.length; n++) {
    // While it plays, a slide does not take back what it gave up, or it would flicker.
    const savings = SAVINGS.slice(0, n).join(' ')
    if (state.day && isPlaying() && savings.length < (slide.getAttribute('data-tight') ?? '').length) continue
    slide.setAttribute('data-tight', savings)
    if (fitsPage(slide) && slide.scrollWidth <= slide.clientWidth) break
  }
}
addEventListener('resize', fitSlide)

function goOn() {
  if (isHidden()) change({ hidesResults: false })
  else if (state.pageOfSlide + 1 < nPages) change({ pageOfSlide: state.pageOfSlide + 1 })
  else goTo(state.slide + 1)
}

function goBack() {
  if (state.showsRequests || state.day !== null) goTo(state.slide)
  else if (state.pageOfSlide > 0) change({ pageOfSlide: state.pageOfSlide - 1 })
  else goTo(state.slide - 1)
}

/** @type {Record<string, (() => unknown) | undefined>} */
export const KEYS = {
  arrowright: goOn,
  arrowleft: goBack,
  pagedown: () => KEYS.arrowright?.(),
  pageup: () => KEYS.arrowleft?.(),
  h: () => change({ hidesResults: !state.hidesResults }),
  t: () => goTo(0),
  y: showOrPlay,
  w: () => change({ showsWhatIfs: !state.showsWhatIfs && HOST !== 'stored' }),
  escape: () => setPresenting(false),
}

/** @param {Meeting} meeting */
export function presentationView(meeting) {
  if (state.isPrinting) return printedDeckView()

  load()
  queueMicrotask(fitSlide)
  const slide = deck.slides[state.slide]
  const lever = !shownRequests() && shownLever()
  const title = deck.outline[state.slide]
  const isTitleShown = !lever && !isHidden() && !shownRequests() && slide?.sentence === title
  const page = nPages > 1 && h('span.part-of-slide', {}, `(${state.pageOfSlide + 1}/${nPages})`)
  return h('main.meeting.present', { class: state.showsWhatIfs && 'with-choices' },
    state.showsWhatIfs && h('div.choices', {}, whatIfsView(meeting, null, undefined)),
    h('div.slide', { tabindex: -1, 'data-slide': title, 'aria-busy': !slide },
      h('p.topic', {}, h('b', { class: isTitleShown && 'for-readers' }, title), page, slide?.bars && !isHidden() && h('span', {}, SIMULATED), h('span.spacer'),
        h('span', {}, state.topics.editor?.title), `${state.slide + 1} of ${deck.outline.length}`),
      lever ? leverView(lever) : slide ? slideView(slide) : h('h1', {}, deck.hasFailed ? 'This slide could not be made.' : 'Preparing this slide\u2026'),
      keysView()))
}

/** All slides with their results, each on a sheet of its own. */
function printedDeckView() {
  const sheet = (/** @type {string} */ title, /** @type {number} */ at) => {
    const slide = deck.slides[at]
    const topic = h('p.topic', {}, slide?.bars && h('span', {}, SIMULATED), h('span.spacer'),
      h('span', {}, state.topics.editor?.title), `${at + 1} of ${deck.outline.length}`)
    if (at === LEVER_SLIDE && state.lever) return h('div.slide', {}, topic, leverView(state.lever))
    return h('div.slide', {}, topic, slide ? resultView(slide) : h('h1', {}, `${title}: not ready yet`))
  }
  return h('main.meeting.present', { key: 'printed' }, deck.outline.map(sheet))
}

/** @param {Slide} slide */
function slideView(slide) {
  const { question, changes } = slide
  if (isHidden()) return [h('h1', { 'aria-live': 'polite' }, question), h('div.picture.changes', {}, changes.map((line) => h('p', {}, line)))]

  const requests = shownRequests()
  if (requests && state.day !== null) {
    const key = 'One simulated run. A mark is a request, and a ring around it an objection.'
    // With as many parts as at rest, the slider below them stays in hand.
    return [h('h1', {}, describeDay(requests, state.day)), h('div.picture', {}, pictureView(requests)), h('p.footnote', {}, key)]
  }

  if (!requests) return resultView(slide)
  return [
    h('h1', { 'aria-live': 'polite' }, requests.title),
    h('div.picture', {}, requests.lead && h('p', {}, requests.lead), pictureView(requests)),
    h('p.footnote', {}, requests.note),
  ]
}

/** @param {Slide} slide */
function resultView({ sentence, summary, bars, answers, chart: { table, money }, footnote }) {
  const lines = [summary, ...bars?.lines ?? []].filter(Boolean).map((line) => h('p', {}, line))
  const figures = answers ? answersView(answers) : bars ? barsView(onCommonScale(bars, deck.slides.map((slide) => slide?.bars))) : table && tableView(table)
  return [
    h('h1', { 'aria-live': 'polite' }, sentence),
    h('div.picture.lines', { class: bars && 'with-bars' }, lines, money && moneyView(money), figures),
    answers && h('p.footnote.of-effects', {}, answers.note),
    footnote && h('p.footnote', {}, footnote),
  ]
}

/** @param {string[][]} table */
function tableView([head, ...rows]) {
  return h('table', {},
    h('thead', {}, h('tr', {}, head.map((label) => (label ? h('th', { scope: 'col' }, label) : h('td'))))),
    h('tbody', {}, rows.map(([name, ...cells]) => h('tr', {}, h('th', { scope: 'row' }, name), cells.map((cell) => h('td', {}, cell))))))
}

function keysView() {
  const control = (/** @type {string} */ name, /** @type {import('./dom.js').Child} */ label) =>
    h('button.link', { type: 'button', onclick: () => KEYS[name]?.() }, label)
  const withKey = (/** @type {string} */ name, /** @type {string} */ key, /** @type {string} */ label) => control(name, [h('kbd', {}, `${key} `), label])
  const requests = shownRequests()
  const onward = state.pageOfSlide + 1 < nPages ? '\u2192 more' : '\u2192 next'
  return h('p.keys', {},
    control('arrowleft', '\u2190 back'), control('arrowright', isHidden() ? '\u2192 reveal' : onward), h('span.spacer'),
    requests ? clockView(requests) : deck.slides[state.slide]?.requests && withKey('y', 'Y', 'where requests go'),
    withKey('h', 'H', 'hide'), withKey('t', 'T', 'table'), HOST !== 'stored' && withKey('w', 'W', 'what-ifs'), withKey('escape', 'Esc', 'leave'))
}
