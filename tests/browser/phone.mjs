// A saved meeting on small screens: node --test tests/browser/phone.mjs
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { JOB_WAIT, PARTNERSHIP, goToSlide, launchBrowser, openFile, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const AMENDMENTS = [['Responsibilities', 'funders_approve'], ['Accountability first', 'recall'], ['Meet twice as often', 'meet_twice']]

/** Opens the partnership with three kept amendments. */
async function openMeeting(context) {
  const bench = await openWorkbench(browser, PARTNERSHIP.replace(/^horizon.*/m, 'horizon = "1 year"'), { showsDetails: false })
  context.after(bench.close)
  await bench.page.locator('.what-ifs').waitFor()
  for (const [name, id] of AMENDMENTS) {
    for (const edit of [{ op: 'what_if', id, values: [] }, { op: 'keep_proposal', name }, { op: 'try', edits: [] }]) await bench.call('edit', edit)
  }
  return bench
}

/** Returns the words that break over two lines, and the controls and bars that reach beyond the screen. */
function faultsIn(page, selector) {
  return page.$eval(selector, (area) => {
    const faults = []
    const walker = document.createTreeWalker(area, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      for (const { 0: word, index } of node.parentElement.closest('select, .for-readers') ? [] : node.data.matchAll(/\p{L}+/gu)) {
        const range = new Range()
        range.setStart(node, index)
        range.setEnd(node, index + word.length)
        if (new Set([...range.getClientRects()].map((box) => box.top)).size > 1) faults.push(`broken: ${word}`)
      }
    }

    for (const element of area.querySelectorAll('button, select, input, .bar')) {
      const { left, right, bottom, width } = element.getBoundingClientRect()
      const isBelow = element.closest('.keys') && bottom > innerHeight + 1
      if (width > 0 && (left < 0 || right > innerWidth + 1 || isBelow)) faults.push(`off the screen: ${element.outerHTML.slice(0, 80)}`)
    }
    return faults
  })
}

test('a saved meeting has no broken word on a phone, and no control off the screen', async (context) => {
  const bench = await openMeeting(context)
  const file = join(bench.folder, 'saved.html')
  await bench.click('Save the meeting')
  const [download] = await Promise.all([bench.page.waitForEvent('download', JOB_WAIT), bench.click('Download with slides')])
  await download.saveAs(file)

  const page = await openFile(browser, file, bench.faults, { viewport: { width: 390, height: 844 } })
  context.after(() => page.context().close())
  const picture = (name) => process.env.FOLKMOOT_PICTURES && page.screenshot().then((it) => writeFileSync(`${process.env.FOLKMOOT_PICTURES}/${name}.png`, it))
  await page.locator('.choices .chip input:enabled, .choices .kept').first().waitFor()
  await picture('phone')
  assert.ok((await page.locator('.bars td > b').first().boundingBox()).y < 844)
  assert.deepEqual(await faultsIn(page, '.page'), [])

  await page.getByRole('button', { name: 'Present', exact: true }).click()
  for (const title of ['Who decides what', 'Today', 'One rule', ...AMENDMENTS.map(([name]) => name), 'Side by side']) {
    await goToSlide(page, title)
    await picture(`phone ${title}`)
    assert.deepEqual(await faultsIn(page, '.slide'), [], title)
  }
  assert.deepEqual(bench.faults, [])
})

test('the bars stay on a small projector beside the what-ifs', async (context) => {
  const { page, click } = await openMeeting(context)
  await page.setViewportSize({ width: 1024, height: 768 })
  await click('Present')
  await goToSlide(page, 'Side by side')
  await page.keyboard.press('w')
  await page.waitForSelector('.with-choices .slide .bars')

  if (process.env.FOLKMOOT_PICTURES) await page.screenshot({ path: `${process.env.FOLKMOOT_PICTURES}/projector.png` })
  assert.deepEqual(await faultsIn(page, '.slide'), [])
  assert.equal(await page.$eval('.slide', (slide) => slide.scrollWidth - slide.clientWidth), 0)
})
