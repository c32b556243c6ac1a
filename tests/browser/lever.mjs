// The lever table in the meeting view, on its slide and in a saved meeting: node --test tests/browser/lever.mjs
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { PARTNERSHIP, assertFitsTheScreen, goToSlide, inspect, launchBrowser, openFile, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const DAILY = { label: 'one small request a day' }
const AS_IN_FILE = { label: 'one small request in 4 to 14 days' }

function task(name, text, steps) {
  test(name, async (context) => {
    const bench = await openWorkbench(browser, text, { showsDetails: false })
    context.after(bench.close)
    await steps(bench, bench.page, context)
    assert.deepEqual(bench.faults, [])
  })
}

const figures = (page) => page.waitForSelector('.lever.fresh:not([data-runs="0"])')
const settled = (page) => page.waitForSelector('.findings:not(.stale)[data-runs="200"]')

/** Chooses a reading rate, and returns the percentage that the funders can then stop within a day. */
async function stoppedIf(page, option) {
  if (option) await page.getByLabel('Each of the funders reads').selectOption(option)
  await figures(page)
  return parseInt(await page.locator('.lever tbody td').nth(1).innerText())
}

/** Counts the words that can be seen without scrolling. A number is no word. */
function wordsOnScreen(page) {
  return page.evaluate(() => {
    const isSeen = ({ x, y, width, height }, element) =>
      width > 0 && document.elementsFromPoint(x + width / 2, y + height / 2).includes(element)
    const words = (text) => [...text.matchAll(/[^ \n]*\p{L}[^ \n]*/gu)]

    const menus = [...document.querySelectorAll('select:not(.question *)')].filter((it) => isSeen(it.getBoundingClientRect(), it))
    let count = menus.flatMap((menu) => words(menu.selectedOptions[0].text)).length

    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      for (const word of words(node.data)) {
        const range = new Range()
        range.setStart(node, word.index)
        range.setEnd(node, word.index + word[0].length)
        if (isSeen(range.getBoundingClientRect(), node.parentElement)) count++
      }
    }
    return count
  })
}

/** Returns the user and system time of a process, which Linux counts in hundredths of a second. */
function cpuSeconds({ pid }) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ')
  return (Number(fields[11]) + Number(fields[12])) / 100
}

task('view: the whole table is on the first screen, and stays put while results arrive', PARTNERSHIP, async (bench, page) => {
  const places = () => page.$$eval('.lever tr, .lever .assumed, .lede', (all) => all.map((it) => it.getBoundingClientRect().bottom))
  await page.waitForSelector('.lever')
  await page.evaluate(() => document.fonts.ready)
  const first = await places()
  assert.ok(first.at(-2) < 900)

  await settled(page)
  assert.deepEqual(await places(), first)

  await page.locator('.lever tbody tr').nth(2).locator('td').last().click()
  await page.getByRole('radio', { name: '7 days proposed', checked: true }).waitFor()
  await settled(page)
  assert.deepEqual(await places(), first)
  await inspect(bench, page, 'lever')
})

task('slide: one choice shows what funders stop if they read daily', PARTNERSHIP, async (bench, page, context) => {
  await bench.click('Present')
  await page.setViewportSize({ width: 1280, height: 720 })
  await goToSlide(page, 'One rule')
  const assumed = await stoppedIf(page)
  assert.ok(Math.abs(assumed - 17) <= 5, `${assumed}`)

  const start = cpuSeconds(bench.server)
  assert.ok(await stoppedIf(page, DAILY) > 50)
  const seconds = cpuSeconds(bench.server) - start
  assert.equal(await stoppedIf(page, AS_IN_FILE), assumed)

  await page.getByRole('radio', { name: '7 days' }).click()
  // Until the amendment arrives, the key belongs to the slide of the present rules.
  await page.getByRole('radio', { name: '7 days proposed' }).waitFor()
  await page.getByText('Y where requests go').waitFor()
  await inspect(bench, page, 'one-rule', [[1280, 720], [390, 844]])
  await assertFitsTheScreen(page)

  const keys = (await page.locator('.keys').innerText()).match(/\S*\w\S*/g)
  const nWords = await wordsOnScreen(page) - keys.length
  await page.keyboard.press('y')
  await page.waitForSelector('.slide .rule-set.s1')

  context.diagnostic(`${nWords} words above the keys; the choice took ${seconds.toFixed(1)} CPU seconds`)
  assert.ok(nWords <= 80)
})

task('file: a saved meeting has every row and every assumption', PARTNERSHIP.replace('"2 years"', '"1 year"'), async (bench, page, context) => {
  await page.goto('about:blank')
  bench.server.kill()
  bench.shell('folkmoot brief partnership.toml --interactive --quick --replicates 4 --out home')
  const home = await openFile(browser, join(bench.folder, 'home/brief.html'), bench.faults)
  context.after(() => home.context().close())

  const assumed = await stoppedIf(home)
  await home.getByRole('radio', { name: '14 days' }).click()
  await home.locator('.comparison th.set1').first().waitFor()
  assert.ok(await stoppedIf(home, DAILY) > assumed + 15)
  assert.ok(await home.getByRole('radio', { name: '14 days proposed' }).isChecked())
  assert.equal(await home.locator('.lever :disabled').count(), 0)
})

task('start: the page shows a table without controls', null, async (bench, page) => {
  const below = page.getByText('Or start from an example')
  const place = await below.boundingBox()
  await page.waitForSelector('.sample .lever .bar')
  await inspect(bench, page, 'start')

  assert.deepEqual((await below.boundingBox()).y, place.y)
  assert.equal(await page.locator('.sample :is(input, select)').count(), 0)
})
