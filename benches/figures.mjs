// The processor time that the workbench's server takes for its figures, against another build. It reads Linux's /proc.
//   cargo build --release --locked && node benches/figures.mjs OTHER_PROGRAM [PROGRAM]
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

const WINDOW = 'decisions.operational.route.review.optimistic.window'
const TICKS_PER_SECOND = 100

/** A server that has used no processor time for so long is idle. */
const IDLE_MS = 2000

/** Starts a server on one thread in an empty folder, or on a copy of a scenario. */
async function serve(program, scenario) {
  const folder = mkdtempSync(join(tmpdir(), 'folkmoot-'))
  const opened = scenario ? join(folder, 'rules.toml') : folder
  if (scenario) copyFileSync(scenario, opened)
  const server = spawn(program, ['serve', opened, '--no-open', '--threads', '1'], { stdio: ['ignore', 'pipe', 'ignore'] })
  const { origin, hash } = new URL((await once(createInterface(server.stdout), 'line'))[0])

  const headers = { Origin: origin, 'Content-Type': 'application/json' }
  async function send(path, body) {
    const sent = request(`${origin}/api/${path}`, { method: body ? 'POST' : 'GET', headers, agent: false })
    const [response] = await once(sent.end(body && JSON.stringify(body)), 'response')
    if (response.statusCode !== 200) throw new Error(`${path}: ${await text(response)}`)
    return response
  }
  const call = async (path, body) => text(await send(path, body))
  headers.Authorization = `Bearer ${JSON.parse(await call('session', { code: hash.slice(1) })).token}`
  const stream = await send('events')

  function seconds() {
    const [user, system] = readFileSync(`/proc/${server.pid}/stat`, 'utf8').split(') ')[1].split(' ').slice(11)
    return (Number(user) + Number(system)) / TICKS_PER_SECOND
  }

  return {
    call,
    events: createInterface(stream),
    seconds,
    /** Waits until the server is idle, and returns its seconds so far. */
    async idle() {
      for (let before = -1; before !== seconds(); await sleep(IDLE_MS)) before = seconds()
      return seconds()
    },
    async close() {
      stream.destroy()
      server.kill('SIGKILL')
      await once(server, 'exit')
      rmSync(folder, { recursive: true })
    },
  }
}

/** Returns the seconds from an edit of the partnership until its first figures, and until the server is idle. */
async function timeEdit(program) {
  const server = await serve(program, 'scenarios/partnership.toml')
  const start = await server.idle()

  let first
  server.events.on('line', (line) => {
    if (line && JSON.parse(line).topic === 'meeting') first ??= server.seconds()
  })
  await server.call('edit', { op: 'set', path: WINDOW, value: '7 days' })
  const end = await server.idle()

  await server.close()
  return { 'first figures after an edit': first - start, 'from an edit until idle': end - start }
}

/** Returns the seconds from opening a fund and amending it until its meeting is downloaded with slides. */
async function timeSlides(program) {
  const server = await serve(program)
  await server.call('open', { tables: readFileSync('tests/it/workbench/bylaws/fund.tsv', 'utf8') })
  const amendment = { edit: 'set_cell', row: 'decisions.project_funding', column: 'Governing board', value: 'two can object' }
  await server.call('edit', { op: 'tables', is_proposed: true, ...amendment })
  await server.call('export', { format: 'take_home' })
  const end = await server.idle()

  await server.close()
  return { 'a fund with one amendment, with slides': end }
}

const [other, program = 'target/release/folkmoot'] = process.argv.slice(2)
for (const time of [timeEdit, timeSlides]) {
  const [theirs, ours] = await Promise.all([time(other), time(program)])
  for (const [name, seconds] of Object.entries(ours)) {
    console.log(`${name.padEnd(40)}${seconds.toFixed(2)} CPU s, ${(seconds / theirs[name]).toFixed(2)} times the other's ${theirs[name].toFixed(2)}`)
  }
}
