// The right half of Details: the form, and one request under both rule sets.

/** @import { Editor } from './types' */
import { h, link } from './dom.js'
import { formView } from './form.js'
import { current, send, state } from './store.js'
import { storyView } from './story.js'

/** @param {Editor} editor */
export function resultsView({ is_valid, rules }) {
  const { sheet, summary } = state
  const failure = current(state.topics.failure)?.message
  const blocked = is_valid ? failure : `The draft has an error${sheet ? '; these are the last valid results' : ''}.`
  const props = { class: !current(summary) && 'stale', inert: Boolean(blocked), 'data-revision': sheet?.revision, 'data-runs': summary?.n }
  const changes = rules?.changes.map((change) => change.text).join('; ')

  return h('section.results', { 'aria-label': 'Results', tabindex: 0 },
    blocked && h('h1.problem.error', {}, blocked),
    !sheet && !blocked && h('h1', {}, 'Reading the rules\u2026'),
    sheet && h('div.frame', props,
      h('h1', { 'aria-live': 'polite' }, sheet.title),
      h('p.changes', {}, changes ? [changes, ' ', link('pin as baseline', () => send('pin', {}))] : 'The draft is the same as the baseline.'),
      formView(sheet.grids),
      storyView()))
}
