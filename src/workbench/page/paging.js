// Continues a long slide on further pages. The type never shrinks, and no line is left out.

/** What stays together on a page. */
const UNITS = '.picture > p, .picture > table > tbody > tr, .money-left, .changed-rule > p, .lever tbody > tr, .difference'

/** What is divided between pages only if it is too long for one. Its headings and notes are on each of them. */
const BLOCKS = '.changed-rule, .answers, .lever, .difference'

/** The most lines of text on a page, with its title. A room does not read more. */
const MAX_LINES = 12

/** On a narrower slide, as on a phone, the same words take more lines, so only its height limits them. In pixels. */
const PROJECTOR_WIDTH = 1280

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
 * Returns whether all that is shown fits the screen, in no more lines than a room reads.
 * @param {Element} slide
 */
export function fitsPage(slide) {
  if (slide.scrollHeight > slide.clientHeight) return false
  return slide.clientWidth < PROJECTOR_WIDTH || countLines(slide) <= MAX_LINES
}

/**
 * Returns the units of each page.
 * @param {Element} slide
 */
function divide(slide) {
  const fits = (/** @type {Element[]} */ units) => {
    showOnly(slide, units)
    return fitsPage(slide)
  }

  /** @type {Element[][]} */
  const pages = [[]]
  for (const [block, units] of unitsByBlock(slide)) {
    const earlier = pages[pages.length - 1]
    const needsOwnPage = block.matches('.starts-page') || (!fits([...earlier, ...units]) && fits(units))
    if (earlier.length > 0 && needsOwnPage) pages.push([])

    for (const unit of units) {
      const page = pages[pages.length - 1]
      if (page.length === 0 || fits([...page, unit])) page.push(unit)
      else pages.push([unit])
    }
  }
  return pages
}

/**
 * Returns the units of each block, in order. A unit outside the blocks is one of its own.
 * @param {Element} slide
 */
function unitsByBlock(slide) {
  /** @type {Map<Element, Element[]>} */
  const blocks = new Map()
  for (const unit of slide.querySelectorAll(UNITS)) {
    const block = unit.closest(BLOCKS) ?? unit
    blocks.set(block, [...blocks.get(block) ?? [], unit])
  }
  return blocks
}

/**
 * Counts the lines of text that are shown, without the slide's frame and the labels of a chart. Texts side by side are one line.
 * @param {Element} slide
 */
function countLines(slide) {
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
