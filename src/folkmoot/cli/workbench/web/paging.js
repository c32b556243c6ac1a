// Continues a long slide on further pages. The type never shrinks, and no line is left out.

/** What stays together on a page, and what is shown only around some of that. */
const UNITS = '[data-line], .form-note, .picture > table > tbody > tr, .money-left'
const FRAMES = '.form, .form-section, .form table, .form tbody'

/** What makes no sense without the line above it. */
const FOLLOWERS = '[data-line=stop_share_if_present], .form-note'

/**
 * Shows one page of a slide, or its last if there are fewer. Returns the number of pages.
 * @param {Element} slide
 * @param {number} wanted
 */
export function showPage(slide, wanted) {
  // An element may have had another role on the slide before.
  for (const element of slide.querySelectorAll('[data-off-page]')) element.removeAttribute('data-off-page')

  const pages = divide(slide)
  showOnly(slide, pages[Math.min(wanted, pages.length - 1)])
  return pages.length
}

/**
 * Returns the units of each page. A section that does not fit below another starts a page.
 * @param {Element} slide
 */
function divide(slide) {
  /** @type {Element[][]} */
  const pages = [[]]
  for (const unit of slide.querySelectorAll(UNITS)) {
    const page = pages[pages.length - 1]
    const section = [...unit.closest('.form-section')?.querySelectorAll(UNITS) ?? []]
    showOnly(slide, [...page, ...(section[0] === unit ? section : [unit])])

    if (page.length === 0 || slide.scrollHeight <= slide.clientHeight) page.push(unit)
    else if (unit.matches(FOLLOWERS) && page.length > 1) pages.push([...page.splice(-1), unit])
    else pages.push([unit])
  }
  return pages
}

/**
 * @param {Element} slide
 * @param {Element[]} units
 */
function showOnly(slide, units) {
  for (const element of slide.querySelectorAll(`${UNITS}, ${FRAMES}`)) {
    element.toggleAttribute('data-off-page', !units.some((unit) => element.contains(unit)))
  }
}
