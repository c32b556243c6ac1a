// The details of the workbench as people use them: node --test tests/browser/workbench.mjs. Its speed is measured by benches/workbench.mjs.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { after } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { JOB_WAIT, PARTNERSHIP, WINDOW, assertShowsForm, launchBrowser, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

/** A task starts with this scenario, and must cause no script error and no request to another origin. */
function task(name, text, steps) {
  test(name, async (context) => {
    const bench = await openWorkbench(browser, text)
    context.after(bench.close)
    await steps(bench, bench.page)
    assert.deepEqual(bench.faults, [])
  })
}

async function draftText({ page, click }) {
  await click('File')
  const text = await page.locator('textarea').inputValue()
  await click('Rules')
  return text
}

async function downloaded({ page }, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.locator('dialog').getByRole('button', { name: button }).click()])
  return readFileSync(await download.path(), 'utf8')
}

task('a week: the page shows the numbers of the command in its footer', PARTNERSHIP, async (bench, page) => {
  await bench.type(WINDOW, '7 days')
  await bench.results(200)
  const honest = await page.locator('footer code').innerText()
  await assertShowsForm(page, JSON.parse(bench.shell(`${honest} --no-verdicts --json`)).form, '.results')

  await bench.tickAttack()
  await page.locator('[data-line=money_stolen]').waitFor()
  await bench.results(200)
  const command = await page.locator('footer code').innerText()

  // The export has all the runs that the workbench makes.
  const { metrics } = JSON.parse(bench.shell(`${command.replace('replicates=200', 'replicates=1000')} --no-verdicts --json`)).pairs[0]
  await bench.click('Export')
  const lost = (await downloaded(bench, 'Trials')).split('\n').filter((line) => line.startsWith('draft,')).map((line) => Number(line.split(',')[2]))
  assert.ok(Math.abs(lost.reduce((sum, value) => sum + value) / 1000 - metrics.money_diverted.b) < 1e-6)
  assert.match(await downloaded(bench, /^Rules/), /^# Decision rules[^]*7 days/)
})

task('a day: the form shows that thieves take more', PARTNERSHIP, async (bench, page) => {
  await bench.tickAttack()
  await bench.type(WINDOW, '1 day')
  await bench.results(200)
  const stolen = async (set) => parseFloat(await page.locator(`[data-line=money_stolen] .set${set}`).innerText())
  assert.ok(await stolen(1) > await stolen(0) + 1)
})

task('drag and undo: no stale results, and a pinned baseline', PARTNERSHIP, async (bench, page) => {
  await bench.results(200)
  await page.evaluate((path) => {
    globalThis.seen = []
    const look = () => {
      const head = document.querySelector('.frame:not(.stale) .changes')?.textContent
      const stop = document.querySelector(`[data-path="${path}"] [type=range]`)?.getAttribute('aria-valuetext')
      if (head && stop) globalThis.seen.push([stop, head, Number(document.querySelector('.frame').dataset.revision)])
    }
    new MutationObserver(look).observe(document.body, { subtree: true, attributes: true })
  }, WINDOW)
  const { x, y, width } = await bench.control(WINDOW).locator('[type=range]').boundingBox()
  await page.mouse.move(x + 10, y + 10)
  await page.mouse.down()
  for (let stop = 1; stop <= 6; stop++) await Promise.all([page.mouse.move(x + 10 + ((width - 20) * stop) / 6, y + 10), sleep(140)])
  await page.mouse.up()
  await bench.results(200)
  const seen = await page.evaluate(() => globalThis.seen)
  assert.equal(seen.at(-1)[0], '14 days')
  assert.ok(seen.every(([stop, head], at) => (stop === '3 days' ? head.includes('the same') : head.includes(stop)) && seen[at][2] >= (seen[at - 1]?.[2] ?? 0)))
  while (await page.getByRole('button', { name: 'Undo' }).count()) await bench.click('Undo').then(() => bench.results(200))
  assert.equal(await page.locator('.results .set1').count(), 0)
  assert.equal(await draftText(bench), PARTNERSHIP)
  await bench.type(WINDOW, '7')
  await page.locator('.results .changes', { hasText: '7 days' }).waitFor()
  await bench.click('pin as baseline')
  await bench.type(WINDOW, '14')
  await page.locator('.frame:not(.stale) .changes', { hasText: '14 days' }).waitFor()
  assert.match(await page.locator('.results .grid').first().innerText(), /7\sdays[^]*14\sdays/)
})

task('save: one changed line, and a question if the file has changed', PARTNERSHIP, async (bench, page) => {
  await bench.type(WINDOW, '7')
  await bench.click('Save the rules')
  assert.match(await page.locator('dialog ins').innerText(), /window {5}= "7 days" +# SuperBenefit's/)
  assert.match(await page.locator('dialog').innerText(), /the question in line \d+ still mentions 72 hours/)
  await bench.click('Save the file')
  await page.getByText('Saved.').waitFor()
  const saved = PARTNERSHIP.replace('"72 hours"', '"7 days"')
  assert.equal(readFileSync(bench.file, 'utf8'), saved)
  const theirs = saved.replace('Funders can object', 'Their title')
  writeFileSync(bench.file, theirs)
  await page.locator('header').getByText('Their title').waitFor()
  await bench.type(WINDOW, '10')
  await bench.click('Save the rules')
  await page.locator('dialog ins').waitFor()
  writeFileSync(bench.file, `${theirs}# a late change\n`)
  await bench.click('Save the file')
  await page.locator('dialog').getByText('The file has changed on disk').waitFor()
  assert.equal(readFileSync(bench.file, 'utf8'), `${theirs}# a late change\n`)
  await bench.click('Overwrite the file')
  await page.getByText('Saved.').waitFor()
  assert.equal(readFileSync(bench.file, 'utf8'), theirs.replace('"7 days"   ', '"10 days"   '))
})

task('tabs: seven show the same draft, and each can save', PARTNERSHIP, async (bench, page) => {
  const tabs = [page]
  while (tabs.length < 7) tabs.push(await bench.openTab())
  const saveIn = async (tab, days) => {
    await bench.type(WINDOW, days)
    for (const other of tabs) await other.locator('header').getByText('unsaved').waitFor()
    await tab.getByRole('button', { name: 'Save the rules', exact: true }).click()
    await tab.getByRole('button', { name: 'Save the file' }).click()
    for (const other of tabs) await other.locator('header').getByText('unsaved').waitFor({ state: 'detached' })
    assert.match(readFileSync(bench.file, 'utf8'), new RegExp(`window +=  ?"${days}"`))
  }
  await saveIn(tabs[6], '7 days')
  // The newest tab held the stream of events.
  await tabs.pop().close()
  await saveIn(tabs[0], '9 days')
  await tabs[2].evaluate(() => dispatchEvent(new Event('focus')))
  await saveIn(tabs[3], '8 days')
  bench.server.kill()
  for (const tab of tabs) await tab.getByText('The workbench has been stopped').waitFor()
  bench.faults.splice(0, Infinity, ...bench.faults.filter((fault) => !fault.includes('net::ERR_')))
})

/** Checks that the unsaved amendment of seven days is still there, and that the page hears when the server has saved it. */
async function assertKeepsAmendment(bench, page) {
  assert.match(await draftText(bench), /window +=  ?"7 days"/)
  assert.equal(readFileSync(bench.file, 'utf8'), PARTNERSHIP)

  await bench.click('Save the rules')
  await bench.click('Save the file')
  await page.locator('header').getByText('unsaved').waitFor({ state: 'detached' })
  assert.match(readFileSync(bench.file, 'utf8'), /window +=  ?"7 days"/)
  bench.faults.splice(0, Infinity, ...bench.faults.filter((fault) => !fault.includes('net::ERR_')))
}

task('connection: an unsaved amendment is still there after it was cut', PARTNERSHIP, async (bench, page) => {
  await bench.type(WINDOW, '7 days')
  await page.locator('header').getByText('unsaved').waitFor()

  // The first attempt fails too, as it can while a computer wakes.
  await page.route('**/api/events', (route) => route.abort(), { times: 1 })
  await Promise.all([page.waitForResponse('**/api/events'), page.evaluate(() => window.stop())])

  await assertKeepsAmendment(bench, page)
})

task('connection: a page that has given up can try again', PARTNERSHIP, async (bench, page) => {
  await bench.type(WINDOW, '7 days')
  await page.locator('header').getByText('unsaved').waitFor()

  await page.route('**/api/events', (route) => route.abort())
  await page.evaluate(() => window.stop())
  await page.getByText('Not connected').waitFor()
  await page.unroute('**/api/events')
  await bench.click('Try again')

  await assertKeepsAmendment(bench, page)
})

task('waiting: the page says that an answer is late, and gives up', PARTNERSHIP, async (bench, page) => {
  await bench.type(WINDOW, '7 days')
  await page.locator('header').getByText('unsaved').waitFor()
  // The test, not the clock, ends the time limit of the unanswered request.
  await page.evaluate(() => {
    const [limit, timeout] = [new AbortController(), AbortSignal.timeout]
    AbortSignal.timeout = () => ((AbortSignal.timeout = timeout), limit.signal)
    globalThis.expire = () => limit.abort(new DOMException('', 'TimeoutError'))
  })
  await page.route('**/api/save', () => {}, { times: 1 })
  await bench.click('Save the rules')
  await page.getByText('Waiting for the workbench').waitFor()
  await page.evaluate(() => globalThis.expire())
  await page.getByText('did not answer in time').waitFor()
  await bench.click('Save the rules')
  await bench.click('Save the file')
  await page.getByText('Saved.').waitFor()
})

task('mistakes: each is shown at its place and can be undone', PARTNERSHIP, async (bench, page) => {
  const seats = WINDOW.replace('window', 'objections.seats')
  for (const [path, value, kind, message] of [[WINDOW, '1', 'warning', /too few/], [seats, '9', 'warning', /never block/], [WINDOW, 'soon', 'error', /soon/]]) {
    await bench.type(path, value)
    assert.match(await bench.control(path).locator(`.${kind}`).innerText(), message)
    assert.equal(await page.getByRole('button', { name: 'Save' }).isDisabled(), kind === 'error')
    await bench.click('Undo')
    await bench.results()
  }
  for (const operation of ['Remove this step', 'Move up']) {
    await page.getByRole('button', { name: '3. Review' }).click()
    await bench.click(operation)
    await page.getByRole('button', { name: '3. Review' }).waitFor({ state: 'detached' })
    await bench.results()
    await bench.click('Undo')
    await page.getByRole('button', { name: '3. Review' }).waitFor()
    assert.equal(await draftText(bench), PARTNERSHIP)
  }
  await bench.click('People and money')
  await page.getByRole('button', { name: 'Funders' }).click()
  await bench.type('bodies.stakeholders.meets.every', '')
  await bench.control('bodies.stakeholders.meets.every').locator('.error').waitFor()
  await bench.click('File')
  await page.locator('textarea').fill(PARTNERSHIP.replace('seed         = 7', 'seed = = 7'))
  await page.locator('.problems').getByText(`Error in line ${PARTNERSHIP.split('seed  ')[0].split('\n').length}`).waitFor()
})

task('every example opens, and every kind of step can be added', PARTNERSHIP, async (bench, page) => {
  await bench.click('Add a step')
  const steps = await page.locator('.option b').allInnerTexts()
  await bench.click('Close')
  for (const step of steps) {
    await bench.click('Add a step')
    await page.locator('.option', { has: page.getByText(step, { exact: true }) }).click()
    // A dispute needs a bond, which nobody in this scenario can pay.
    const result = step === 'Dispute' ? page.getByText('to stake') : page.locator('.card.open', { hasText: '5. ' })
    await result.waitFor()
    await bench.click(step === 'Dispute' ? 'Dismiss' : 'Undo')
    await result.waitFor({ state: 'detached' })
  }
  const examples = page.locator('details .entry button')
  await bench.click('Folkmoot')
  await examples.first().waitFor({ state: 'attached' })
  const count = await examples.count()
  assert.ok(steps.length > 8 && count > 100)
  for (let at = 0; at < count; at++) {
    await examples.nth(at).dispatchEvent('click')
    await page.locator('.route .card.open').waitFor()
    assert.equal(await page.locator('.problem.error').count(), 0, await page.title())
    await page.locator('button.logo').dispatchEvent('click')
  }
})

task('story: one request is told on the days of `trace`', PARTNERSHIP, async (bench, page) => {
  await bench.tickAttack()
  await bench.type(WINDOW, '7')
  await bench.results(200)
  assert.match(await page.locator('.story').innerText(), /would be stolen[^]*Baseline: Paid after[^]*Draft: Rejected after/)
  for (const [label, value] of [['Request', 'adversary-2'], ['Run', '1']]) {
    await page.locator('.story').getByLabel(label).fill(value)
    await page.keyboard.press('Enter')
  }
  await page.waitForSelector('.story[data-subject="1 adversary-2"]')
  await bench.press('Read day by day')
  await page.locator('dialog').getByText('Request adversary-2 in run 1').waitFor()
  const trace = (edit) => bench.shell(`folkmoot trace partnership.toml --replicate 1 --proposal adversary-2 ${edit}`)
  const days = (text) => text.match(/^Day \d+/gm)
  assert.deepEqual((await page.locator('dialog pre').allTextContents()).map(days), [trace(''), trace(`--set '${WINDOW}="7 days"'`)].map(days))
})

task('jobs: a stress test survives a reload and is cancelled; the dialog shows the brief, until the rules change', PARTNERSHIP, async (bench, page) => {
  await bench.click('Stress test')
  await page.waitForFunction(() => document.querySelector('.job progress')?.value > 0)
  await bench.type(WINDOW, '7')
  await bench.results(200)
  await page.reload()
  assert.equal(bench.jobs().length, 1)
  await bench.click('Cancel')
  await page.waitForSelector('.job[data-state=cancelled]')
  assert.deepEqual(bench.jobs(), [])
  await bench.click('People and money')
  await page.getByRole('button', { name: 'Title and time' }).click()
  await bench.type('horizon', '180')
  await bench.results()
  await bench.click('Make the brief')
  await page.waitForSelector('.job[data-state=done]', JOB_WAIT)
  await bench.click('Show')
  const html = await downloaded(bench, 'Download HTML')
  assert.ok(html.includes(await page.locator('dialog .brief h1').innerText()) && html.includes('7 days'))
  await page.locator('dialog .brief table').first().waitFor()
  assert.match((await page.locator('dialog').innerText()), /Download PDF/)
  assert.match(bench.shell('grep -a -m 1 /Count output/workbench/partnership/brief/brief.pdf'), /Count 1\b/)

  await bench.click('Close')
  await bench.type('horizon', '90')
  await page.locator('.job', { hasText: 'outdated' }).waitFor()
})

task('jobs: a stress test shows its attacks first, and keeps them when cancelled', PARTNERSHIP.replace('"2 years"', '"9 years"'), async (bench, page) => {
  await bench.click('Stress test')
  await bench.click('Show')
  await page.getByRole('button', { name: 'Watch it' }).first().waitFor(JOB_WAIT)
  await bench.click('Cancel the job')
  await page.waitForSelector('.job[data-state=cancelled]')
  assert.match(await page.locator('dialog').innerText(), /Attacks[^]*take about €\d+/)
  assert.match(bench.shell('cat output/workbench/*/stress/lines.csv'), /line-1\.toml/)
  assert.match(bench.shell('cat output/workbench/*/stress/stress.html'), /<h1>Unfinished: /)
})

task('jobs: a bloc that gains by refusing is a card, and no threat', readFileSync('scenarios/parts/scarce_money.toml', 'utf8'), async (bench, page) => {
  await bench.click('Tactics')
  await page.waitForSelector('.job[data-state=done]', JOB_WAIT)
  await bench.click('Show')
  assert.match(await page.locator('dialog').innerText(), /Tactics that pay[^]*can gain \d+[^]*Threats\s+No bloc/)
})

task('jobs: none outlives a killed server', PARTNERSHIP, async (bench, page) => {
  await bench.click('Stress test')
  await page.waitForSelector('.job progress')
  const [job] = bench.jobs()
  await page.goto('about:blank')
  bench.server.kill('SIGKILL')
  await once(bench.server, 'exit')
  const isAlive = () => existsSync(`/proc/${job}`) && bench.shell(`grep -s State /proc/${job}/status || echo Z`).match(/Z/) === null
  for (let wait = 0; wait < 600 && isAlive(); wait++) await sleep(100)
  assert.ok(job && !isAlive())
})

task('record: an export of past votes gives a fitted scenario and its results', null, async (bench, page) => {
  await page.locator('input[type=file]').setInputFiles('src/folkmoot/cli/records/votes.csv')
  await bench.results()
  assert.match(await page.locator('.notice').innerText(), /fitted to 90 decisions.*assumed, not fitted/)
  assert.match(await page.locator('.route').innerText(), /260/)
  assert.match(bench.shell('folkmoot recount our-record --plots none'), /reproduces 90 of 90/)
})
