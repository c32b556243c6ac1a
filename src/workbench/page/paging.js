// Continues a long slide on further pages. The type never shrinks, and no line is left out.

/** What stays together on a page. */
const UNITS = '.picture > p, .picture > table > tbody > tr, .money-left, .lever tbody > tr, .lever > p'

/** The most lines of text on a page, with its title. A room does not read more. */
const MAX_LINES = 12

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

    const fits = slide.scrollHeight <= slide.clientHeight && countLines(slide) <= MAX_LINES
    if (page.length === 0 || (fits && !unit.matches('.starts-page'))) page.push(unit)
    else pages.push([unit])
  }
  return pages
}

/**
 * Counts the lines of text that are shown, without the slide's frame and the labels of a chart. Texts side by side are one line.
 * @param {Element} slide
 */
export function countLines(slide) {
  /** @type {DOMRect[]} */
  const boxes = []
  const walker = document.createTreeWalker(slide, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (!node.textContent?.trim() || node.parentElement?.closest('.topic, .keys, .chart, .flows, select')) continue
    const range = new Range()
    range.selectNodeContents(node)
    boxes.push(...range.getClientRects())
  }

  let nLines = 0
  let bottom = -Infinity
  for (const box of boxes.sort((one, other) => one.top - other.top)) {
    if (box.top + box.height / 2 < bottom) continue
    nLines += 1
    bottom = box.bottom
  }
  return nLines
}

/**
 * @param {Element} slide
 * @param {Element[]} units
 */
function showOnly(slide, units) {
  for (const element of slide.querySelectorAll(UNITS)) element.toggleAttribute('data-off-page', !units.includes(element))
}
