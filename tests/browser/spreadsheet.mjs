// Tables that LibreOffice has saved, pasted into the workbench: node --test tests/browser/spreadsheet.mjs
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { inspect, launchBrowser, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

/** Tabs between cells, double quotes around text, and UTF-8. */
const FILTER = 'Text - txt - csv (StarCalc):9,34,76'

/** Opens the tables of the default partnership. */
async function openTables(context) {
  const bench = await openWorkbench(browser, null, { showsDetails: false })
  context.after(bench.close)
  await bench.page.locator('.sample .lever').waitFor()
  await bench.click('Show what happens')
  await bench.click('As a table')
  await bench.page.waitForSelector('.tables[aria-busy=false]')
  return bench
}

const rules = async (bench) => (await bench.call('setup', {})).texts[0]

test('a row that is renamed and edited in a spreadsheet gives the rules that typing gives', async (context) => {
  const typed = await openTables(context)
  for (const [label, value] of [['Steering committee: Name', 'Board'], ['Board: People', '6']]) {
    await typed.page.getByLabel(label, { exact: true }).fill(value)
    await typed.page.keyboard.press('Tab')
    await typed.page.waitForSelector('.tables[aria-busy=false]')
  }

  const bench = await openTables(context)
  const { page, click } = bench
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await click('Copy both tables')
  const copied = await page.evaluate(() => navigator.clipboard.readText())
  bench.write('tables.csv', copied.replace('\nSteering committee\t4', '\nBoard\t6'))
  bench.shell(`soffice -env:UserInstallation=file://$PWD/profile --headless --infilter='${FILTER}' --convert-to 'csv:${FILTER}' --outdir saved tables.csv`)

  await click('Paste from a spreadsheet')
  await page.getByLabel('Both tables').fill(readFileSync(join(bench.folder, 'saved/tables.csv'), 'utf8'))
  await click('Use them')
  await page.getByLabel('‘Steering committee’ under a new name').check()
  await inspect(bench, page, 'renamed')
  await click('Use them')
  await page.getByText('‘Steering committee’ is now called ‘Board’.').waitFor()

  assert.equal(await rules(bench), await rules(typed))
  assert.deepEqual(bench.faults, [])
})
