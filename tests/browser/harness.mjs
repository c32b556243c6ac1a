// Starts a workbench in a temporary folder and opens it in Chromium. FOLKMOOT_PROGRAM names the program.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'

const require = createRequire(resolve('target/tools/node/package.json'))
const program = resolve(process.env.FOLKMOOT_PROGRAM ?? 'target/release/folkmoot')
const env = { ...process.env, PATH: `${dirname(program)}:${process.env.PATH}` }
const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8')

export const WINDOW = 'decisions.operational.route.review.optimistic.window'
export const PARTNERSHIP = readFileSync('scenarios/partnership.toml', 'utf8')

export function launchBrowser() {
  const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim()
  return require('playwright-core').chromium.launch({ executablePath })
}

/** Opens `partnership.toml` with this text, or an empty folder if the text is null. Call `close` at the end. */
export async function openWorkbench(browser, text = PARTNERSHIP, look = {}) {
  const parent = mkdtempSync(join(tmpdir(), 'folkmoot-'))
  const folder = join(parent, 'opened')
  const file = join(folder, 'partnership.toml')
  mkdirSync(folder)
  if (text !== null) writeFileSync(file, text)
  const server = spawn(program, ['serve', text === null ? folder : file, '--no-open'], { env, stdio: ['ignore', 'pipe', 'pipe'] })
  const [link] = await once(createInterface(server.stdout), 'line')
  const messages = createInterface(server.stderr)[Symbol.asyncIterator]()
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...look })
  const page = await context.newPage()
  const faults = []
  // The limit only ends a test that hangs.
  context.setDefaultTimeout(Number(process.env.FOLKMOOT_WAIT_MS ?? 180_000))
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
    /** Waits for results of the current draft, from so many runs or from any number. */
    results: (runs) => page.waitForSelector(`.frame:not(.stale)${runs ? `[data-runs="${runs}"]` : ''}`),
    row: (id) => page.locator(`[data-row="${id}"]`),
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
    /** Returns what axe-core objects to. */
    async violations() {
      await page.evaluate(axe)
      const { violations } = await page.evaluate(() => globalThis.axe.run())
      return violations.map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map((node) => node.html.slice(0, 150)).join(' ')}`)
    },
    /** Returns the process ids of the jobs. */
    jobs: () => execFileSync('sh', ['-c', `grep -ls "^PPid:.${server.pid}$" /proc/[0-9]*/status || true`], { encoding: 'utf8' }).match(/\d+/g) ?? [],
    async close() {
      await context.close()
      if (server.exitCode === null && server.signalCode === null && server.kill()) await once(server, 'exit')
      rmSync(parent, { recursive: true, force: true })
    },
  }
}
