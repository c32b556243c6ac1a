// The messages of the server. Pairs are in the order baseline, draft; positions and bars are from 0 to 1.

export interface Problem { is_error: boolean, path: string | null, line: number | null, message: string, hint: string | null }
export interface Choice { value: string, label: string, is_chosen: boolean, is_baseline: boolean }
export interface Control {
  path: string, label: string, help: string, option: string | null, default: string, text: string, baseline: string | null, choices: Choice[],
  widget: 'field' | 'slider' | 'stepper' | 'select' | 'checkboxes' | 'switch',
  is_common: boolean, is_assumed: boolean, is_on_both_sides: boolean,
}
export interface Arrow { passes: boolean, label: string, to: { station?: number } }
export interface Station { title: string, text: string, arrows: Arrow[] }
export interface Kind { name: string, label: string, paths: string[], conditions: string[], stations: Station[] }
export interface Section { path: string, scope: 'all' | 'assumptions' }
export type Sections = [heading: string, links: { path: string, label: string, is_absent: boolean }[]][]
export interface Rules {
  fingerprint: string[], changes: { label: string, values: string[] | null, text: string }[], command: string | null,
  kinds: Kind[], mechanisms: [key: string, label: string, meaning: string][], people: Sections, assumptions: Sections,
  section: Section, controls: Control[], presented: Control | null, presentable: [path: string, label: string][],
}
export interface Editor {
  revision: number, file: string, title: string | null, text: string, problems: Problem[], rules: Rules | null,
  is_valid: boolean, is_unsaved: boolean, has_conflict: boolean, can_undo: boolean,
}

export interface Bar { text: string, bar: number }
export interface Row {
  id: string, label: string, note: string, sides: Bar[],
  difference: { marks: number[], verdict: string, text: string, interval: string, robustness: string | null } | null,
}
export interface Frame {
  revision: number, n: number, progress: number, status: string, method: string, failures: string | null,
  headline: string[], assumption: string, rows: Row[], presented: string[], narrowing: number[][] | null,
  power: { headline: string, groups: { label: string, columns: Bar[][] }[] },
  timeline: { label: string, lanes: { text: string, marks: number[] | null }[] }[],
}
export interface Subject { replicate: number, proposal: string }
export interface Lane { outcome: string, detail: string, steps: { label: string, from: number, to: number }[], objections: number[] }
export interface Story { revision: number, subject: Subject, request: string, caveat: string, span: string, lanes: Lane[], traces?: string[] }
export interface Job {
  id: number, state: 'running' | 'done' | 'cancelled' | 'failed', progress: number, file: string, fingerprint: string[],
  subject: string, command: string, output: string, messages: string, has_pdf?: boolean,
}
export type JobKind = 'stress' | 'brief'

/** The latest message on each topic of the event stream. */
export interface Topics {
  editor?: Editor | null,
  warnings?: { revision: number, problems: Problem[] },
  results?: Frame,
  failure?: { revision: number, message: string },
  flow?: { revision: number, method: string, kinds: Record<string, { texts: string[], arrows: Record<string, number> } | undefined> },
  examples?: { revision: number, subjects: Subject[], first: Story | null },
  robustness?: {
    revision: number, question: string, cells: { label: string, text: string, side: number | null }[],
    tipping_point: string | null, find_out_first: string | null, warning: string | null,
  },
  stops?: { revision: number, path: string, label: string, n: number, columns: (Bar | null)[] },
  stress?: Job,
  brief?: Job,
}

export interface SavePreview {
  receipt?: string, is_conflict: boolean,
  preview: { lines: { sign: string, line: number, text: string }[], mentions: { message: string }[] },
}
export type Dialog = { kind: 'save', save: SavePreview } | { kind: 'trace', story: Story } | { kind: 'export' | 'steps' | JobKind }

export interface Example { name: string, title: string, about: string, steps?: string[] }
export interface Field { id: string, label: string, value: string, choices: string[] }
export interface Library {
  featured: Example[], sections: [heading: string, examples: Example[]][], questions: { question: string, parts: (string | Field)[] }[],
}
