// Continues a long slide on further pages. The type never shrinks, and no line is left out.

/** What stays together on a page. */
const UNITS = '.picture > p, .picture > table > tbody > tr, .money-left, .bars'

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
 * Returns the units of each page.
 * @param {Element} slide
 */
function divide(slide) {
  /** @type {Element[][]} */
  const pages = [[]]
  for (const unit of slide.querySelectorAll(UNITS)) {
    const page = pages[pages.length - 1]
    showOnly(slide, [...page, unit])

    if (page.length === 0 || slide.scrollHeight <= slide.clientHeight) page.push(unit)
    else pages.push([unit])
  }
  return pages
}

/**
 * @param {Element} slide
 * @param {Element[]} units
 */
function showOnly(slide, units) {
  for (const element of slide.querySelectorAll(UNITS)) element.toggleAttribute('data-off-page', !units.includes(element))
}
