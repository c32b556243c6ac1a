// The meeting view: the map and the what-ifs beside the results.

/** @import { Bars, Meeting, Sheet, Summary } from './types' */
/** @import { Child } from './dom.js' */
import { HOST, call, savedComparison } from './api.js'
import { barsView } from './bars.js'
import { h } from './dom.js'
import { habitsView, moneyView } from './figures.js'
import { formView } from './form.js'
import { isUpToDate } from './keys.js'
import { leverView } from './lever.js'
import { guessesView, mapView } from './map.js'
import { requestsView } from './requests.js'
import { change, current, state } from './store.js'
import { whatIfsView } from './what_ifs.js'

/**
 * @param {Meeting} meeting
 * @param {{ tools?: Child, notes?: Child, source?: string, command?: string | null }} extras What stands below the amendments, the title and the events.
 */
export function meetingView(meeting, { tools, notes, source, command }) {
  const { summary, sheet, lever } = state
  const failure = current(state.topics.failure)?.message
  const props = { class: !current(summary) && 'stale', 'data-runs': summary?.n, 'data-checked': summary?.is_checked, 'data-command': command }
  const pictures = [lever && leverView(lever), requestsView()]
  const results = sheet && !failure && [
    savedBarsView(meeting),
    h('div.opening', {}, lever?.comes_first && pictures),
    ledeView(sheet.title, sheet.form.columns[1]?.summary),
    printedView(meeting),
    h('div.notes', {}, meeting.what_ifs.map(({ note }) => note && h('p.small', {}, note)), notes),
    comparisonView(sheet, meeting),
    !lever?.comes_first && pictures,
    summary && state.requests && belowView(summary, meeting),
  ]
  return h('main.meeting', {},
    h('div.choices', {}, mapView(meeting.map), whatIfsView(meeting, tools, source)),
    h('div.findings', props, results || ledeView(failure ?? 'Reading the rules\u2026')))
}

/** @param {Meeting} meeting */
function hasEvents({ what_ifs }) {
  return what_ifs.some(({ is_event, is_chosen }) => is_event && is_chosen)
}

/**
 * @param {string} title
 * @param {string} [summary] The author's description of the amendment.
 */
function ledeView(title, summary) {
  return h('section.lede.outcome', { class: current(state.sheet) && 'fresh' }, h('h1', { 'aria-live': 'polite' }, title), h('p', {}, summary))
}

/** The last slide of a meeting that was saved without its results. @type {{ key?: string, bars?: Bars | null }} */
const computed = {}

/** A slide beyond the deck is its last. */
const LAST_SLIDE = 99
const SIDE_BY_SIDE = 'Side by side'

async function computeLastSlide() {
  const slide = await call('slide', { at: LAST_SLIDE, is_quick: true }).catch(() => null)
  computed.bars = slide?.outline.at(-1) === SIDE_BY_SIDE ? slide.bars : null
  change()
}

/**
 * A saved meeting opens on its last slide: the amendments side by side, without events.
 * @param {Meeting} meeting
 */
function savedBarsView(meeting) {
  const { editor } = state.topics
  const title = hasEvents(meeting) ? `${SIDE_BY_SIDE}, without any event` : SIDE_BY_SIDE
  if (!state.isLocked) return null
  if (savedComparison) return isUpToDate(savedComparison, editor) && barsView(savedComparison.bars, title)

  // Only what was opened is shown, so that no later click waits for it.
  const key = editor?.keys?.comparison
  if (!('key' in computed)) {
    computed.key = key
    if (HOST === 'workers' && meeting.named.length + meeting.changes.length > 0) computeLastSlide()
    else computed.bars = null
  }
  if (computed.key !== key || computed.bars === null) return null
  return computed.bars ? barsView(computed.bars, title) : h('p.small.outcome', { role: 'status' }, 'Setting the amendments side by side\u2026')
}

/** The grids that stand below the pictures: the kept amendments, and the assumptions. */
const LAST_GRIDS = ['overall', 'assumptions']

/**
 * @param {Sheet} sheet
 * @param {Meeting} meeting
 */
function comparisonView({ form, grids }, meeting) {
  const classes = [current(state.sheet) && 'fresh', hasEvents(meeting) && 'under-event']
  const shown = grids.filter(({ id, is_detail }) => !LAST_GRIDS.includes(id) && !is_detail)

  // The map already says who decides today, so what the sides can stop comes first.
  const rank = (/** @type {string} */ id) => Number(!['dispute', 'throughput'].includes(id))
  if (form.columns.length === 1) shown.sort((one, other) => rank(one.id) - rank(other.id))
  return h('div.comparison.outcome', { class: classes.filter(Boolean).join(' ') }, formView(shown))
}

/**
 * The money under an event, the kept amendments, and the assumptions.
 * @param {Summary} summary
 * @param {Meeting} meeting
 */
function belowView(summary, meeting) {
  const { money, grids } = summary
  const [kept, assumptions] = LAST_GRIDS.map((wanted) => grids.filter(({ id }) => id === wanted))
  return [
    hasEvents(meeting) && money && moneyView(money),
    h('div.below.outcome', {},
      kept.length > 0 && h('div.named', {}, formView(kept)),
      formView(assumptions),
      guessesView(meeting.map),
      habitsView(summary),
      formView(grids.filter(({ is_detail }) => is_detail))),
  ]
}

/**
 * What stands on paper in place of the what-ifs.
 * @param {Meeting} meeting
 */
function printedView({ ticked, proposal }) {
  const date = new Date().toLocaleDateString('en-GB', { dateStyle: 'long' })
  const sentences = [...ticked, proposal, `Printed on ${date}.`]
  return h('p.printed.outcome', {}, sentences.filter(Boolean).join(' '))
}
