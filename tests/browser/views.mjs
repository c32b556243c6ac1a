// Visits every view of the details, and checks each with axe-core.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after } from 'node:test'
import { WINDOW, inspect as inspectPage, launchBrowser, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const inspect = (bench, view) => inspectPage(bench, bench.page, view)

async function inspectDialog(bench, opener, view) {
  await bench.click(opener)
  await bench.page.waitForSelector('dialog[open]')
  await inspect(bench, view)
  await bench.click('Close')
}

test('the views of a comparison are accessible', async (context) => {
  const bench = await openWorkbench(browser)
  const { page } = bench
  context.after(bench.close)
  await bench.tickAttack()
  await bench.type(WINDOW, '7')
  await page.locator('.results [data-line=mean_wait] td:last-child').getByText('yes', { exact: true }).waitFor()
  await page.locator('h1').click()
  await inspect(bench, 'rules')
  for (const [opener, view] of [['Save the rules', 'save'], ['Export', 'export'], ['Add a step', 'steps'], ['Read day by day', 'trace']]) {
    await inspectDialog(bench, opener, view)
  }
  await bench.click('All settings')
  await bench.type(WINDOW, 'soon')
  await page.waitForSelector('.control .error')
  await inspect(bench, 'error')
  await bench.type(WINDOW, '1')
  await bench.results(200)
  for (const [tab, shown] of [['People and money', '[data-path$=pledge]'], ['Assumptions', '[data-path^=adversary]'], ['File', 'textarea']]) {
    await bench.click(tab)
    await page.waitForSelector(shown)
    await inspect(bench, tab.split(' ')[0].toLowerCase())
  }
  await bench.click('Stress test')
  await inspectDialog(bench, 'Show', 'job')
  await bench.click('Folkmoot')
  await page.waitForSelector('.entry')
  await inspect(bench, 'start')
  assert.deepEqual(bench.faults, [])
})

test('a scenario with phases is accessible', async (context) => {
  const bench = await openWorkbench(browser, readFileSync('scenarios/partnership_lifecycle.toml', 'utf8'))
  context.after(bench.close)
  await bench.results(200)
  await inspect(bench, 'phases')
  assert.deepEqual(bench.faults, [])
})
