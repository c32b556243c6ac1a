// Every slide of three organisations can be shown on a projector: node --test tests/browser/slides.mjs
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after } from 'node:test'
import { JOB_WAIT, PARTNERSHIP, assertFitsTheScreen, launchBrowser, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const PROJECTORS = [{ width: 1280, height: 720 }, { width: 1024, height: 768 }]
const MAX_LINES = 12
const PICTURES = process.env.FOLKMOOT_PICTURES

/** Lists each word or number that is split over two lines, or lies outside the screen. */
function findBrokenWords() {
  const faults = []
  const walker = document.createTreeWalker(document.querySelector('.slide'), NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement.closest('.for-readers, select')) continue
    for (const word of node.data.matchAll(/\d+(\s\d{3})*(\s%)?|\p{L}+/gu)) {
      const range = new Range()
      range.setStart(node, word.index)
      range.setEnd(node, word.index + word[0].length)
      const boxes = [...range.getClientRects()]
      if (new Set(boxes.map((box) => Math.round(box.top))).size > 1) faults.push(`split: ${word[0]}`)
      if (boxes.some((box) => box.left < 0 || box.right > innerWidth || box.bottom > innerHeight + 2)) faults.push(`outside: ${word[0]}`)
    }
  }
  return faults
}

/**
 * Counts the heights at which the slide has a word, without its frame, its menus and the labels of a chart.
 * The page counts boxes that overlap; this compares the middles of words, so that the two share no fault.
 */
function countLines() {
  const middles = []
  const walker = document.createTreeWalker(document.querySelector('.slide'), NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement.closest('.topic, .keys, .chart, select')) continue
    for (const word of node.data.matchAll(/\S+/g)) {
      const range = new Range()
      range.setStart(node, word.index)
      range.setEnd(node, word.index + word[0].length)
      middles.push(...[...range.getClientRects()].map((box) => (box.top + box.bottom) / 2))
    }
  }

  // No type is below 20 px, so the next line is at least that much lower.
  const lines = []
  for (const middle of middles.sort((one, other) => one - other)) {
    if (lines.length === 0 || middle - lines.at(-1) >= 20) lines.push(middle)
  }
  return lines.length
}

/** Steps through every screen of the deck, and returns the number of slides. */
async function present(page, name, size) {
  await page.setViewportSize(size)
  await page.keyboard.press('t')

  for (let nScreens = 1; ; nScreens++) {
    await page.locator('.slide[aria-busy=false]').waitFor(JOB_WAIT)
    await page.evaluate(() => new Promise(requestAnimationFrame))
    if (PICTURES) await page.screenshot({ path: `${PICTURES}/${name}-${size.width}-${nScreens}.png` })
    assert.deepEqual(await page.evaluate(findBrokenWords), [], `screen ${nScreens} at ${size.width}`)
    await assertFitsTheScreen(page)
    if (size === PROJECTORS[0]) {
      const nLines = await page.evaluate(countLines)
      assert.ok(nLines >= 1 && nLines <= MAX_LINES, `screen ${nScreens} has ${nLines} lines`)
      assert.equal(await page.locator('.lever:not(.bars) [data-off-page]').count(), 0, 'the rows of a lever are on one page')
    }

    const [, at, nSlides] = (await page.locator('.topic').innerText()).match(/(\d+) of (\d+)$/)
    if (at === nSlides && await page.getByText('→ next').isVisible()) return Number(nSlides)
    await page.keyboard.press('ArrowRight')
  }
}

/** Waits until the workbench has the verdicts, which make a slide longer. */
async function awaitVerdicts(page) {
  await page.waitForFunction(() => document.querySelector('.slide .bars td > small:not(:empty)'), null, JOB_WAIT)
}

/** Tests a deck. On its last slide, each amendment's row must show its entry of `verdicts` below its wait. */
function deck(name, text, amendments, event, verdicts = []) {
  test(`${name}: no word is split, no text leaves the screen, and no slide has more than twelve lines`, async (context) => {
    const bench = await openWorkbench(browser, text.includes('\t') ? null : text, { showsDetails: false })
    context.after(bench.close)
    const { page } = bench
    if (text.includes('\t')) {
      await page.getByRole('button', { name: 'Show what happens' }).waitFor()
      await bench.call('open', { tables: text })
      await page.reload()
    }

    await page.getByRole('button', { name: 'Present', exact: true }).waitFor()
    for (const [title, edits] of Object.entries(amendments)) {
      for (const edit of [...edits, { op: 'keep_proposal', name: title }, { op: 'try', edits: [] }]) await bench.call('edit', edit)
    }
    await bench.call('edit', { op: 'what_if', ...event })
    await page.locator('.kept').nth(Object.keys(amendments).length - 1).waitFor()
    await bench.press('Present')

    const nSlides = await present(page, name, PROJECTORS[0])
    await awaitVerdicts(page)
    for (const size of PROJECTORS) await present(page, name, size)
    const waits = page.locator('.bars tbody td', { hasText: 'days' })
    for (const [at, verdict] of verdicts.entries()) await waits.nth(at + 1).getByText(verdict, { exact: true }).waitFor()

    const pdf = (await page.pdf({ preferCSSPageSize: true, path: PICTURES && `${PICTURES}/${name}.pdf` })).toString('latin1')
    const sheets = [...pdf.matchAll(/\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/g)]
    assert.ok(sheets.length >= nSlides && sheets.every(([, width, height]) => Number(width) > Number(height)), String(sheets))
    assert.deepEqual(bench.faults, [])
  })
}

test('bars of waits have a size although no other slide has any', async (context) => {
  const bench = await openWorkbench(browser)
  context.after(bench.close)
  const size = await bench.page.evaluate(async () => {
    const bars = { wait: { column: 0, days: 4 }, rows: [{ cells: [{ bar: 0.5 }] }] }
    return (await import('/bars.js')).onCommonScale(bars, [null, undefined, {}]).rows[0].cells[0].bar
  })
  assert.equal(size, 0.5)
})

const whatIf = (id, ...values) => ({ op: 'what_if', id, values })
const cell = (row, column, value) => ({ op: 'tables', is_proposed: true, edit: 'set_cell', row: `decisions.${row}`, column, value })
const TWICE_THE_REQUESTS = { id: 'twice_the_requests', values: [] }

deck('partnership', PARTNERSHIP, {
  'A week to object': [whatIf('time_to_object', '7 days')],
  'Funders must approve': [whatIf('funders_approve')],
}, TWICE_THE_REQUESTS, ['a reliable difference', 'a reliable difference'])

deck('consortium', readFileSync('scenarios/library/settings/hospital_consortium.toml', 'utf8'), {
  'A higher quorum': [{ op: 'lever', id: 'quorum', value: '75%' }],
  'The board decides more': [{ op: 'set', path: 'decisions.operational.route.board.when.cost_above', value: '5000' }],
}, TWICE_THE_REQUESTS)

deck('association', readFileSync('tests/it/workbench/bylaws/sponsors.tsv', 'utf8'), {
  'Sponsors may object': [
    { op: 'tables', is_proposed: true, edit: 'set_row', row: 'people.flagship_sponsors', field: 'decides', value: 'on any day' },
    cell('running_expense', 'Flagship sponsors', 'two can object'),
    cell('grant', 'Flagship sponsors', 'two can object'),
  ],
  'The committee awards grants': [cell('grant', 'Voting members', '')],
}, { id: 'funder_pays_half', values: ['flagship_sponsors'] })
