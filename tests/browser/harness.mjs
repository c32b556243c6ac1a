// Starts a workbench in a temporary folder and opens it in Chromium. FOLKMOOT_PROGRAM names the program.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { test as unlimitedTest } from 'node:test'
import { pathToFileURL } from 'node:url'
import { gunzipSync } from 'node:zlib'

const require = createRequire(resolve('target/tools/node/package.json'))
export const program = resolve(process.env.FOLKMOOT_PROGRAM ?? 'target/release/folkmoot')
const env = { ...process.env, PATH: `${dirname(program)}:${process.env.PATH}` }
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')

/** The limits only end a test that hangs: one wait, and a whole test, which a job may take nearly all of. */
export const WAIT_MS = Number(process.env.FOLKMOOT_WAIT_MS ?? 180_000)
const TEST_MS = Math.max(600_000, WAIT_MS)
export const JOB_WAIT = { timeout: TEST_MS }

/** Node would wait for ever for the server of a test that has failed to close it. A benchmark's server has no limit. */
const KILL_AFTER_LIMIT = process.env.NODE_TEST_CONTEXT ? { timeout: TEST_MS, killSignal: 'SIGKILL' } : {}

export const test = (name, steps) => unlimitedTest(name, { timeout: TEST_MS }, steps)

export const WINDOW = 'decisions.operational.route.review.optimistic.window'
export const FUND = readFileSync('tests/it/workbench/bylaws/fund.tsv', 'utf8')
export const PARTNERSHIP = readFileSync('scenarios/partnership.toml', 'utf8')

export function launchBrowser() {
  const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim()
  return require('playwright-core').chromium.launch({ executablePath })
}

export function launchFirefox() {
  const executablePath = execFileSync('sh', ['-c', 'command -v firefox'], { encoding: 'utf8' }).trim()
  return createRequire(resolve('target/tools/firefox/package.json'))('puppeteer-core').launch({ browser: 'firefox', executablePath })
}

/** Opens `partnership.toml` with this text, or an empty folder if the text is null. Call `close` at the end. */
export async function openWorkbench(browser, text = PARTNERSHIP, { showsDetails = true, serves = program } = {}) {
  const parent = mkdtempSync(join(tmpdir(), 'folkmoot-'))
  const folder = join(parent, 'opened')
  const file = join(folder, 'partnership.toml')
  mkdirSync(folder)
  if (text !== null) writeFileSync(file, text)
  const serve = () => spawn(serves, ['serve', text === null ? folder : file, '--no-open'], { env, stdio: ['ignore', 'pipe', 'pipe'], ...KILL_AFTER_LIMIT })
  let server = serve()
  let [link] = await once(createInterface(server.stdout), 'line')
  const messages = createInterface(server.stderr)[Symbol.asyncIterator]()
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
  if (showsDetails) await context.addInitScript(() => location.port && sessionStorage.setItem('details', sessionStorage.getItem('details') ?? 'yes'))
  const page = await context.newPage()
  const faults = []
  context.setDefaultTimeout(WAIT_MS)
  page.on('pageerror', (error) => faults.push(error.stack))
  page.on('console', (message) => message.type() === 'error' && !message.text().includes('status of 400') && faults.push(message.text()))
  page.on('request', (request) => new URL(request.url()).origin === new URL(link).origin || faults.push(`asks for ${request.url()}`))
  await page.goto(link)
  const control = (path) => page.locator(`[data-path="${path}"]`)
  return {
    page, server, folder, file, link, faults, control,
    /** Runs a shell command in the folder. */
    shell: (command) => execFileSync('sh', ['-c', command], { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' }),
    click: (name) => page.getByRole('button', { name, exact: true }).click(),
    /** For a button that moves while results arrive: a click could end beside it. */
    press: (name) => page.getByRole('button', { name, exact: true }).press('Enter'),
    /** Waits for results of the current draft, from so many runs or from any number. */
    results: (runs) => page.waitForSelector(`.frame:not(.stale)${runs ? `[data-runs="${runs}"]` : ''}`),
    async type(path, value) {
      await control(path).locator('input[type=text]').fill(value)
      await page.keyboard.press('Enter')
    },
    /** Opens the link that the terminal offers for a further tab. */
    async openTab() {
      let next
      while (!next) next = (await messages.next()).value.match(/further tab: (\S+)/)?.[1]
      const tab = await context.newPage()
      tab.on('pageerror', (error) => faults.push(error.stack))
      await tab.goto(next)
      return tab
    },
    /** Ticks the attack that the file assumes, in the meeting view, and returns to the details. */
    async tickAttack() {
      for (const step of [page.getByText('Meeting view'), page.getByLabel('The attack that the file assumes'), page.getByText('Details')]) await step.click()
    },
    /** Kills the server, starts another in the same folder, and opens that. */
    async restart() {
      await page.goto('about:blank')
      server.kill('SIGKILL')
      await once(server, 'exit')
      server = serve()
      link = (await once(createInterface(server.stdout), 'line'))[0]
      await page.goto(link)
    },
    /** Sends a request as the page would. */
    call: (path, body) => page.evaluate(async (request) => (await import('/api.js')).call(...request), [path, body]),
    write: (name, content) => writeFileSync(join(folder, name), content),
    /** Returns the process ids of the jobs. */
    jobs: () => execFileSync('sh', ['-c', `grep -ls "^PPid:.${server.pid}$" /proc/[0-9]*/status || true`], { encoding: 'utf8' }).match(/\d+/g) ?? [],
    async close() {
      await context.close()
      if (server.exitCode === null && server.signalCode === null && server.kill()) await once(server, 'exit')
      rmSync(parent, { recursive: true, force: true })
    },
  }
}

/** Opens a page from the disk, offline, or from its address, and adds its errors and its requests to `faults`. */
export async function openFile(browser, file, faults, options) {
  const url = file.startsWith('http') ? file : pathToFileURL(file).href
  const context = await browser.newContext({ offline: url !== file, ...options })
  const page = await context.newPage()
  context.setDefaultTimeout(WAIT_MS)
  page.on('pageerror', (error) => faults.push(error.stack))
  page.on('console', (message) => message.type() === 'error' && faults.push(message.text()))
  page.on('request', (request) => request.isNavigationRequest() || /^(data|blob):/.test(request.url()) || faults.push(`asks for ${request.url()}`))
  await page.goto(url)
  return page
}

/**
 * Checks a view with axe-core, and that it does not scroll sideways: light and dark, at each size.
 * If FOLKMOOT_PICTURES names a folder, a screenshot of each is left there.
 */
export async function inspect({ faults }, page, view, sizes = [[1440, 900], [390, 844]]) {
  const [before, folder] = [page.viewportSize(), process.env.FOLKMOOT_PICTURES]
  await page.evaluate(axe)
  for (const [width, height, colorScheme] of sizes.flatMap((size) => [[...size, 'dark'], [...size, 'light']])) {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ colorScheme })
    if (folder) await page.screenshot({ path: `${folder}/${view}-${width}-${colorScheme}.png`, fullPage: true })
    const { violations } = await page.evaluate(() => globalThis.axe.run())
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map((node) => node.html.slice(0, 150)).join(' ')}`)
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) found.push('scrolls sideways')
    faults.push(...found.map((fault) => `${view}, ${width}, ${colorScheme}: ${fault}`))
  }

  // The page learns of its new size with the next frame.
  await page.setViewportSize(before)
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
}

/** Describes a partnership of three funders and five teams on the start page. */
export async function describeValley({ page, click }) {
  const fill = (label, value) => page.getByLabel(label, { exact: true }).fill(value)
  for (const [at, [name, amount]] of [['Foundation', '600.000'], ['City', '250k'], ['Trust', '50 000']].entries()) {
    await fill(`Name of funder ${at + 1}`, name)
    await fill(`Amount of funder ${at + 1}`, amount)
  }
  for (const [at, name] of ['Water', 'Food', 'Housing', 'Youth', 'Research'].entries()) {
    if (at > 2) await click('Add a team')
    await fill(`Name of team ${at + 1}`, name)
  }
  await fill('Name of the partnership', 'River Valley Partnership')
  await fill('Members of the committee', '5')
  await fill('Days between meetings', '14')
  await fill('Typical cost of a request', '5 000')
  await page.getByLabel('They vote at meetings').click()
  await click('Show what happens')
}

/** Chooses a lever from the menu, and then the row whose label matches. */
export async function chooseRow(page, id, label) {
  if (await page.locator('.findings .lever:not(.bars)').getAttribute('data-lever') !== id) await page.getByLabel('Rule to vary').selectOption(id)
  await page.locator(`.lever.fresh[data-lever=${id}]`).getByRole('radio', { name: label }).click()
}

/** Starts the module that FOLKMOOT_WEB_ENGINE names. */
export function loadEngine() {
  const module = new WebAssembly.Module(gunzipSync(readFileSync(process.env.FOLKMOOT_WEB_ENGINE)))
  const { memory, buffer, call } = new WebAssembly.Instance(module, { page: { publish() {} } }).exports
  const view = (length) => ((start) => Buffer.from(memory.buffer, start, length))(buffer(length) >>> 0)
  const ask = (request) => {
    const bytes = Buffer.from(JSON.stringify(request))
    view(bytes.length).set(bytes)
    const { answer, error } = JSON.parse(view(call()).toString())
    return error ? { error } : answer
  }
  return { module, ask }
}

/** Nothing scrolls, no type is below 20 px, and no two texts overlap. */
export async function assertFitsTheScreen(page) {
  const faults = await page.evaluate(() => {
    const scrolling = [document.documentElement, ...document.querySelectorAll('.choices, .slide')]
      .filter((it) => it.scrollHeight > it.clientHeight || it.scrollWidth > it.clientWidth)
    const [walker, texts] = [document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), []]
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const range = new Range()
      range.selectNode(node)
      if (node.data.trim() && !node.parentElement.matches('.for-readers, .for-readers *')) texts.push(...[...range.getClientRects()].map((box) => [node, box]))
    }
    // A line's box is taller than its letters.
    const overlap = (one, other) => one.left + 1 < other.right && other.left + 1 < one.right && one.top + 10 < other.bottom && other.top + 10 < one.bottom
    return [
      ...scrolling.map((it) => `${it.className} scrolls by ${it.scrollWidth - it.clientWidth}, ${it.scrollHeight - it.clientHeight}`),
      ...texts.filter(([node]) => parseFloat(getComputedStyle(node.parentElement).fontSize) < 20).map(([node]) => `small: ${node.data}`),
      ...texts.flatMap(([node, box], at) => texts.slice(0, at).filter(([other, its]) => other !== node && overlap(box, its)).map(() => `hit: ${node.data}`)),
    ]
  })
  assert.deepEqual(faults, [], await page.evaluate(() => document.querySelector('h1').innerText))
}

/** Returns the text of the slide on screen, without its keys and the choices of its menus. */
function wordsOnSlide(page) {
  return page.$eval('.slide', (slide) => {
    let text = [...slide.querySelectorAll(':scope > :not(.keys)')].map((it) => it.innerText).join(' ')
    for (const menu of slide.querySelectorAll('select')) text = text.replace(menu.innerText, '')
    return text.replace(/\s+/g, ' ')
  })
}

/** Steps through a presentation with the arrow key, and returns the title, the question, the sentence and the screens of each slide. */
export async function walkThroughDeck(report, page, view) {
  const words = async (selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ')
  const [before, slides] = [page.viewportSize(), []]
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await page.setViewportSize({ width: 1280, height: 720 })

  for (let [at, n] = [1, 1]; at <= n; at++) {
    await page.locator('.slide[aria-busy=false] .topic', { hasText: `${at} of ` }).waitFor(JOB_WAIT)
    n = Number((await words('.topic')).match(/\d+$/)[0])
    const isHidden = await page.getByText('→ reveal').isVisible()
    const question = isHidden ? await words('h1') : null
    if (isHidden) {
      assert.equal(await page.locator('.slide :is(.bars, .chart, .flows)').count(), 0)
      await assertFitsTheScreen(page)
      if (process.env.FOLKMOOT_PICTURES) await page.screenshot({ path: `${process.env.FOLKMOOT_PICTURES}/${view}-${at}-question.png` })
      await page.keyboard.press('ArrowRight')
      await page.getByText(/→ (next|more)/).waitFor()
    }

    const screens = []
    slides.push({ screens, title: await words('.topic b'), question, sentence: await words('h1') })
    await inspect(report, page, `${view}-${at}`, [[1280, 720], [400, 844]])
    for (let continues = true; continues;) {
      await assertFitsTheScreen(page)
      screens.push(await wordsOnSlide(page))
      continues = await page.getByText('→ more').isVisible()
      await page.keyboard.press('ArrowRight')
    }
  }

  await page.keyboard.press('Escape')
  await page.setViewportSize(before)
  return slides
}

/** Presses the right arrow until the result of the slide with this title is on screen. */
export async function goToSlide(page, title) {
  for (;;) {
    await page.waitForSelector('.slide[aria-busy=false]')
    if (await page.$(`.slide[data-slide="${title}"] :is(.lines, .lever)`)) return
    await page.keyboard.press('ArrowRight')
  }
}

/** Returns the id and the texts of each line of the grids that are shown inside an element. */
export function linesOnScreen(page, selector = '.comparison') {
  return page.$$eval(`${selector} [data-line]`, (rows) => rows.map((row) => {
    const text = (cell) => [...cell.querySelectorAll('p')].map((it) => it.textContent).join(' ')
    return [row.dataset.line, ...[...row.querySelectorAll('td')].map(text)].map((it) => it.replace(/\s+/g, ' ').trim())
  }))
}

/**
 * The simulated grids must show only figures of the form of `compare`. Under an event, the figure without it follows in brackets,
 * and the base of useful work is the page's own. The column of verdicts is left out.
 */
export async function assertShowsForm(page, { sections }, selector = '.comparison') {
  const hasEvent = Boolean(await page.$('.under-event'))
  const isComparable = ([id]) => !['wait', 'useful_work', 'money_left', hasEvent && 'followed_work'].includes(id)
  const comparable = (lines) => lines.filter(isComparable).map((line) => line.map((text) => text.replace(/ \(.*\)$/, '')).join(' | '))

  const lines = sections.filter(({ id }) => ['dispute', 'throughput'].includes(id)).flatMap((section) => section.lines)
  const expected = lines.map(({ id, cells }) => [id, ...cells.map(({ text }) => text.replace(/\s+/g, ' '))])
  const shown = await linesOnScreen(page, `${selector} :is(.grid-dispute, .grid-throughput, .grid-leaving, .grid-theft)`)
  const found = shown.map((line) => line.slice(0, 1 + lines[0].cells.length))
  assert.ok(['mean_wait', 'hours', 'not_approved'].every((id) => found.some((line) => line[0] === id)), String(found))
  assert.deepEqual(comparable(found).filter((line) => !comparable(expected).includes(line)), [])
}
