// The error that every transport throws, and the download that they share.

/** The workbench has refused a request, and the message says why. */
export class Refusal extends Error {}

/**
 * @param {Blob} content
 * @param {string} name
 */
export function offerFile(content, name) {
  const href = URL.createObjectURL(content)
  Object.assign(document.createElement('a'), { href, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}
