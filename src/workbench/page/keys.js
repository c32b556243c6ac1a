// Tells whether a job, a stored figure or a download is about the meeting on screen. `keys.rs` makes the keys.

/** @import { Editor } from './types' */

/**
 * Returns whether all that something was made from is unchanged.
 * @param {{ key: string } | null | undefined} made
 * @param {Editor | null | undefined} editor
 */
export function isUpToDate(made, editor) {
  return Boolean(made) && Object.values(editor?.keys ?? {}).includes(made?.key)
}
