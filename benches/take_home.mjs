// The speed of the engine as WebAssembly against the program, and the time to first figures in the page to take home:
//   export FOLKMOOT_WEB_ENGINE=$(src/web/build.sh); cargo build --release --locked && .ci/tools browser && node benches/take_home.mjs
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PARTNERSHIP, launchBrowser, loadEngine, openFile, program } from '../tests/browser/harness.mjs'

const N_ROUNDS = 5
const out = mkdtempSync(join(tmpdir(), 'folkmoot-'))
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1]

function timed(work) {
  const start = performance.now()
  work()
  return performance.now() - start
}

/** Both make 1 000 runs of the present rules on one thread, and the results of the meeting view. */
const { ask } = loadEngine()
const ratios = Array.from({ length: N_ROUNDS }, (_, round) => {
  const text = PARTNERSHIP.replace(/^seed .*/m, `seed = ${round}`)
  const options = ['--seed', `${round}`, '--replicates', '1000', '--quick', '--threads', '1', '--out', out]
  const env = { ...process.env, FOLKMOOT_BROWSER: 'none' }
  const native = timed(() => execFileSync(program, ['brief', 'scenarios/partnership.toml', ...options], { env, stdio: 'pipe' }))
  return native / timed(() => ask({ state: { setup: { texts: [text, text], events: {}, named: [] }, settings: {}, n: 1000, checks: false } }))
})
console.log(`WebAssembly runs at ${median(ratios).toFixed(2)} times the native speed`)

const seconds = timed(() => execFileSync(program, ['brief', 'scenarios/partnership.toml', '--interactive', '--out', out], { stdio: 'pipe' })) / 1000
console.log(`the page takes ${seconds.toFixed(1)} s to write, and ${(statSync(join(out, 'brief.html')).size / 1e6).toFixed(1)} MB`)
const browser = await launchBrowser()
const page = await openFile(browser, join(out, 'brief.html'), [], {})
await page.getByText('runs in this browser').waitFor()
await page.getByLabel('Twice the requests').click()
const times = []
for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight']) {
  await page.waitForSelector('.right:not(.stale)[data-runs="200"]')
  const start = performance.now()
  await page.getByLabel('A team may spend alone').press(key)
  await page.waitForSelector('.right:not(.stale):not([data-runs="200"])')
  times.push(performance.now() - start)
}
console.log(`first figures for a setting that is not stored: ${median(times).toFixed(0)} ms`)
await browser.close()
rmSync(out, { recursive: true })
