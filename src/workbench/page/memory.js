// The meetings that a page without a server keeps in the browser, if the browser allows that.

/** @import { Autosaved, Kept } from './types' */

const PREFIX = 'folkmoot meeting '

/**
 * @template T
 * @param {() => T} use
 */
function ifAllowed(use) {
  try {
    return use()
  } catch {
    return undefined
  }
}

/** Returns the names of the kept meetings. */
function keptNames() {
  const keys = ifAllowed(() => Object.keys(localStorage)) ?? []
  return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length)).sort()
}

/**
 * Returns a name that no kept meeting has, so that none is overwritten unasked.
 * @param {string} title
 */
export function freeName(title) {
  const taken = keptNames()
  return Array.from({ length: taken.length + 1 }, (_, at) => (at === 0 ? title : `${title} (${at + 1})`)).find((name) => !taken.includes(name)) ?? title
}

/**
 * Returns a short hash of a text; empty for an empty one.
 * @param {string} text
 */
export function hashOf(text) {
  let hash = 0
  for (let at = 0; at < text.length; at++) hash = (Math.imul(hash, 16_777_619) ^ text.charCodeAt(at)) | 0
  return text && `${text.length} ${hash}`
}

/** @param {string} name */
function textOf(name) {
  return ifAllowed(() => localStorage.getItem(PREFIX + name)) ?? ''
}

/** @param {string} name */
function fingerprint(name) {
  return hashOf(textOf(name))
}

/**
 * Describes the kept meetings but one, the newest first. An entry that cannot be read is listed too, so that it can be deleted.
 * @param {string} own
 * @returns {Autosaved[]}
 */
export function keptMeetings(own) {
  const describe = (/** @type {string} */ name) => {
    /** @type {Kept | undefined} */
    const kept = ifAllowed(() => JSON.parse(textOf(name)))
    const amendments = ifAllowed(() => kept?.setup.named.map((it) => it.name)) ?? []
    return { name, scenario: kept?.title ?? name, origin: kept?.origin, amendments, modified: kept?.modified ?? null }
  }
  return keptNames().filter((name) => name !== own).map(describe).sort((one, other) => (other.modified ?? 0) - (one.modified ?? 0))
}

/**
 * Returns whether another tab has changed a kept meeting since this one last read or wrote it.
 * @param {string} name
 */
export function isKeptByAnother(name) {
  return !['', noted(PREFIX + name)].includes(fingerprint(name))
}

/**
 * Returns false if the storage is full. An older copy is then renamed, so that nobody takes it for the latest.
 * @param {string} name
 * @param {Kept} saved
 */
export function keep(name, saved) {
  const store = (/** @type {string} */ key, /** @type {string} */ text) => ifAllowed(() => (localStorage.setItem(PREFIX + key, text), true))
  // A browser that allows no storage at all has never promised to keep anything.
  if (!ifAllowed(() => localStorage)) return true
  if (store(name, JSON.stringify(saved))) {
    note(PREFIX + name, fingerprint(name))
    return true
  }

  const older = localStorage.getItem(PREFIX + name)
  forget(name)
  if (older && !store(freeName(`${name}, earlier`), older)) store(name, older)
  return false
}

/**
 * @param {string} name
 * @returns {Kept | undefined}
 */
export function recall(name) {
  note(PREFIX + name, fingerprint(name))
  return ifAllowed(() => JSON.parse(textOf(name)))
}

/** @param {string} name */
export function forget(name) {
  ifAllowed(() => localStorage.removeItem(PREFIX + name))
}

/**
 * Returns what this tab has noted under a key, which outlasts a reload.
 * @param {string} key
 */
export function noted(key) {
  return ifAllowed(() => sessionStorage.getItem(key)) ?? ''
}

/**
 * A note that does not fit leaves none, rather than an outdated one.
 * @param {string} key
 * @param {string} value
 */
export function note(key, value) {
  ifAllowed(() => sessionStorage.removeItem(key))
  ifAllowed(() => sessionStorage.setItem(key, value))
}
