// The picture of where requests go, and saving a meeting: node --test tests/browser/requests.mjs
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { FUND, PARTNERSHIP, assertFitsTheScreen, goToSlide, inspect, launchBrowser, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

function task(name, text, steps) {
  test(name, async (context) => {
    const bench = await openWorkbench(browser, text, { showsDetails: false })
    context.after(bench.close)
    await bench.page.waitForSelector('main')
    await steps(bench, bench.page)
    assert.deepEqual(bench.faults, [])
  })
}

const text = async (page, selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ')

/** Returns the picture of the last look, after requests that the page itself has not sent. */
async function settledPicture(page) {
  await page.reload()
  await page.waitForSelector('.findings:not(.stale)[data-runs="200"] .flows')
  await page.waitForTimeout(500)
  return page.evaluate(async () => (await import('/store.js')).state.requests)
}

task('both rule sets play on one clock, which stops when a funder leaves', readFileSync('scenarios/funder_control.toml', 'utf8'), async (bench, page) => {
  await bench.call('edit', { op: 'text', text: PARTNERSHIP })
  await bench.call('edit', { op: 'what_if', id: 'funder_leaves', values: ['lead_funder', '182'] })
  const { sides, moments } = await settledPicture(page)
  const slider = page.getByLabel('Day of the run')
  const count = (selector) => page.locator(selector).evaluateAll((all) => all.reduce((n, { dataset }) => n + Number(dataset.count), 0))

  let longestQueue = 0
  for (let day = 5; day < 730; day += 45) {
    await slider.fill(String(day))
    for (const [at, { marks }] of sides.entries()) {
      assert.equal(await count(`.s${at} [data-count]`), marks.filter(({ steps, decided }) => (steps[0]?.[1] ?? decided) <= day).length, `day ${day}`)
    }
    longestQueue = Math.max(longestQueue, await count('.s0 [data-body=Funders] .box'))
    if (process.env.FOLKMOOT_PICTURES) await page.locator('.request-picture').screenshot({ path: `${process.env.FOLKMOOT_PICTURES}/day-${day}.png` })
  }
  assert.ok(longestQueue >= 4, `${longestQueue}`)

  const exit = moments.find(({ sentence }) => sentence.endsWith('lead funder has left'))
  await slider.fill(String(exit.day - 3))
  await bench.click('Play')
  await page.locator('h2', { hasText: exit.sentence }).waitFor()
  await bench.click('Pause')
  assert.equal(Number(await slider.inputValue()), exit.day)
  assert.match(await text(page, '.s0 .total'), /€[\d ]+ left The lead funder has left with €\d/)
  await inspect(bench, page, 'playing')

  await page.emulateMedia({ reducedMotion: 'reduce' })
  await settledPicture(page)
  assert.equal(await page.locator('.clock').count(), 0)
})

const BODIES = ['Technical committees', 'Outreach work groups', 'Finanzierungsgremium', 'Governing board of 9', 'Investment committee', 'Honorary treasurer A']
const SIX_BODIES = [
  'currency\t$\nin the bank\t900000\nname\tpeople\tdecides\tquorum',
  ...BODIES.map((name) => `${name}\t3\tevery 2 weeks\t2`),
  `decision\tasked by\ta year\ttypically\t${BODIES.join('\t')}`,
  `Project funding\t${BODIES[0]}\tabout 12\t12000${'\tmajority'.repeat(6)}`,
].join('\n')

task('six bodies with long names fit a slide, a phone and a sheet', null, async (bench, page) => {
  await bench.call('open', { tables: SIX_BODIES })
  await bench.call('edit', { op: 'what_if', id: 'meet_twice', values: [] })
  await settledPicture(page)

  for (const [media, width] of [['screen', 390], ['print', 720], ['screen', 1280]]) {
    await page.emulateMedia({ media })
    await page.setViewportSize({ width, height: 720 })
    const cut = await page.locator('.flows :is(.box, .pile, .total)').evaluateAll((all) => all.filter((it) => it.scrollWidth > it.clientWidth + 1).length)
    assert.equal(cut, 0, `${media}, ${width}`)
  }
  await inspect(bench, page, 'six-bodies')

  await bench.click('Present')
  await goToSlide(page, 'The amendment')
  await page.keyboard.press('y')
  await page.waitForSelector('.slide .flows')
  await assertFitsTheScreen(page)
  await inspect(bench, page, 'six-bodies-slide', [[1280, 720], [390, 844]])
})

task('a meeting is saved while its slides are still being prepared, and those can be cancelled', null, async (bench, page) => {
  await bench.call('open', { tables: FUND })
  await bench.call('edit', { op: 'settings', settings: { funders_only_object: [], half_stay_away: [] } })
  await page.reload()
  await bench.click('Save the meeting')
  await bench.click('Download with slides')
  await page.getByLabel('Preparing the slides').waitFor()

  const [download] = await Promise.all([page.waitForEvent('download'), bench.click('Download')])
  await download.saveAs(join(bench.folder, 'saved.html'))
  await bench.click('Cancel the slides')
  await page.getByText('It was interrupted.').waitFor()

  const before = await bench.call('meeting', {})
  await bench.call('open', { file: 'saved.html' })
  assert.deepEqual(await bench.call('meeting', {}), before)
})
