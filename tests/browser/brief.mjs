// The page of `folkmoot brief` as people meet it: node brief.mjs PAGE FOLDER [CHROMIUM [SIDES]]
//
// No error, no request, nothing that axe-core objects to, light and dark, and on a telephone; every picture is left in FOLDER.
import { chromium } from 'playwright-core'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

const [page, folder, executablePath = '/usr/bin/chromium', sides = '2'] = process.argv.slice(2)
const address = pathToFileURL(resolve(page)).href
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
/** A side of A4 without the margins of `@page`. */
const A4_HEIGHT = 1123 - 2 * 28
const faults = []
const looks = [
  { name: 'light', colorScheme: 'light', viewport: { width: 1000, height: 1200 } },
  { name: 'dark', colorScheme: 'dark', viewport: { width: 1000, height: 1200 } },
  { name: 'phone', colorScheme: 'light', viewport: { width: 390, height: 844 } },
]

const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
for (const { name, ...look } of looks) {
  const tab = await browser.newPage(look)
  const fault = (text) => faults.push(`${name}: ${text}`)
  tab.on('console', (message) => message.type() === 'error' && fault(message.text()))
  tab.on('pageerror', (error) => fault(error.message))
  tab.on('request', (request) => request.url().startsWith(address) || request.url().startsWith('data:') || fault(`asks for ${request.url()}`))
  await tab.goto(address)
  const wide = await tab.evaluate(() => document.documentElement.scrollWidth - innerWidth)
  if (wide > 0) fault(`${wide} px wider than the screen`)
  await tab.screenshot({ path: join(folder, `${name}.png`), fullPage: true })
  if (name === 'light') {
    await tab.emulateMedia({ media: 'print' })
    const bottom = await tab.locator('footer').evaluate((footer) => footer.getBoundingClientRect().bottom)
    const excess = bottom - Number(sides) * A4_HEIGHT
    if (excess > 0) fault(`${excess} px taller than ${sides} sides of A4`)
    await tab.emulateMedia({ media: 'screen' })
  }
  await tab.evaluate(axe)
  const { violations } = await tab.evaluate(() => window.axe.run('main'))
  for (const { id, help, nodes } of violations) fault(`${id}: ${help}, ${nodes.length} times, first ${nodes[0].html.slice(0, 200)}`)
  await tab.close()
}
await browser.close()
console.log(faults.join('\n') || 'nothing to object to')
process.exit(faults.length ? 1 : 0)
