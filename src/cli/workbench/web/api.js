// Calls to the server. Each carries the token that was exchanged for the code in the link.

/** The server has refused a request, and the message says why. */
export class Refusal extends Error {}

/**
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 */
async function request(path, body) {
  const headers = { authorization: `Bearer ${sessionStorage.getItem('token')}`, 'content-type': 'application/json' }
  const response = await fetch(`/api/${path}`, { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) })
  if (!response.ok) throw new Refusal((await response.json()).error)
  return response
}

/**
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 * @returns {Promise<any>}
 */
export async function call(path, body) {
  return (await request(path, body)).json()
}

export async function logIn() {
  const code = location.hash.slice(1)
  history.replaceState(null, '', '/')
  if (code) sessionStorage.setItem('token', (await call('session', { code })).token)
}

/**
 * Passes on the server's messages until the connection ends.
 * @param {(topic: string, data: unknown) => void} receive
 */
export async function listen(receive) {
  const reader = (await request('events')).body?.pipeThrough(new TextDecoderStream()).getReader()
  let rest = ''
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    const lines = (rest + chunk.value).split('\n')
    rest = lines.pop() ?? ''
    for (const { topic, data } of lines.map((line) => JSON.parse(line))) receive(topic, data)
  }
}

/**
 * @param {string} format
 * @param {string} name
 */
export async function download(format, name) {
  const href = URL.createObjectURL(await (await request('export', { format })).blob())
  Object.assign(document.createElement('a'), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}
