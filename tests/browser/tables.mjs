// Bylaws in the two tables, as a secretary enters them: node --test tests/browser/tables.mjs
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { assertShowsForm, inspect, launchBrowser, openWorkbench, test, walkThroughDeck } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const bylaws = (name) => readFileSync(`tests/it/workbench/bylaws/${name}.tsv`, 'utf8')
const text = async (page, selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ')

/** Gives the steps the first tables, and the means to edit them. Each edit waits for its answer. */
function task(name, steps) {
  test(name, async (context) => {
    const bench = await openWorkbench(browser, null, { showsDetails: false })
    context.after(bench.close)
    const { page, click } = bench
    const settled = () => page.waitForSelector('.tables[aria-busy=false]')
    const control = (label) => page.getByLabel(label, { exact: true })
    const submit = async (link, label, value, action) => {
      await click(link)
      await page.locator('dialog').getByLabel(label, { exact: true }).fill(value)
      await click(action)
      await page.locator('dialog').waitFor({ state: 'detached' })
      await settled()
    }
    const tools = {
      add: (link, row) => submit(link, 'Name', row, 'Add'),
      split: (row, above) => submit(`split ${row}`, 'Above', above, 'Split'),
      paste: (tables) => submit('Paste from a spreadsheet', 'Both tables', tables, 'Use them'),
      press: (button) => click(button).then(settled),
      async set(values) {
        for (const [label, value] of Object.entries(values)) {
          const isList = await control(label).evaluate((it) => it.matches('select'))
          await (isList ? control(label).selectOption(value) : control(label).fill(value).then(() => page.keyboard.press('Tab')))
          await settled()
          assert.equal(await page.locator('.notice').count(), 0, `${label}: ${await text(page, 'aside')}`)
        }
      },
      async propose() {
        await click('Proposed')
        await page.waitForSelector('.sides [aria-pressed=true] .s1')
      },
      async leave() {
        await click('Show what happens')
        // Until they have closed, the tables have a button for saving too.
        await page.locator('main.tables').waitFor({ state: 'detached' })
      },
      async save() {
        await click('Save the rules')
        await click('Save the file')
        await page.getByText('Saved.').waitFor()
        return readFileSync(join(bench.folder, 'our-rules.toml'), 'utf8')
      },
    }

    await page.locator('.sample .lever').waitFor()
    await click('From your bylaws')
    await settled()
    await steps({ ...bench, ...tools }, page)
    assert.deepEqual(bench.faults, [])
  })
}

/** Saves the present rules, amends them, and checks the figures on screen against `compare` on the two saved files. */
async function assertAmendmentAsCompare(bench, page, amend) {
  await bench.leave()
  bench.write('now.toml', await bench.save())
  await bench.click('As a table')
  await bench.propose()
  await amend()
  await bench.leave()
  await page.locator('.comparison th.set1').first().waitFor()
  await page.waitForSelector('.findings:not(.stale)[data-runs="200"]')
  await bench.save()

  const { form, pairs: [{ findings }] } = JSON.parse(bench.shell('folkmoot compare now.toml our-rules.toml --set replicates=200 --no-verdicts --json'))
  await assertShowsForm(page, form)
  return findings.find(({ id }) => id === 'scope_wait_days')
}

task('a workshop is entered by mouse, with the same text as by one paste', async (bench, page) => {
  await bench.set({
    'Currency': '$', 'Organisation': 'Community workshop', 'In the bank': '12 000', 'Members: Name': 'Full members', 'Full members: People': '80',
    'Full members: Each pays': '50 a month', 'Full members: Decides': 'ballot of 7 days', 'Full members: Quorum': '10%',
    'Board: Decides': 'every 3 months and when called',
  })
  await bench.add('Add a group or a body', 'Zone leads')
  await bench.add('Add a group or a body', 'Other members')
  await bench.set({
    'Zone leads: People': '6', 'Zone leads: May approve': '1500 a month',
    'Other members: People': '10', 'Other members: Each pays': '25 a month', 'Other members: Decides': 'no vote',
  })
  for (let n = 0; n < 2; n++) await bench.press('Zone leads: decide earlier')
  await bench.split('Purchase', '250')
  await bench.set({
    'Purchase, up to $250: Zone leads': 'one signs', 'Purchase, up to $250: Board': '', 'Purchase, above $250: Board': 'two sign',
    'Purchase: Asked by': 'Zone leads', 'Purchase: A year': '90', 'Purchase: Typically': '180',
  })
  for (const [name, values] of Object.entries({
    'Contract': { 'Asked by': 'Board', 'A year': '6', 'Typically': '2500', 'Board': 'two sign' },
    'Budget': { 'Asked by': 'Board', 'A year': '1', 'Board': 'majority' },
    'Policy': { 'Asked by': 'Board', 'A year': 'about 6', 'Board': 'three sign' },
    'Bylaws': { 'Asked by': 'Full members', 'A year': '1', 'Full members': 'two thirds' },
    'Expel a member': { 'Asked by': 'Board', 'Board': 'two thirds' },
    'Remove from Board': { 'Asked by': 'Full members', 'Full members': 'majority' },
  })) {
    await bench.add('Add a decision', name)
    await bench.set(Object.fromEntries(Object.entries(values).map(([column, value]) => [`${name}: ${column}`, value])))
  }
  await bench.press('Remove Change the rules')
  await bench.leave()
  const byMouse = await bench.save()

  await bench.click('Folkmoot')
  await bench.click('From your bylaws')
  await bench.paste(bylaws('workshop'))
  await bench.leave()
  await bench.click('Details')
  await page.getByRole('tab', { name: 'File' }).or(page.getByRole('button', { name: 'File', exact: true })).click()
  assert.equal(await page.locator('textarea').inputValue(), byMouse)
})

task('an amendment is marked in its cell, moves voting power, and is presented', async (bench, page) => {
  await bench.paste(bylaws('workshop'))
  await bench.propose()
  await bench.split('Contract', '3000')
  await bench.set({ 'Contract, above $3 000: Full members': 'majority' })
  await page.getByText('now: none').click()
  const reading = await text(page, '.reading')
  assert.match(reading, /^Contract, above \$3 000\. Two of the Board must sign\. Then the Full members must approve by majority vote/)
  assert.match(reading, /within 7 days; at least 10 %/)
  assert.doesNotMatch(reading, /\.\./)
  await inspect(bench, page, 'tables')

  await bench.leave()
  await page.locator('.comparison th.set1').first().waitFor()
  await page.waitForSelector('.findings:not(.stale)[data-runs="200"]')
  await inspect(bench, page, 'workshop')
  const slides = await walkThroughDeck(bench, page, 'workshop')
  const words = slides.flatMap(({ screens }) => screens).join('\n')
  assert.match(words, /Now Two of the Board must sign\. Proposed Two of the Board must sign\. Then the Full members must approve/)
})

task('residents send large expenses to their meeting, with the figures of compare', async (bench, page) => {
  await bench.paste(bylaws('residents'))
  const wait = await assertAmendmentAsCompare(bench, page, async () => {
    await bench.split('Expense', '2 000')
    await bench.set({ 'Expense, above $2 000: Owners': 'majority' })
  })
  assert.ok(wait.b > wait.a)
})

task('a makerspace lets one director sign more, with the figures of compare', async (bench, page) => {
  await bench.paste(bylaws('makerspace'))
  const wait = await assertAmendmentAsCompare(bench, page, () => bench.set({ 'Purchase, above £50: above': '150' }))
  assert.ok(wait.b < wait.a)

  const passed = page.getByLabel('Requests that passed')
  await page.locator('.habits input.guess').first().waitFor()
  await passed.fill('95')
  await page.keyboard.press('Enter')
  await page.locator('.habits label', { hasText: 'that passed' }).locator('input:not(.guess)').waitFor()
  assert.match(await bench.save(), /passed = "95%"/)
})

task('an association fits the screen without a warning, and takes aims and terms of exit', async (bench, page) => {
  await bench.paste(bylaws('association').replace('may approve', 'may approve\tRemarks'))
  assert.match(await text(page, '.notice'), /^Left out: the column ‘Remarks’\./)
  await bench.set({
    'Contributors: Decides': 'no vote', 'Contributors: Aims': 'other priorities', 'Steering committee: Proxies': 'allowed',
    'Members: Each pays': '70 000 a year for 3 years', 'Refund': 'its unspent money', 'Notice to leave': '6 months',
  })
  await bench.propose()
  await bench.set({ 'Notice to leave': '1 year, payments stay due' })
  await page.getByText('now: 6 months').waitFor()

  assert.doesNotMatch(await text(page, '.tables'), /warning/)
  assert.deepEqual(await page.$$eval('.tables .scroll', (all) => all.map((it) => it.scrollWidth - it.clientWidth)), [0, 0])
  await inspect(bench, page, 'association')

  await bench.leave()
  const saved = await bench.save()
  for (const line of ['ideal = [1]', 'takes = "own_uncommitted"', 'tranches_stay_due = true']) assert.ok(saved.includes(line), saved)
})

task('by keyboard alone, a wrong value is refused and a cell is set; a refused clipboard shows the text', async (bench, page) => {
  const tabTo = async (label) => {
    for (let n = 0; !(await page.getByLabel(label, { exact: true }).evaluate((it) => it === document.activeElement)); n++) {
      assert.ok(n < 100, `Tab does not reach ${label}`)
      await page.keyboard.press('Tab')
    }
  }
  await tabTo('Board: Quorum')
  await page.keyboard.type('lots\n')
  assert.match(await text(page, '.notice'), /^Row ‘Board’, column ‘quorum’: expected a number of people, .* found ‘lots’/)
  assert.equal(await page.getByLabel('Board: Quorum').inputValue(), '3')

  await tabTo('Purchase: Members')
  await page.keyboard.type('maj')
  await page.locator('.reading', { hasText: 'the Members must approve' }).waitFor()

  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }))
  await bench.click('Copy both tables')
  assert.match(await page.getByLabel('Text to copy').inputValue(), /^Purchase\t\tBoard\tabout 24\t€300\tmajority\tmajority$/m)
})

task('the tables are saved without leaving them', async ({ set, save }, page) => {
  await set({ Organisation: 'Hill Farm' })
  await page.locator('header').getByText('unsaved').waitFor()

  assert.match(await save(), /Hill Farm/)
  await page.locator('header').getByText('unsaved').waitFor({ state: 'detached' })
})

task('a treasurer pastes her own requests, chooses their sign and year, and removes them again', async (bench, page) => {
  const cell = page.getByLabel(/: A year$/).first()
  await page.getByRole('button', { name: /Use our own requests$/ }).first().click()
  const rows = ['2024-12-01\t-70\tQuercus', '2026-02-01\t-100\tZelkova', '2026-03-01\t-900\tQuercus', '2026-04-01\t5000\tCity']
  await page.getByLabel('Rows of requests').fill(['Day\tAmount\tPayee', ...rows].join('\n'))
  await bench.click('Use them')
  await page.getByLabel('3 rows with negative sums').check()
  assert.ok(await page.getByLabel('2026: 3 rows').isChecked())
  await bench.press('Use them')
  await page.getByRole('button', { name: /Remove the table$/ }).waitFor()
  assert.equal(await cell.inputValue(), '2, from your table')
  assert.match(await page.getByLabel(/: Typically$/).first().inputValue(), /500$/)
  assert.doesNotMatch(await bench.save(), /Zelkova/)

  await page.getByRole('button', { name: /Remove the table$/ }).click()
  await page.getByRole('button', { name: /Remove the table$/ }).waitFor({ state: 'detached' })
  assert.equal(await cell.inputValue(), 'about 2')
})
