// The engine as WebAssembly gives the values of the program for every shipped scenario:
//   FOLKMOOT_WEB_ENGINE=$(src/web/build.sh) node --test tests/browser/engine.mjs
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { loadEngine, program } from './harness.mjs'

const { module, ask } = loadEngine()

test('the module imports one function, and is not in the repository', () => {
  assert.deepEqual(WebAssembly.Module.imports(module).map(({ name }) => name), ['publish'])
  assert.equal(execFileSync('git', ['ls-files', '*.wasm*'], { encoding: 'utf8' }), '')
})

test('a request that is not understood gets an error', () => {
  assert.match(ask({ metrics: { text: 'schema = 9', replicate: 0 } }).error, /schema|missing/i)
  assert.match(ask({ nothing: 1 }).error, /malformed/)
})

test('every metric of every shipped scenario equals that of the program', (context) => {
  const out = mkdtempSync(join(tmpdir(), 'folkmoot-'))
  context.after(() => rmSync(out, { recursive: true }))
  const files = readdirSync('scenarios', { recursive: true }).filter((name) => name.endsWith('.toml')).map((name) => join('scenarios', name))
  const scenarios = files.filter((file) => !/^scenario\s*=/m.test(readFileSync(file, 'utf8')) && /^question\s*=/m.test(readFileSync(file, 'utf8')))
  assert.ok(scenarios.length > 100)
  for (const file of scenarios) {
    execFileSync(program, ['run', file, '--replicates', '2', '--plots', 'none', '--force', '--out', out], { stdio: 'pipe' })
    const [head, ...rows] = readFileSync(join(out, 'runs.csv'), 'utf8').trim().split(/\r?\n/).map((line) => line.split(','))
    // The resolved scenario has its tables of members written out.
    const text = readFileSync(join(out, 'scenario.toml'), 'utf8')
    rows.forEach((row, replicate) => {
      const found = ask({ metrics: { text, replicate } })
      const expected = Object.keys(found).map((id) => [id, row[head.indexOf(id)] === '' ? null : Number(row[head.indexOf(id)])])
      assert.ok(expected.length > 80, `${file}: ${found.error}`)
      assert.deepEqual(found, Object.fromEntries(expected), file)
    })
  }
})
