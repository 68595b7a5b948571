// Copy the function nacos into your tests. It passes its flags to "nacos-tck serve", which must be on the PATH.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { setTimeout } from 'node:timers/promises'

/** Runs a server until the test ends, and returns its address, host:port. */
async function nacos(t, ...flags) {
  const directory = mkdtempSync(join(tmpdir(), 'nacos-'))
  const ready = join(directory, 'ready')
  const server = spawn('nacos-tck', ['serve', '--port', '0', '--ready-file', ready, ...flags], { stdio: 'inherit' })
  const ended = new Promise((resolve) => server.once('exit', resolve))
  t.after(async () => {
    server.kill()
    await ended
    rmSync(directory, { recursive: true })
  })
  while (!existsSync(ready)) {
    if (server.exitCode !== null) throw new Error('nacos-tck has ended, see its output')
    await setTimeout(20)
  }
  return readFileSync(ready, 'utf8').split('\n')[0].replace('http=', '')
}

test('registers', async (t) => {
  const address = await nacos(t, '--line', '2.5')
  const url = `http://${address}/nacos/v1/ns/instance?serviceName=orders&ip=10.0.0.1&port=8080`
  const response = await fetch(url, { method: 'POST' })
  assert.equal(await response.text(), 'ok')
})
