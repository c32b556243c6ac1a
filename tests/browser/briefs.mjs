// Each of the partnership's what-ifs gives a brief that fits one sheet: node --test tests/browser/briefs.mjs
// It reads the printed sides with `pdftotext`.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { after } from 'node:test'
import { PARTNERSHIP, launchBrowser, openFile, openWorkbench, test } from './harness.mjs'

const browser = await launchBrowser()
after(() => browser.close())

const PICTURES = process.env.FOLKMOOT_PICTURES
const SUMMARY = 'The funders have more say on the largest requests. In return, those requests wait longer, and deciding takes more of everybody’s time.'

/** Printing breaks lines elsewhere, so texts are compared without their spaces. */
const withoutSpaces = (text) => text.normalize('NFKC').replace(/\s/g, '')

/** Returns the id and the scenario file of each what-if that amends the rules. A lever takes the last of its values. */
async function listAmendments({ page, call }) {
  await page.locator('.what-ifs').waitFor()
  const whatIfs = await page.evaluate(async () => (await import('/store.js')).state.topics.editor.meeting.what_ifs)

  const amendments = []
  for (const { id, fields } of whatIfs.filter(({ is_event }) => !is_event)) {
    await call('edit', { op: 'what_if', id, values: fields.map(({ options }) => options.at(-1)[0]) })
    amendments.push({ id, text: (await call('meeting', {})).texts[1] })
    await call('edit', { op: 'try', edits: [] })
  }
  return amendments
}

/** Prints a brief, and returns the text of each side. */
async function printSides(page, id) {
  const pdf = await page.pdf({ preferCSSPageSize: true, path: PICTURES && `${PICTURES}/brief-${id}.pdf` })
  const text = execFileSync('pdftotext', ['-raw', '-', '-'], { input: pdf, encoding: 'utf8' })
  return text.split('\f').slice(0, -1).map(withoutSpaces)
}

/** Lists what is wrong with the printed sides of a brief. */
async function findFaults(page, sides) {
  const [first, second] = sides
  const faults = []
  if (sides.length > 2) faults.push(`takes ${sides.length} sides`)

  const changes = await page.locator('.grid-steps :is(h2, p)').allTextContents()
  assert.ok(changes.length > 1)
  for (const text of [await page.locator('h1').textContent(), SUMMARY, ...changes, 'not a forecast']) {
    if (!first.includes(withoutSpaces(text))) faults.push(`its first side lacks ‘${text}’`)
  }

  const questions = await page.locator('.grid:not(.grid-assumptions) h2').allTextContents()
  const answersMore = questions.some((question) => second?.includes(withoutSpaces(question)))
  if (second !== undefined && !answersMore) faults.push('takes a second side for its assumptions alone')
  return faults
}

test('each what-if of the partnership has its answer on the first of at most two sides', async (context) => {
  const bench = await openWorkbench(browser, PARTNERSHIP, { showsDetails: false })
  context.after(bench.close)
  const amendments = await listAmendments(bench)
  assert.ok(amendments.length >= 11)

  // The workbench would go on simulating.
  await bench.page.goto('about:blank')
  bench.server.kill()
  await once(bench.server, 'exit')

  for (const { id, text } of amendments) {
    bench.write(`${id}.toml`, text.replace(/^title\s*=.*$/m, `title = "The amendment"\nsummary = "${SUMMARY}"`))
    bench.shell(`FOLKMOOT_BROWSER=none folkmoot brief partnership.toml ${id}.toml --quick --replicates 2 --out ${id}`)
    const page = await openFile(browser, join(bench.folder, id, 'brief.html'), bench.faults)
    const sides = await printSides(page, id)

    context.diagnostic(`${id}: ${sides.length} of 2 sides`)
    bench.faults.push(...(await findFaults(page, sides)).map((fault) => `${id}: ${fault}`))
    await page.context().close()
  }
  assert.deepEqual(bench.faults, [])
})
