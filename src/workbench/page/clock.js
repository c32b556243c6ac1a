// The one clock on which both rule sets are played.

/** @import { RequestPicture } from './types' */
import { button, h, withValue } from './dom.js'
import { latest } from './frames.js'
import { change, state } from './store.js'

const STEP_MS = 100
const DAYS_PER_STEP = (365 * STEP_MS) / 20_000
const DAYS_PER_MONTH = 365 / 12

/** How long the clock stops for a moment, and for how many days its sentence stays. */
const STOP_MS = 2000
const TOLD_DAYS = 15

let timer = 0

export const isPlaying = () => timer !== 0

/** @param {RequestPicture} picture */
export function canPlay({ sides }) {
  return sides.some(({ marks }) => marks.length > 0) && !matchMedia('(prefers-reduced-motion: reduce)').matches
}

/**
 * Stops the clock.
 * @param {number | null} day Null for the picture at rest.
 */
export function stopAt(day) {
  clearTimeout(timer)
  timer = 0
  change({ day })
}

/** @param {RequestPicture} picture */
export function playOrPause({ moments, n_days }) {
  if (isPlaying()) return stopAt(state.day)

  const show = (/** @type {number} */ day) => {
    if (day >= n_days) return stopAt(null)
    const next = Math.min(day + DAYS_PER_STEP, moments.find((moment) => moment.day > day)?.day ?? n_days)
    timer = setTimeout(() => show(next), moments.some((moment) => moment.day === day) ? STOP_MS : STEP_MS)
    change({ day })
  }
  show(state.day ?? 0)
}

/**
 * Returns what stands above the picture while its clock is set.
 * @param {RequestPicture} picture
 * @param {number} day
 */
export function describeDay({ moments }, day) {
  const last = latest(moments, day)
  if (!last || day - last.day > TOLD_DAYS) return `Month ${Math.floor(day / DAYS_PER_MONTH) + 1}`
  return moments.filter((moment) => moment.day === last.day).map(({ sentence }) => sentence).join('. ')
}

/** @param {RequestPicture} picture */
export function clockView(picture) {
  const max = Math.ceil(picture.n_days)
  const oninput = withValue((day) => stopAt(Number(day) < max ? Number(day) : null))
  return canPlay(picture) && h('span.clock', {},
    button(isPlaying() ? 'Pause' : 'Play', () => playOrPause(picture)),
    h('input', { type: 'range', min: 0, max, value: Math.round(state.day ?? max), oninput, 'aria-label': 'Day of the run' }))
}

addEventListener('beforeprint', () => stopAt(null))
