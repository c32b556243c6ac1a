// The meeting view as a facilitator uses it, and a saved meeting: node --test tests/browser/meeting.mjs
// FOLKMOOT_HAS_ENGINE says that the program was built with the engine as WebAssembly.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { after } from 'node:test'
import { gunzipSync } from 'node:zlib'
import {
  JOB_WAIT, PARTNERSHIP, assertShowsForm, chooseRow, describeValley, inspect, launchBrowser, linesOnScreen, openFile, openWorkbench, test, walkThroughDeck,
} from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const HAS_ENGINE = Boolean(process.env.FOLKMOOT_HAS_ENGINE)
const PHONE = { viewport: { width: 390, height: 844 } }
const NOTICE = 'Foundation gives notice after one year'

function task(name, text, steps) {
  test(name, async (context) => {
    const bench = await openWorkbench(browser, text, { showsDetails: false })
    context.after(bench.close)
    await steps(bench, bench.page, context)
    assert.deepEqual(bench.faults, [])
  })
}

const text = async (page, selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ')
const settled = (page, runs = 200, checked = '[data-checked=true]') => page.waitForSelector(`.findings:not(.stale)[data-runs="${runs}"]${checked}`)
/** Returns the text of the table of voting power, which is folded away. */
const power = (page) => page.locator('.grid-power').textContent()
const figures = async (page) => (await linesOnScreen(page, '.grid-throughput')).map((line) => line.slice(1))

const countSheets = async (page) => (await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g).length

function number(words, pattern) {
  assert.match(words, pattern)
  return Number(words.match(pattern)[1].replaceAll(' ', ''))
}

function assertNear(found, expected, margin) {
  assert.ok(Math.abs(found - expected) <= margin, `${found} is not within ${margin} of ${expected}`)
}

/** The form on a page must be that of `compare`, for this command of the workbench. */
async function assertAsCompare(bench, page, command, runs) {
  await assertShowsForm(page, JSON.parse(bench.shell(`${command} --set replicates=${runs} --no-verdicts --json`)).form)
}

const moveLimit = (page, thousands) => chooseRow(page, 'team_limit', new RegExp(`€${thousands}\\s000`))

async function takeHome({ page, click, folder }) {
  await click('Save the meeting')
  assert.match(await text(page, 'dialog'), /contains all amounts/)
  const [download] = await Promise.all([page.waitForEvent('download', JOB_WAIT), click('Download with slides')])
  await download.saveAs(join(folder, 'home.html'))
  return join(folder, 'home.html')
}

async function finishJob(page) {
  const job = await page.waitForSelector('.job:not([data-state=running])', JOB_WAIT)
  assert.equal(await job.getAttribute('data-state'), 'done')
}

async function addAndRemove({ page, click }, noun, name, check) {
  await click(`Add a ${noun}`)
  await page.getByLabel('Name', { exact: true }).fill(name)
  if (noun === 'funder') await page.getByLabel('Amount').fill('100 000')
  await click('Add')
  await page.locator('.map .part b').getByText(name).waitFor()
  await settled(page, 200, '')
  await check()
  await page.locator('.map .part b').getByText(name).click()
  await click('Remove')
  await page.locator('.map .part b').getByText(name).waitFor({ state: 'detached' })
  await settled(page)
}

task('walk-through: from names and amounts to a page on a phone, by mouse', null, async (bench, page, context) => {
  await page.evaluate(() => addEventListener('click', () => (globalThis.clicks = (globalThis.clicks ?? 0) + 1), true))
  await page.getByLabel('Requests a month', { exact: true }).fill('5')
  await describeValley(bench)
  await settled(page)
  assert.match(await text(page, '.map'), /Foundation €600 000 City €250 000 Trust €50 000 .*Steering committee .*Water Food Housing Youth Research/)
  // Only the assumptions mention a theft, to say that the figures count none.
  assert.deepEqual((await text(page, 'body')).match(/warning|(unless a line names a )?theft|stole|dishonest/gi), ['unless a line names a theft'])
  assert.match(await text(page, '.grid-dispute'), /can each side stop.* The Steering committee \d+ %/i)
  await inspect(bench, page, 'meeting')
  const first = await figures(page)

  await addAndRemove(bench, 'funder', 'Lottery', async () => assert.match(await power(page), /Lottery/))
  assert.deepEqual(await figures(page), first)
  await addAndRemove(bench, 'team', 'Energy', async () => assert.notDeepEqual(await figures(page), first))
  await addAndRemove(bench, 'body', 'Advisers', async () => assert.match(await power(page), /Advisers/))
  await bench.click('Water')
  await inspect(bench, page, 'part')
  await page.getByLabel('Name', { exact: true }).fill('Clean water')
  await bench.click('Close')
  await page.locator('.request[title*="Clean water"]').first().waitFor()
  await settled(page)
  assert.deepEqual(await figures(page), first)

  await moveLimit(page, 4)
  await settled(page)
  const [[, now, proposed, verdict]] = (await linesOnScreen(page)).filter(([id]) => id === 'mean_wait')
  assertNear(parseFloat(now), 6.6, 1)
  assert.ok(parseFloat(proposed) < parseFloat(now))
  assert.equal(verdict, 'yes')
  assert.match(await text(page, '.habits'), /^Check against your minutes. .*equests decided a year/)
  await page.getByLabel('A community seat').click()
  await page.waitForSelector('.seats i:nth-child(6).new')
  await settled(page)
  assert.match(await power(page), /Community/)

  await page.getByLabel(NOTICE).click()
  await settled(page)
  assert.equal(await text(page, 'h1'), `The amendment, if ${NOTICE}`)
  assertNear(number(await text(page, '.run-out'), /^Runs out in month (\d+)/), 21, 2)
  await bench.click('Take all back')
  await page.locator('.comparison th.set1').first().waitFor({ state: 'detached' })
  await settled(page)
  assert.doesNotMatch(await text(page, '.findings'), /\bgain|better|fewer(?! if others miss a meeting)|sooner|up from|down from/i)
  await moveLimit(page, 4)
  await page.getByLabel('A community seat').click()
  await settled(page)
  await assertProposalAsCompare(bench, page)

  await inspect(bench, page, 'event')
  const unpaid = page.locator('.s1 button.request.no_money')
  const months = await unpaid.evaluateAll((all) => all.map(({ title }) => Number(title.match(/^Month (\d+)/)[1])))
  assert.ok(months.length >= 3 && months.every((month) => month > 15), `${months}`)
  await unpaid.last().click()
  assert.match(await text(page, 'dialog .lane.s1'), /over budget/)
  assert.match(await page.locator('dialog .told').last().textContent(), /^Day \d+\. [A-Z]/)
  assert.doesNotMatch(await text(page, 'dialog'), /\bcore\b|seed|replicate/)
  await bench.click('Close')

  // The printout has what was ticked and nothing else, and the whole form.
  await page.emulateMedia({ media: 'print' })
  const ticked = new RegExp(`^Amendment: A team .* Amendment: A community seat .* Event: ${NOTICE}\\. Printed on \\d+ \\w+ \\d{4}\\.$`)
  assert.match(await text(page, '.printed'), ticked)
  assert.doesNotMatch(await text(page, 'main'), /pays half|stays away|Click a part/)
  if (process.env.FOLKMOOT_PICTURES) await page.screenshot({ path: `${process.env.FOLKMOOT_PICTURES}/printout.png`, fullPage: true })
  assert.ok(await countSheets(page) <= 3)
  await page.emulateMedia({ media: null })

  const home = await takeHome(bench)
  await page.getByLabel(NOTICE).click()
  await page.locator('.under-event').waitFor({ state: 'detached' })
  await settled(page)
  const [title, command] = [await text(page, 'h1'), await page.locator('.findings').getAttribute('data-command')]
  await moveLimit(page, 6)
  await page.locator('.passage ins').getByText('6 000').waitFor()
  const atSixThousand = await page.locator('.findings').getAttribute('data-command')
  await page.getByLabel('Meet twice as often').click()
  await page.locator('.map').getByText('every 7 days').waitFor()
  const unprepared = await page.locator('.findings').getAttribute('data-command')
  for (let n = 0; n < 2; n++) await bench.click('Undo')
  await page.locator('.passage ins').getByText('4 000').waitFor()
  const original = readFileSync(join(bench.folder, 'our-rules.toml'))
  await bench.click('Save the rules')
  await bench.click('Save the file')
  await page.getByText('Saved.').waitFor()
  const saved = readFileSync(join(bench.folder, 'our-rules.toml'), 'utf8')
  assert.ok(/cost_at_most = 4_000/.test(saved) && saved.includes('[people.community_seat]') && !saved.includes('what_if'))
  assert.match(bench.shell('folkmoot check our-rules.toml'), /is valid/)
  assert.ok((await page.evaluate(() => globalThis.clicks)) <= 60)
  await page.goto('about:blank')
  bench.server.kill()
  await once(bench.server, 'exit')
  bench.write('our-rules.toml', original)

  assert.ok(statSync(home).size < 6_000_000)
  const phone = await openFile(browser, home, bench.faults, PHONE)
  context.after(() => phone.context().close())
  await settled(phone)
  assert.equal(await phone.getByLabel(NOTICE).isChecked(), false)
  assert.match(await text(phone, '.findings > :first-child'), /^Side by side .*Now .* The amendment /)
  assert.match(await text(phone, '.source:not(:empty)'), HAS_ENGINE ? /runs in this browser/ : /holds prepared settings/)
  await inspect(bench, phone, 'home')
  const slides = await walkThroughDeck(bench, phone, 'slide')
  assert.deepEqual(slides.map((slide) => slide.title), ['Who decides what', 'Today', 'One rule', 'The amendment', NOTICE, 'Side by side'])
  if (HAS_ENGINE) {
    await phone.getByLabel(NOTICE).click()
    await phone.locator('.under-event').waitFor()
    await phone.getByLabel(NOTICE).click()
    await phone.locator('.under-event').waitFor({ state: 'detached' })
    await settled(phone, 200, '')
  }
  assert.equal((await text(phone, 'h1')).replace(/\d+ of/, ''), title.replace(/\d+ of/, ''))
  await assertAsCompare(bench, phone, command, 200)
  await moveLimit(phone, 6)
  await phone.locator('.passage ins').getByText('6 000').waitFor()
  await settled(phone, 200, '')
  await assertAsCompare(bench, phone, atSixThousand, 200)
  assert.equal(await phone.getByLabel('Meet twice as often').isEnabled(), HAS_ENGINE)
  if (HAS_ENGINE) {
    await phone.getByLabel('Meet twice as often').click()
    await phone.locator('.map').getByText('every 7 days').waitFor()
    await settled(phone, 200)
    await assertAsCompare(bench, phone, unprepared, 200)
  }
  const preview = await openFile(browser, home, bench.faults, { ...PHONE, javaScriptEnabled: false })
  context.after(() => preview.context().close())
  assert.match(await text(preview, 'main'), /These controls need scripts.*Side by side.*Now.*The amendment/)
  assert.ok(await preview.getByLabel('A community seat').isDisabled() && await preview.getByLabel('A community seat').isChecked())
  if (process.env.FOLKMOOT_PICTURES) await preview.screenshot({ path: `${process.env.FOLKMOOT_PICTURES}/no-scripts.png`, fullPage: true })
})

const SHORT = PARTNERSHIP.replace('"2 years"', '"120 days"')

task('form: it keeps its place while results arrive, and compare and the slides have its figures', SHORT, async (bench, page) => {
  await settled(page)
  await inspect(bench, page, 'today')
  await page.evaluate(() => {
    // Only the runs tell whether requests are put off, so that line and its causes come with them.
    const top = (section) => {
      const own = section.getBoundingClientRect().top
      const late = [...document.querySelectorAll('.comparison :is([data-line=put_off], .grid-note)')]
      const room = (it) => it.getBoundingClientRect().height + parseFloat(getComputedStyle(it).marginTop)
      const added = late.filter((it) => it.getBoundingClientRect().top < own).reduce((sum, it) => sum + room(it), 0)
      return Math.round(own - added - document.querySelector('.comparison').getBoundingClientRect().top)
    }
    globalThis.layouts = new Set()
    new MutationObserver(() => {
      const blocks = [...document.querySelectorAll('.comparison .grid, .comparison + *')]
      if (document.querySelector('.comparison th.set1')) globalThis.layouts.add(blocks.map(top).join())
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
  })
  await page.getByLabel('Funders must approve').click()
  await settled(page)
  const layouts = await page.evaluate(() => [...globalThis.layouts])
  assert.equal(layouts.length, 1, layouts.join(' | '))
  await assertProposalAsCompare(bench, page)

  await bench.click('Keep this amendment')
  await answer(page, { Name: 'Approval', Summary: 'Funders <b>vote</b> on large requests.' })
  await bench.click('Keep')
  await page.locator('.lede', { hasText: 'Funders <b>vote</b>' }).waitFor()
  await settled(page)
  await inspect(bench, page, 'form')

  // Of the sides, a slide has only the funders, who are the second.
  const shown = await linesOnScreen(page)
  const lines = [shown.find(([id]) => id === 'mean_wait'), shown.filter(([id]) => id === 'stop_share')[1]]
  const slides = await walkThroughDeck(bench, page, 'form')
  const [screen] = slides.find(({ title }) => title === 'Approval').screens.slice(-1)
  for (const [id, now, proposed] of lines) assert.ok(screen.includes(now) && screen.includes(proposed), `${id}: ${now}, ${proposed} in ${screen}`)

  await bench.click('Present')
  await inspect(bench, page, 'last-slide', [[390, 844]])
  assert.ok(await countSheets(page) >= slides.length)
})

const MARKUP = '</script><b>'

task('start: by keyboard alone, with markup for a name, and the answers can be revised', null, async (bench, page, context) => {
  /** Presses Tab until this element has the focus, and then these keys. */
  const press = async (locator, ...keys) => {
    await locator.waitFor()
    for (let n = 0; !(await locator.evaluate((it) => it === document.activeElement)); n++) {
      assert.ok(n < 300, `Tab does not reach ${locator}`)
      await page.keyboard.press('Tab')
    }
    for (const key of keys) await (/^[A-Z][a-zA-Z]+$/.test(key) ? page.keyboard.press(key) : page.keyboard.type(key))
  }
  const button = (name) => page.getByRole('button', { name, exact: true })
  await press(page.getByLabel('Name of funder 1'), MARKUP, 'Tab', 'a lot', 'Enter')
  assert.match(await text(page, '.notice'), /Amount of funder 1: expected a number .* found ‘a lot’/)
  await press(page.getByLabel('Years'), '0.5')
  await press(page.getByLabel('Amount of funder 1'), '1.2 million', 'Enter')
  await press(page.locator('.funders .part').first(), 'Enter')
  assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), MARKUP)
  await page.keyboard.press('Escape')
  await press(button('Add a team'), 'Enter')
  await press(page.getByLabel('Name', { exact: true }), 'clean energy', 'Enter')
  await page.locator('dialog').waitFor({ state: 'detached' })
  await press(page.getByLabel('Rule to vary'), 'how much may a team')
  await press(page.locator('.fresh[data-lever=team_limit] input:checked'), 'ArrowDown')
  await press(page.getByRole('checkbox', { name: 'pays half' }), 'Space')
  await page.locator('h1', { hasText: `if ${MARKUP} pays half` }).waitFor()
  await press(page.locator('button.request[tabindex="0"]').first(), 'ArrowLeft', 'Enter')
  await page.locator('dialog .lane').first().waitFor()
  await page.keyboard.press('Escape')
  await press(button('Revise the answers'), 'Enter')
  assert.equal(await page.getByLabel('Amount of funder 1').inputValue(), '1 200 000')
  await press(page.getByLabel('Amount of funder 2'), '300k', 'Enter')
  await page.locator('.map').getByText('€300 000').waitFor()
  assert.match(await text(page, '.map'), /^Our partnership .*<\/script><b> €1 200 000 .* above €4 000 .*Clean energy/)
  assert.equal(bench.shell('find * -type f'), 'our-rules.toml\noutput/workbench/our-rules.meeting.json\n')
  await press(button('Present'), 'Enter')
  await page.waitForSelector('.present .slide:focus')
  await page.keyboard.press('Escape')
  await page.waitForSelector('#present:focus')

  bench.shell('folkmoot brief our-rules.toml --interactive --quick --replicates 2 --out home')
  for (const javaScriptEnabled of [true, false]) {
    const home = await openFile(browser, join(bench.folder, 'home/brief.html'), bench.faults, { javaScriptEnabled })
    context.after(() => home.context().close())
    await home.locator(javaScriptEnabled ? '.flows' : '.comparison').waitFor()
    assert.equal(await home.locator('.part b').first().innerText(), MARKUP)
  }
})

task('amendments: three are kept beside the present rules, and settings travel as a line', null, async (bench, page) => {
  await describeValley(bench)
  for (const [label, name] of [['Votes follow money', 'By money'], ['Funders only object', 'Object'], ['A facilitator leads', 'Led']]) {
    await page.getByLabel(label).click()
    await bench.click('Keep this amendment')
    await page.getByLabel('Name', { exact: true }).fill(name)
    await bench.click('Keep')
    await page.locator('.named').getByText(name).first().waitFor()
  }
  // The second amendment rules out the first.
  assert.ok(!(await page.getByLabel('Votes follow money').isChecked()))
  await bench.click('By money')
  await page.locator('.kept [aria-pressed=true]', { hasText: 'By money' }).waitFor()
  assert.ok(await page.getByLabel('Votes follow money').isChecked() && !(await page.getByLabel('Funders only object').isChecked()))
  await settled(page)
  await inspect(bench, page, 'named')
  await bench.click('Paste settings')
  const paste = (line) => page.getByLabel('Line of settings').fill(line).then(() => page.keyboard.press('Enter'))
  await paste('{"meet_twice":[],"no_such":[]}')
  await page.getByText('offer no what-if ‘no_such’').waitFor()
  assert.ok(!(await page.getByLabel('Meet twice as often').isChecked()))
  await paste('{“team_limit”:[“3000”],"twice_the_requests":[]}')
  await page.locator('h1', { hasText: 'if there are twice the requests' }).waitFor()
  assert.match(await text(page, '.lever'), /€2 000 now .*€3 000 proposed .*€4 000/)
  await bench.click('Details')
  await bench.click('Make the brief')
  await finishJob(page)
  const brief = bench.shell('cat output/workbench/our-rules/brief/brief.html')
  assert.match(brief, /€3\s000/)
  assert.doesNotMatch(brief, /By money/)
})

/** Fills in fields by their labels, and clicks choices. */
async function answer(page, fields, choices = []) {
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label, { exact: true }).fill(value).then(() => page.keyboard.press('Tab'))
  for (const choice of choices) await page.getByLabel(choice, { exact: true }).click()
}

async function assertProposalAsCompare(bench, page) {
  await page.locator('.comparison th.set1').first().waitFor()
  await settled(page, 200, '')
  await assertAsCompare(bench, page, await page.locator('.findings').getAttribute('data-command'), 200)
}

task('shapes: a fund of five donors with an advisory board, by mouse', null, async (bench, page) => {
  for (const noun of ['funder', 'funder', 'team', 'team']) await bench.click(`Add a ${noun}`)
  const donors = [['Northland', '12m'], ['Westmark', '8m'], ['Eastport', '5m'], ['Regional Union', '3m'], ['Harbour Foundation', '2m']]
  for (const [at, [name, amount]] of donors.entries()) await answer(page, { [`Name of funder ${at + 1}`]: name, [`Amount of funder ${at + 1}`]: amount })
  await answer(page, {
    'Currency': '$', 'Years': '3', 'Name of the committee': 'Secretariat', 'Name of team 4': 'Health', 'Name of team 5': 'Water', 'Requests a month': '3',
    'Typical cost of a request': '250k', 'Most that a team spends alone': '0', 'Cost above which a request is large': '500k',
  }, ['in yearly parts', 'No'])
  await bench.click('Show what happens')
  await bench.click('Add a body')
  await answer(page, { Name: 'Advisory Board' })
  await bench.click('Add')
  await page.locator('.map .part b').getByText('Advisory Board').click()
  await page.getByRole('group', { name: 'Who sits here' }).getByLabel('Northland').click()
  await inspect(bench, page, 'body')
  await bench.click('Change what it decides, and how')
  await page.getByLabel(/above \$500\s000: Advisory Board/).selectOption('advises')
  await bench.click('Advisory Board: decide earlier')
  await page.waitForSelector('.tables[aria-busy=false]')
  await inspect(bench, page, 'tables-of-a-fund')
  await bench.click('Show what happens')
  await page.getByLabel('Funders must approve').click()
  await assertProposalAsCompare(bench, page)
  assert.match(await text(page, '.map'), /majority.* Now: .*two objections can stop.* Advisory Board .*advi[sc]e.* Secretariat/)
})

task('shapes: a co-operative of sixty households, by mouse', null, async (bench, page) => {
  for (const row of [3, 2]) await bench.click(`Remove funder ${row}`)
  await answer(page, {
    'Number of funders in row 1': '60', 'Name of funder 1': 'Households', 'Amount of funder 1': '9 000', 'Currency': '£', 'Years': '3',
    'Name of the committee': 'Management committee', 'Members of the committee': '7', 'Days between meetings': '30', 'Requests a month': '4',
    'Typical cost of a request': '2 500', 'Most that a team spends alone': '500', 'Cost above which a request is large': '5 000',
  }, ['in monthly parts', 'A majority decides', 'They vote at meetings', 'No'])
  await bench.click('Show what happens')
  await page.locator('.map .part b').getByText('Funders’ meeting').click()
  await answer(page, { Name: 'General meeting' })
  for (const [key, value] of [['every', '3 months'], ['attendance', '30%'], ['quorum', '25%']]) {
    await page.locator(`[id="bodies.funders.meets.${key}"]`).fill(value).then(() => page.keyboard.press('Tab'))
  }
  await bench.click('Close')
  await chooseRow(page, 'quorum', /^10\s%/)
  await assertProposalAsCompare(bench, page)
  assert.match(await power(page), /Households.*can block/)
  await inspect(bench, page, 'cooperative')
})

task('jobs: the present rules get a brief', readFileSync('scenarios/funder_control.toml', 'utf8'), async (bench, page) => {
  await bench.click('Details')
  await bench.click('Make the brief')
  await finishJob(page)
  assert.match(bench.shell('cat output/workbench/partnership/brief/brief.html'), /Who decides\?[^]*can each side stop[^]*The lead funder/)
})

task('jobs: a stress test runs to its end, with an attack to watch and a change to try', PARTNERSHIP.replace('"2 years"', '"90 days"'), async (bench, page) => {
  await bench.click('Stress test')
  await finishJob(page)
  assert.doesNotMatch(await text(page, 'dialog'), /First result|folkmoot trace/)
  await inspect(bench, page, 'stress')
  await page.getByRole('button', { name: 'Watch it' }).first().click()
  await page.locator('h1', { hasText: 'if insiders attack as in the stress test' }).waitFor()
  await page.locator('button.request.dishonest').first().waitFor()
  await bench.click('Show')
  await page.getByRole('button', { name: 'Try it' }).first().click()
  await page.locator('.comparison th.set1').first().waitFor()
  await settled(page, 200, '')
  assert.match(await text(page, '.what-ifs'), /The amendment changes the rules as follows\. Requests /)
})

task('jobs: the stress test of an amendment does not call it the present rules', PARTNERSHIP.replace('"2 years"', '"60 days"'), async (bench, page) => {
  await page.getByLabel('Meet twice as often').click()
  await bench.click('Stress test')
  await finishJob(page)

  const findings = await text(page, 'dialog .body')
  assert.match(findings, /as written/i)
  assert.doesNotMatch(findings, /\b[Tt]oday\b|\bNow\b/)
})

task('records: a figure is matched whatever was typed before', readFileSync('scenarios/parts/housing_cooperative.toml', 'utf8'), async (bench, page) => {
  const field = page.locator('.habits label', { hasText: 'decided a year' }).first().locator('input')
  for (const typed of ['6', '72']) {
    await field.fill(typed)
    await field.press('Enter')
    await page.locator('.notice', { hasText: new RegExp(`^Matched.* ${typed}\\b`) }).waitFor()
    await settled(page, 200, '')
  }

  assertNear(number(await text(page, '.notice'), /now (\d+)/), 72, 7)
  assert.match(await text(page, '.habits'), /The simulation agrees/)
})

task('a window that is too short is explained, and a button lengthens it', PARTNERSHIP.replace('"72 hours"', '"1 day"'), async (bench, page) => {
  assert.match(await text(page, '.notes .problem:has(button:not(.link))'), /After 1 day too few members of ‘\w+’ have read a request/)
  await page.getByRole('button', { name: /^Allow \d+ days/ }).click()
  await page.locator('.comparison th.set1').first().waitFor()
  await page.locator('.notes .problem').waitFor({ state: 'detached' })
})

task('autosave: a kept amendment comes back by Undo, and after its scenario was opened again', PARTNERSHIP, async (bench, page) => {
  const name = 'A <week>'
  const kept = page.locator('.kept', { hasText: name })
  const reopen = async () => {
    await bench.click('Folkmoot')
    await page.locator('.entry', { has: page.getByText('partnership.toml', { exact: true }) }).getByRole('button').click()
  }
  await bench.call('edit', { op: 'what_if', id: 'time_to_object', values: ['7 days'] })
  await bench.call('edit', { op: 'keep_proposal', name })
  await bench.press('Take all back')
  await page.locator('header').getByText('meeting autosaved').waitFor()
  await bench.click('Save the rules')
  await page.getByText('Kept amendments and events are no part of the rules').waitFor()

  await bench.press(`Remove the amendment ${name}`)
  await kept.waitFor({ state: 'detached' })
  await bench.click('Undo')
  await kept.waitFor()

  await reopen()
  await page.locator('.offer', { hasText: name }).waitFor()
  assert.equal(await kept.count(), 0)
  await inspect(bench, page, 'offer')
  await bench.press('Continue it')
  await kept.waitFor()

  await reopen()
  await bench.click('Not now')
  await page.locator('.offer').waitFor({ state: 'detached' })
  await bench.click('Folkmoot')
  await page.getByText(`Continue partnership.toml, with \u2018${name}\u2019`).scrollIntoViewIfNeeded()
  await inspect(bench, page, 'autosaves')
  page.once('dialog', (question) => question.accept())
  await bench.click('Forget it: partnership.meeting.json')
  await page.getByText('Continue a meeting').waitFor({ state: 'detached' })
})

task('autosave: the page warns of a meeting that cannot be written, and asks before leaving it', PARTNERSHIP, async (bench, page) => {
  bench.write('output', 'a file in the place of the folder')
  await bench.call('edit', { op: 'what_if', id: 'twice_the_requests', values: [] })
  await page.getByText('This meeting is only in memory').waitFor()

  await bench.click('Folkmoot')
  const asked = page.waitForEvent('dialog').then((question) => question.dismiss())
  await Promise.all([asked, bench.click('From your bylaws')])
  await bench.click('Back to partnership.toml')
  assert.ok(await page.getByLabel('Twice the requests').isChecked())
})

task('autosave: a kept amendment is still there after the server was stopped and started again', PARTNERSHIP, async (bench, page) => {
  await bench.call('edit', { op: 'what_if', id: 'time_to_object', values: ['7 days'] })
  await bench.call('edit', { op: 'keep_proposal', name: 'A week to object' })
  await bench.press('Take all back')
  await page.locator('header').getByText('meeting autosaved').waitFor()

  await bench.restart()
  await bench.press('Continue it')
  await page.locator('.kept', { hasText: 'A week to object' }).waitFor()
  assert.equal(readFileSync(bench.file, 'utf8'), PARTNERSHIP)
})

task('deck: two amendments and an event take seven slides, and none more than two screens', PARTNERSHIP, async (bench, page, context) => {
  for (const [name, id, values] of [['A week to object', 'time_to_object', ['7 days']], ['Funders approve', 'funders_approve', []]]) {
    await bench.call('edit', { op: 'what_if', id, values })
    await bench.call('edit', { op: 'keep_proposal', name })
    await bench.press('Take all back')
    await page.locator('.comparison th.set1').first().waitFor({ state: 'detached' })
  }
  await page.getByLabel(/gives notice after/).click()
  await settled(page, 200, '')

  const slides = await walkThroughDeck(bench, page, 'deck')
  const nScreens = slides.map(({ screens }) => screens.length)
  context.diagnostic(`screens: ${nScreens}`)
  assert.equal(slides.length, 7)
  assert.ok(Math.max(...nScreens) <= 2)
})

const WITH_DONORS = PARTNERSHIP + `
[people.quillfeather_trust]
archetype = "hands_off_funder"
count = 1
pledge = 900_000

[people.donors]
archetype = "hands_off_funder"
members = [{ name = "Donor Alder", pledge = 100 }, { name = "Donor Birch", pledge = 200 }]
`

task('a saved meeting has neither the first name of a funder nor the names in a table', WITH_DONORS, async (bench, page) => {
  await page.locator('.map .part b').getByText('Quillfeather trust').click()
  await page.getByLabel('Name', { exact: true }).fill('Funder A')
  await page.keyboard.press('Enter')
  await page.locator('.map .part b').getByText('Funder A').waitFor()
  await page.keyboard.press('Escape')

  await bench.click('Save the meeting')
  const [download] = await Promise.all([page.waitForEvent('download'), bench.click('Download')])
  const [, packed] = readFileSync(await download.path(), 'utf8').match(/id="data">([^<]*)/)
  const data = gunzipSync(Buffer.from(packed, 'base64')).toString()
  assert.match(data, /Funder A/)
  assert.doesNotMatch(data, /quillfeather|alder|birch/i)
  assert.match(bench.shell('cat output/workbench/*.meeting.json'), /Donor Alder/)
})
