// What a saved page holds. It is read before the views replace the body.

/** @import { Library, PageData } from './types' */

const textOf = (/** @type {string} */ selector) => document.querySelector(selector)?.textContent ?? ''

/** The parts that a page hands on to one that is saved from it. */
export const shell = { style: textOf('style'), imports: textOf('[type=importmap]'), engine: textOf('#engine'), library: textOf('#library') }

/**
 * Returns compressed bytes that are written in Base64.
 * @param {string} text
 */
export function unpack(text) {
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')))
}

export const title = textOf('header .title')

/** Tells this page from another that takes its place at the same address: its data end in their checksum. */
export const checksum = textOf('#data').slice(-24)

/** Empty for the start page. @type {PageData} */
export const data = await unpack(textOf('#data')).json()

/** @returns {Promise<Library & { texts: Record<string, string> }>} */
export function library() {
  return unpack(shell.library).json()
}
