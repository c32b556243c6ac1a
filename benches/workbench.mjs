// Latency and memory of the workbench with `partnership`, measured in Chromium on Linux:
//   cargo build --release --locked && .ci/tools browser && node benches/workbench.mjs
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { WINDOW, launchBrowser, openWorkbench } from '../tests/browser/harness.mjs'

const LIMIT = 'decisions.operational.route.review.when.cost_above'
const N_EDITS = 20

/** An hour with an edit every three seconds. Every twelfth is left to finish, which fills the cache several times over. */
const N_EDITS_IN_AN_HOUR = 1200

function report(name, times) {
  const sorted = times.toSorted((one, other) => one - other)
  const at = (share) => sorted[Math.ceil(share * sorted.length) - 1].toFixed(0).padStart(6)
  console.log(`${name.padEnd(48)}${at(0.5)} ms median ${at(0.95)} ms at the 95th percentile`)
}

/** Types a value in the page, and returns the milliseconds until the results are dimmed and until each number of runs is shown. */
function edit(page, path, value, lastRuns = 200) {
  const measure = ([path, value, lastRuns]) => new Promise((done) => {
    const [times, start] = [{}, performance.now()]
    const observer = new MutationObserver(() => {
      const frame = document.querySelector('.frame')
      const keys = frame.matches('.stale') ? ['dimmed'] : ['first', ...[200].filter((runs) => frame.dataset.runs >= runs)]
      for (const key of keys) times[key] ??= performance.now() - start
      if (frame.matches('.stale') || frame.dataset.runs < lastRuns) return
      observer.disconnect()
      done(times)
    })
    observer.observe(document.body, { subtree: true, attributes: true })
    Object.assign(document.getElementById(path), { value }).dispatchEvent(new Event('change'))
  })
  return page.evaluate(measure, [path, String(value), lastRuns])
}

async function editMany(page, name, first) {
  const all = []
  for (let at = 0; at < N_EDITS; at++) all.push(await edit(page, LIMIT, first + 10 * at))
  const rows = { dimmed: 'old results dimmed', first: 'first numbers', 200: '200 paired runs' }
  for (const [key, label] of Object.entries(rows)) report(`${label}${name}`, all.map((times) => times[key]))
}

async function timed(work) {
  const start = performance.now()
  await work()
  return performance.now() - start
}

const browser = await launchBrowser()
const bench = await openWorkbench(browser)
const { page } = bench
await bench.results()
report('from opening the link to first results', [await page.evaluate(() => performance.now())])
await bench.results(200)
await editMany(page, '', 11_000)

const returns = []
for (let at = 0; at < N_EDITS + 2; at++) returns.push((await edit(page, WINDOW, at % 2 ? 5 : 7))[200])
report('return to a setting that was run before', returns.slice(2))

await bench.click('Stress test')
await page.waitForFunction(() => document.querySelector('.job progress')?.value > 0)
await editMany(page, ', beside a stress test', 12_000)
report('cancel a job', [await timed(() => bench.click('Cancel').then(() => page.waitForSelector('.job[data-state=cancelled]')))])

for (let at = 0; at < N_EDITS_IN_AN_HOUR; at++) await edit(page, LIMIT, 13_000 + at, at % 12 ? 25 : 200)
await sleep(100)
const peak = readFileSync(`/proc/${bench.server.pid}/status`, 'utf8').match(/VmHWM:\s+(\d+)/)[1] / 1000
console.log(`peak memory of the server after ${N_EDITS_IN_AN_HOUR} further edits: ${peak.toFixed(0)} MB`)
await bench.close()
await browser.close()
