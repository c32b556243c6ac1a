// The whole workbench in one file, from the disk and from a static host: node --test tests/browser/file.mjs
// The program must have been built with the engine as WebAssembly.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { after } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { deflateSync, gunzipSync } from 'node:zlib'
import {
  JOB_WAIT, PARTNERSHIP, WAIT_MS, assertFitsTheScreen, describeValley, goToSlide, inspect, launchBrowser, launchFirefox, openFile, openWorkbench, test,
} from './harness.mjs'

const browser = await launchBrowser()
const bench = await openWorkbench(browser, null, { showsDetails: false })
bench.shell('folkmoot serve --out folkmoot.html')
const file = join(bench.folder, 'folkmoot.html')
const host = createServer((_request, response) => response.setHeader('content-type', 'text/html').end(readFileSync(file))).listen(0, '127.0.0.1')
await once(host, 'listening')
const site = `http://127.0.0.1:${host.address().port}/tools/folkmoot/`
after(() => Promise.all([bench.close().then(() => browser.close()), host.close()]))

/** The new name shows the old one. A link or a file that had to hide that would have other runs. */
const MARKUP = 'Foundation </script><b>'
const text = async (page, selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ')
const settled = (page) => page.waitForSelector('.findings:not(.stale)[data-runs="200"][data-checked=true]')
const tools = (page) => ({ page, click: (name) => page.getByRole('button', { name, exact: true }).click() })

/** Gives the steps a function that opens a page in a fresh profile. */
function task(name, steps) {
  test(name, async (context) => {
    const faults = []
    await steps(async (address, options) => {
      const page = await openFile(browser, address, faults, options)
      context.after(() => page.context().close())
      return page
    }, { faults })
    assert.deepEqual(faults, [])
  })
}

/** Returns all that the meeting view says. */
async function screen(page) {
  await settled(page)
  await page.waitForSelector('.flows')
  return page.evaluate(() => ['.lede', '.comparison', '.money-left', '.named', '.flows', '.funders .part', '.lever:not(.bars)']
    .map((selector) => document.querySelector(selector)?.textContent ?? ''))
}

async function prepare({ page, click }) {
  await page.getByLabel('Years').fill('1')
  await describeValley({ page, click })
  await click('Foundation €600 000')
  await page.getByLabel('Name', { exact: true }).fill(MARKUP)
  await click('Close')
  for (const [label, name] of [['Votes follow money', 'By money'], ['Meet twice as often', 'Often']]) {
    await page.getByLabel(label).click()
    await click('Keep this amendment')
    await page.getByLabel('Name', { exact: true }).fill(name)
    await click('Keep')
    await page.locator('.named').getByText(name).first().waitFor()
  }
  await page.getByLabel('Half stay away').click()
  await page.locator('h1', { hasText: 'if half stay away' }).waitFor()
}

async function saveAs({ page, click }, name, button = 'Download with slides') {
  await click('Save the meeting')
  const [download] = await Promise.all([page.waitForEvent('download', JOB_WAIT), click(button)])
  await download.saveAs(join(bench.folder, name))
  return join(bench.folder, name)
}

/** What Chromium has shown, by address. */
let shown

task('a meeting is the same under serve, on a host, by link, after a reload and in files', async (open, report) => {
  await prepare(bench)
  const expected = await screen(bench.page)
  const page = await open(site, { permissions: ['clipboard-read', 'clipboard-write'] })
  await page.getByText('Describe your organisation').waitFor()
  await inspect(report, page, 'file-start')
  await prepare(tools(page))
  assert.deepEqual(await screen(page), expected)
  await inspect(report, page, 'file-meeting')
  await tools(page).click('Save the meeting')
  await tools(page).click('Copy link')
  await page.getByText('Copied.').waitFor()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await page.reload()
  assert.deepEqual(await screen(page), expected)
  const saved = await saveAs(tools(page), 'saved.html')
  await tools(page).click('Folkmoot')
  await page.getByText('Back to our-rules.toml').waitFor()
  await page.close()

  const linked = await open(link)
  await linked.locator('.bars.first h2', { hasText: 'Side by side, without any event' }).waitFor(JOB_WAIT)
  assert.deepEqual(await screen(linked), expected)
  await linked.close()
  const second = await open(saved)

  // A saved meeting opens on the amendments side by side, and only its slides have its event.
  const opening = await screen(second)
  assert.doesNotMatch(opening[0], /half stay away/)
  await second.getByText('The slides also show ‘Half stay away’.').waitFor()
  assert.match(await text(second, '.bars.first'), /^Side by side.*By money.*Often/)
  const twice = await saveAs(tools(second), 'twice.html', 'Download')
  await second.close()
  assert.deepEqual(await screen(await open(twice)), opening)
  assert.ok([file, saved].every((it) => statSync(it).size < 6_000_000), `${statSync(saved).size} bytes`)
  shown = new Map([[link, expected], [pathToFileURL(saved).href, opening]])
  await bench.click('Folkmoot')
  await bench.page.locator('.entry', { hasText: 'saved.html' }).getByRole('button').click()
  assert.deepEqual(await screen(bench.page), expected)
})

test('Firefox shows the same for the link and the file, and after an edit and a reload', async (context) => {
  const firefox = await launchFirefox()
  context.after(() => firefox.close())
  const page = await firefox.newPage()
  page.setDefaultTimeout(WAIT_MS)
  for (const [address, expected] of shown) {
    await page.goto(address)
    assert.deepEqual(await screen(page), expected)
  }
  await page.locator('::-p-text(Twice the requests)').click()
  await page.waitForSelector('h1::-p-text(twice the requests)')
  await page.reload()
  await page.waitForSelector('header ::-p-text(Stress test)')
  await page.waitForSelector('h1::-p-text(twice the requests)')
})

/** Returns the meeting in a saved page. */
function setupIn(html) {
  const [, packed] = html.match(/id="data">([^<]*)/)
  return JSON.parse(gunzipSync(Buffer.from(packed, 'base64'))).setup
}

/** Evaluates a function in the page until it returns something. The two drivers disagree on the arguments of `waitForFunction`. */
async function waitFor(page, find, argument) {
  for (const end = Date.now() + WAIT_MS; Date.now() < end; await sleep(200)) {
    const found = await page.evaluate(find, argument)
    if (found) return found
  }
  assert.fail(`The page has no ${argument ?? 'download'}.`)
}

/**
 * Edits a saved meeting, reloads it and saves it again, with the means that both drivers share.
 * Nothing but the edit may have changed.
 */
async function assertOnlyTheEditChanges(page) {
  const saved = join(bench.folder, 'saved.html')
  const clickIfThere = ([selector, label]) => {
    const element = [...document.querySelectorAll(selector)].find((it) => it.textContent.trim() === label && !it.disabled)
    element?.click()
    return Boolean(element)
  }
  const click = (selector, label) => waitFor(page, clickIfThere, [selector, label])
  const waitForTitle = (part) => waitFor(page, (part) => document.querySelector('h1')?.textContent.includes(part), part)

  await page.goto(pathToFileURL(saved).href)
  await settled(page)
  await click('label', 'Twice the requests')
  await waitForTitle('twice the requests')
  await page.reload()
  await waitForTitle('twice the requests')
  await waitFor(page, () => document.querySelector('.what-ifs').textContent.includes('The slides also show ‘Half stay away’'))

  await page.evaluate(() => {
    const create = URL.createObjectURL
    URL.createObjectURL = (blob) => (blob.text().then((text) => text.includes('id="data"') && (window.downloaded = text)), create(blob))
    HTMLAnchorElement.prototype.click = () => {}
  })
  await click('button', 'Save the meeting')
  await click('dialog button', 'Download')
  const again = await waitFor(page, () => window.downloaded)

  const before = setupIn(readFileSync(saved, 'utf8'))
  assert.deepEqual(setupIn(again), { ...before, events: { ...before.events, twice_the_requests: [] } })
}

task('a saved meeting is edited, reloaded and saved again, and only the edit has changed', async (open) => {
  const page = await open(file)
  await assertOnlyTheEditChanges(page)

  // Opened anew, the file offers the edit, and the start page asks before it forgets it.
  await page.evaluate(() => sessionStorage.clear())
  await page.reload()
  await page.getByText('There is an earlier meeting on these rules').waitFor()
  await tools(page).click('Folkmoot')
  const asked = page.waitForEvent('dialog').then((question) => question.dismiss())
  await Promise.all([asked, page.getByText('Forget it').click()])
  await page.getByText(/^Continue River Valley Partnership/).click()
  await page.locator('h1', { hasText: 'twice the requests' }).waitFor()
})

task('a reload keeps a draft that has an error', async (open) => {
  const page = await open(file)
  await tools(page).click('Show what happens')
  await tools(page).click('Details')
  await page.getByRole('tab', { name: 'File' }).or(page.getByRole('button', { name: 'File', exact: true })).click()
  const draft = `${await page.locator('textarea').inputValue()}\nno_such_key = 1\n`
  await page.locator('textarea').fill(draft)
  await page.locator('.problem.error').first().waitFor()

  await page.reload()
  await page.locator('.problem.error').first().waitFor()
  await page.getByRole('tab', { name: 'File' }).or(page.getByRole('button', { name: 'File', exact: true })).click()
  assert.equal(await page.locator('textarea').inputValue(), draft)
})

task('a meeting that was saved without slides opens on its amendments side by side', async (open) => {
  const page = await open(file)
  const { click } = tools(page)
  await page.getByLabel('Years').fill('1')
  await click('Show what happens')
  await page.getByLabel('Meet twice as often').click()
  await click('Save the meeting')
  const [download] = await Promise.all([page.waitForEvent('download'), click('Download')])
  await download.saveAs(join(bench.folder, 'plain.html'))

  const again = await open(join(bench.folder, 'plain.html'), { viewport: { width: 390, height: 844 } })
  assert.ok((await again.locator('.bars.first td > b').first().boundingBox(JOB_WAIT)).y < 844)
})

task('stored figures head only the meeting that they were made from', async (open) => {
  const page = await open(join(bench.folder, 'saved.html'))
  const bars = page.locator('.bars.first')
  await settled(page)
  await bars.waitFor()

  await tools(page).click('Remove the amendment By money')
  await bars.waitFor({ state: 'detached' })
  await tools(page).click('Undo')
  await bars.waitFor()

  await tools(page).click('Remove the amendment By money')
  await bars.waitFor({ state: 'detached' })
  await page.reload()
  await settled(page)
  assert.equal(await bars.count(), 0)
})

test('Firefox too edits, reloads and saves a meeting, and only the edit has changed', async (context) => {
  const firefox = await launchFirefox()
  context.after(() => firefox.close())
  const page = await firefox.newPage()
  page.setDefaultTimeout(WAIT_MS)
  await assertOnlyTheEditChanges(page)
})

task('a link that is cut off, empty or too large gives a message', async (open) => {
  const packed = (content) => deflateSync(JSON.stringify(content)).toString('base64url')
  const whole = packed({ texts: [PARTNERSHIP, PARTNERSHIP], events: {}, named: [] })
  for (const [fragment, message] of [[whole.slice(0, -40), /cut off/], ['', /cut off/], [packed({ texts: ' '.repeat(2e6) }), /more than 1 MB/]]) {
    const page = await open(`${site}#m=${fragment}`)
    assert.match(await text(page, '.notice'), message)
    await page.getByText('Describe your organisation').waitFor()
    await page.close()
  }
})

task('a released page opens, and a job leaves the page free and ends when it is cancelled', async (open) => {
  const page = await open(file)
  await page.locator('[type=file]').setInputFiles('tests/releases/8ca13560/workbench/take-home.html')
  await page.getByText('figures may differ').waitFor()
  await page.locator('.comparison th.set1').first().waitFor()
  const { click } = tools(page)
  await click('Stress test')
  await click('Close')
  await page.getByLabel('Twice the requests').click()
  await page.waitForSelector('.findings:not(.stale)')
  await click('Cancel')
  await page.waitForSelector('.job[data-state=cancelled]', { timeout: 1000 })
})

const sample = (commit, name) => readFileSync(`tests/releases/${commit}/workbench/${name}`, 'utf8').trim()

/** Returns the options of a profile whose storage is as a release left it. */
function profileOf(commit) {
  const stored = JSON.parse(sample(commit, 'local_storage.json'))
  const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }))
  return { storageState: { cookies: [], origins: [{ origin: new URL(site).origin, localStorage }] } }
}

/** Checks that the page shows the meeting that 0.3.0 stored as a link and in a browser. */
async function assertShowsStoredMeeting(page) {
  await page.waitForSelector('h1:has-text(", and ")')
  await page.locator('.named').getByText('Meet more often').first().waitFor()
  assert.match(await text(page, '.lever tr.s1 th'), /4\s000/)
}

task('a link of 0.3.0 opens with its amendments and events', async (open) => {
  await assertShowsStoredMeeting(await open(site + sample('5ecc6b15', 'link.txt')))
})

task('a meeting that 0.3.0 kept in the browser is continued', async (open) => {
  const page = await open(site, profileOf('5ecc6b15'))
  await page.getByText('Continue our-rules').click()
  await assertShowsStoredMeeting(page)
})

task('a link of 0.4.0 opens with its proposal and event', async (open) => {
  const page = await open(site + sample('1a26fae0', 'link.txt'))

  await page.locator('.named').getByText('A higher limit').first().waitFor()
  assert.ok(await page.getByLabel(/members leave/i).isChecked())
  assert.ok(!(await page.getByLabel('Twice the requests').isChecked()))
})

task('a meeting that 0.4.0 kept in the browser is continued', async (open) => {
  const page = await open(site, profileOf('1a26fae0'))
  await page.getByText('Continue matched').click()

  await page.locator('.named').getByText('Two signatures').first().waitFor()
  assert.ok(await page.getByLabel('Twice the requests').isChecked())
})

task('a link of 0.5.0 opens with its amendment', async (open) => {
  const page = await open(site + sample('26078bfb', 'link.txt'))

  await page.locator('.named').getByText('New terms').first().waitFor()
})

task('a link of 0.6.0 opens with its amendment', async (open) => {
  const page = await open(site + sample('53f60fa2', 'link.txt'))

  await page.locator('.named').getByText('Higher limit').first().waitFor()
})

task('a link of 0.7.0 opens with its amendment', async (open) => {
  const page = await open(site + sample('0347f706', 'link.txt'))

  await page.locator('.named').getByText('Three days').first().waitFor()
})

task('a tab does not overwrite what another has made of the same meeting', async (open) => {
  const first = await open(site)
  await tools(first).click('Show what happens')
  await first.getByLabel('Twice the requests').waitFor()

  const second = await first.context().newPage()
  await second.goto(site)
  await second.getByText(/^Continue (?!a meeting)/).click()
  await second.getByLabel('Half stay away').click()
  await second.locator('h1', { hasText: 'if half stay away' }).waitFor()
  await second.close()

  await first.getByLabel('Twice the requests').click()
  await first.locator('h1', { hasText: 'twice the requests' }).waitFor()
  const events = await first.evaluate(() => Object.keys(localStorage).sort().map((key) => Object.keys(JSON.parse(localStorage[key]).setup.events)))
  assert.deepEqual(events, [['half_stay_away'], ['twice_the_requests']])
})

task('after the slides are cancelled, the results still arrive', async (open) => {
  const page = await open(site)
  for (const name of ['Show what happens', 'Save the meeting']) await tools(page).click(name)

  // The slides can be ready before a click from outside arrives, so the page itself cancels at the first one.
  await page.getByRole('dialog').evaluate((dialog) => {
    const observer = new MutationObserver(() => {
      if (!/Slide \d of/.test(dialog.textContent)) return
      observer.disconnect()
      Array.from(dialog.querySelectorAll('button')).find((it) => it.textContent === 'Cancel the slides').click()
    })
    observer.observe(dialog, { subtree: true, childList: true, characterData: true })
  })
  await tools(page).click('Download with slides')
  await page.getByText('It was interrupted.').waitFor()

  await tools(page).click('Close')
  await page.getByLabel('Twice the requests').click()
  await page.locator('h1', { hasText: 'twice the requests' }).waitFor()
})

task('a full storage is announced, and its older copy is not taken for the latest', async (open) => {
  const page = await open(site)
  await tools(page).click('Show what happens')
  await page.getByLabel('Twice the requests').waitFor()
  await page.evaluate(() => {
    for (let [size, n] = [1 << 20, 0]; size > 30; n++) {
      try {
        localStorage.setItem(`other ${n}`, 'x'.repeat(size))
      } catch {
        size >>= 1
      }
    }
    // Room for a longer name, but not for a further amendment.
    const others = Object.keys(localStorage).filter((key) => key.startsWith('other'))
    const smallest = others.sort((a, b) => localStorage[a].length - localStorage[b].length)[0]
    localStorage.setItem(smallest, localStorage[smallest].slice(30))
  })
  await page.getByLabel('Meet twice as often').click()
  await tools(page).click('Keep this amendment')
  await page.getByLabel('Name', { exact: true }).fill('Often')
  await tools(page).click('Keep')

  await page.getByText('storage is full').waitFor()
  await tools(page).click('Folkmoot')
  await page.getByText('our-rules, earlier').waitFor()
})

test('Firefox takes pasted bylaws, and presents their amendment', async (context) => {
  const firefox = await launchFirefox()
  context.after(() => firefox.close())
  const page = await firefox.newPage()
  page.setDefaultTimeout(WAIT_MS)
  const click = (name) => page.locator(`button::-p-text(${name})`).click()
  await page.setViewport({ width: 1280, height: 720 })
  await page.goto(pathToFileURL(file).href)

  await click('From your bylaws')
  await click('Paste from a spreadsheet')
  const tables = readFileSync('tests/it/workbench/bylaws/makerspace.tsv', 'utf8')
  await (await page.waitForSelector('textarea')).evaluate((area, pasted) => (area.value = pasted), tables)
  await click('Use them')
  await page.waitForSelector('[aria-label="Change: Members"]')
  await click('Proposed')
  await page.waitForSelector('.sides [aria-pressed=true] .s1')
  await page.select('[aria-label="Purchase, above £50: Directors"]', 'majority')
  await page.waitForSelector('.now::-p-text(three sign)')

  await click('Show what happens')
  await page.locator('#present').click()
  await goToSlide(page, 'The amendment')
  await page.keyboard.press('y')
  await page.waitForSelector('h1::-p-text(rises from)')
  await assertFitsTheScreen(page)
  await page.keyboard.press('y')
  await page.waitForSelector('h1::-p-text(Month 2)')
})

task('the cards of a stress test and the brief are those of the server', async (open) => {
  const short = PARTNERSHIP.replace('"2 years"', '"60 days"')
  const served = await openWorkbench(browser, short, { showsDetails: false })
  const page = await open(file)
  await page.locator('[type=file]').setInputFiles(served.file)
  const answers = async ({ page, click }) => {
    await page.getByLabel('Funders must approve').click()
    await click('Make the brief')
    assert.equal(await (await page.waitForSelector('.job:not([data-state=running])', JOB_WAIT)).getAttribute('data-state'), 'done')
    const finding = await page.locator('dialog .brief').innerText()
    await click('Close')
    await click('Stress test')
    await page.locator('.finding, .job[data-state=failed]').first().waitFor(JOB_WAIT)
    return [finding, await page.locator('.finding').first().innerText()]
  }
  const expected = await answers(served).finally(served.close)
  assert.deepEqual(await answers(tools(page)), expected)
})
