// The meeting view against the workbench of another program, the engine as WebAssembly against this program, and a saved meeting:
//   export FOLKMOOT_WEB_ENGINE=$(src/web/build.sh); cargo build --release --locked && .ci/tools browser && node benches/meeting.mjs OTHER_PROGRAM
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PARTNERSHIP, launchBrowser, loadEngine, openFile, openWorkbench, program } from '../tests/browser/harness.mjs'

const N_ROUNDS = 3
const N_EDITS = 15
const out = mkdtempSync(join(tmpdir(), 'folkmoot-'))
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1]

function timed(work) {
  const start = performance.now()
  work()
  return performance.now() - start
}

/** Returns the milliseconds from an edit of the teams' limit to its first figures, and takes the edit back, so that the workbench is idle. */
async function firstFigures(page, limit) {
  const time = await page.evaluate(async (value) => {
    const [{ send }, start] = [await import('/store.js'), performance.now()]
    send('edit', { op: 'set', path: 'decisions.operational.route.core.when.cost_above', value })
    await new Promise((done) => new MutationObserver(() => document.querySelector('[data-runs]:not(.stale)') && done())
      .observe(document.body, { subtree: true, attributes: true }))
    return performance.now() - start
  }, String(limit))
  await page.getByRole('button', { name: 'Undo' }).click()
  await page.waitForSelector('[data-runs="1000"]:not(.stale)')
  await page.waitForTimeout(500)
  return time
}

const browser = await launchBrowser()
const benches = [await openWorkbench(browser, PARTNERSHIP), await openWorkbench(browser, PARTNERSHIP, { serves: process.argv[2] })]
for (const { page } of benches) await page.waitForSelector('[data-runs="1000"]')
const firsts = []
for (let round = 0; round < N_EDITS; round++) {
  firsts.push([await firstFigures(benches[0].page, 2100 + round), await firstFigures(benches[1].page, 2100 + round)])
}
const [own, other] = [0, 1].map((at) => median(firsts.map((times) => times[at])))
console.log(`first figures: ${own.toFixed(0)} ms, ${(own / other).toFixed(2)} times the other program's`)
for (const bench of benches) await bench.close()

/** Both make 200 runs of the present rules on one thread, and the results of the meeting view. */
const { ask } = loadEngine()
const ratios = Array.from({ length: N_ROUNDS }, (_, round) => {
  const text = PARTNERSHIP.replace(/^seed .*/m, `seed = ${round}`)
  const options = ['--seed', `${round}`, '--replicates', '200', '--quick', '--threads', '1', '--out', out]
  const env = { ...process.env, FOLKMOOT_BROWSER: 'none' }
  const native = timed(() => execFileSync(program, ['brief', 'scenarios/partnership.toml', ...options], { env, stdio: 'pipe' }))
  const task = { setup: { texts: [text, text], events: {}, named: [] }, revision: round }
  return native / timed(() => (ask({ task }), ask({ step: { Look: 200 } })))
})
console.log(`WebAssembly runs at ${median(ratios).toFixed(2)} times the native speed`)

const seconds = timed(() => execFileSync(program, ['brief', 'scenarios/partnership.toml', '--interactive', '--out', out], { stdio: 'pipe' })) / 1000
console.log(`the page takes ${seconds.toFixed(1)} s to write, and ${(statSync(join(out, 'brief.html')).size / 1e6).toFixed(1)} MB`)
const page = await openFile(browser, join(out, 'brief.html'), [], {})
await page.getByText('runs in this browser').waitFor()
await page.getByLabel('Twice the requests').click()
await page.getByLabel('Rule to vary').selectOption('team_limit')
const times = []
for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight']) {
  await page.waitForSelector('.findings:not(.stale)[data-runs="200"]')
  const start = performance.now()
  await page.locator('.lever input:checked').press(key)
  await page.waitForSelector('.findings:not(.stale):not([data-runs="200"])')
  times.push(performance.now() - start)
}
console.log(`first figures after an edit: ${median(times).toFixed(0)} ms`)

// Both run the named attacks on the present rules, on one thread.
await page.getByRole('button', { name: 'Take all back' }).click()
await page.waitForSelector('.findings:not(.stale)[data-runs="200"][data-checked=true]')
await page.getByRole('button', { name: 'Stress test' }).click()
const start = performance.now()
await page.locator('.finding').first().waitFor()
const inPage = performance.now() - start
await browser.close()
const named = 'stress scenarios/partnership.toml --search-runs 1 --no-mitigations --threads 1 --plots none --out'.split(' ')
const native = timed(() => execFileSync(program, [...named, join(out, 'stress')], { stdio: 'pipe' }))
console.log(`first rows of the stress test: ${(inPage / 1000).toFixed(1)} s, ${(inPage / native).toFixed(1)} times the native time`)
rmSync(out, { recursive: true })
