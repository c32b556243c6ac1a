// Takes the place of `api.js` in a saved page: its workers answer, or else its stored results.

import { data } from './page.js'
import * as stored from './stored.js'
import * as workers from './workers.js'

const hasEngine = await workers.startEngine().catch(() => false)

export const HOST = hasEngine ? 'workers' : 'stored'
export const isOffered = hasEngine ? () => true : stored.isOffered
export const isLeverOffered = hasEngine ? () => true : stored.isLeverOffered
export const { call, download, listen } = hasEngine ? workers : stored

export const savedComparison = data.comparison ?? null

export async function logIn() {}
