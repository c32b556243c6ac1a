// A meeting as the end of an address. A browser sends that part to no server.

/** @import { Saved } from './types' */
import { Refusal } from './refusal.js'

const MARK = '#m='

/** Mail programs and messengers cut longer addresses. */
export const MAX_LINK_LENGTH = 8000
const MAX_MEETING_BYTES = 1_000_000

/**
 * @param {string} site
 * @param {Saved['setup']} setup
 */
export async function linkTo(site, setup) {
  const stream = new Blob([JSON.stringify(setup)]).stream().pipeThrough(new CompressionStream('deflate'))
  const letters = Array.from(new Uint8Array(await new Response(stream).arrayBuffer()), (byte) => String.fromCharCode(byte))
  return site + MARK + btoa(letters.join('')).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/**
 * Returns the meeting in the address of this page, if it has one.
 * @returns {Promise<Saved | undefined>}
 */
export async function linkedMeeting() {
  if (!location.hash.startsWith(MARK)) return undefined
  try {
    const bytes = Uint8Array.from(atob(location.hash.slice(MARK.length).replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0))
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader()
    const chunks = []
    for (let [chunk, size] = [await reader.read(), 0]; !chunk.done; chunk = await reader.read()) {
      if ((size += chunk.value.length) > MAX_MEETING_BYTES) throw new Refusal('This link holds more than 1 MB. Ask its sender for the file.')
      chunks.push(chunk.value)
    }
    // Links of earlier releases have the name of their file.
    const { stem = 'meeting', ...setup } = JSON.parse(await new Blob(chunks).text())
    return { stem, setup }
  } catch (error) {
    throw error instanceof Refusal ? error : new Refusal('This link is cut off or damaged, so nothing was opened. Ask its sender for it again.')
  }
}
