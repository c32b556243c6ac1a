// The messages of the server. Pairs are in the order baseline, draft; positions and bars are from 0 to 1.

export interface Problem {
  is_error: boolean, path: string | null, line: number | null, message: string, hint: string | null,
  plain: string | null, fix: { label: string, value: string } | null,
}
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
  changes: { label: string, values: string[] | null, text: string }[], command: string | null,
  kinds: Kind[], mechanisms: [key: string, label: string, meaning: string][], people: Sections, assumptions: Sections,
  section: Section, controls: Control[], events: string[] | null,
}
export interface Editor {
  revision: number, file: string, title: string | null, text: string, problems: Problem[], rules: Rules | null,
  is_valid: boolean, is_unsaved: boolean, has_conflict: boolean, can_undo: boolean, can_redo: boolean, is_presenting?: boolean,
  assumption_in_file?: [value: string, label: string] | null,
  meeting: Meeting | null, card?: Card | null, answers: Answers | null, site: string | null, has_engine: boolean,
  tables?: Tables, unsaved_terms?: string, keys: Record<string, string | undefined> | null,
}

export interface TableValue {
  field: string, heading: string, text: string, is_guess: boolean, now: string | null, allowed: string, options: string[], is_closed: boolean,
}
export interface FixedStage { text: string, path: string }
export interface TableCell {
  column: string, text: string, recuses: boolean, now: string | null, options: string[], fixed: FixedStage | null, place: number | null,
}
export interface TableDecision {
  path: string, label: string, above: number | null, limit: string, costs: string, can_split: boolean, values: TableValue[], cells: TableCell[],
  has_ranges: boolean, has_requests: boolean, is_listed: boolean, others: FixedStage[], way: string, bodies: string[], warning: string | null,
}
export interface Tables {
  is_proposed: boolean, general: TableValue[], people: { path: string, name: string, values: TableValue[] }[], columns: string[],
  decisions: TableDecision[], recusal: string, text: string,
}

export type PartKind = 'funder' | 'body' | 'team'
export interface Part { path: string | null, name: string, detail: string, bar: number | null }
export interface PartRow { parts: Part[], n_shown: number, more: string | null, can_add: boolean }
export interface Step {
  part: Part, dots: [all: number, added: number], seats: string, condition: string, earlier_condition: string | null, earlier_rule: string | null,
  is_alternative: boolean,
}
export interface PartMap {
  heading: string, funders: PartRow, steps: Step[], teams: PartRow, other_kinds: string[], guesses: { text: string, path: string | null }[],
}
export interface BodyCard { seats: [key: string, name: string, sits: boolean][] }
export interface Card { path: string, name: string, controls: Control[], body: BodyCard | null, notes: string[], removal: string | null }
export interface WhatIf {
  id: string, texts: string[], label: string, is_event: boolean, is_lever: boolean, is_chosen: boolean, values: string[], note: string | null,
  fields: { label: string, options: [value: string, label: string][], usual: string }[],
}
export type Settings = Record<string, string[]>
export interface Meeting {
  map: PartMap, what_ifs: WhatIf[], settings: Settings, changes: string[], has_other_changes: boolean, named: [name: string, isDraft: boolean][],
  ticked: string[], proposal: string, misfits: string[], slide_events: string,
}

// Without an amendment, a grid has the block of one rule set.
export interface GridCell { set: number | null, texts: string[], is_changed: boolean, bar: number | null }
export interface Grid {
  id: string, title: string, basis: string, corner: string, blocks: { set: number | null, title: string, columns: string[] }[],
  lines: { id: string, label: string, cells: GridCell[] }[], warnings: string[], notes: string[], is_detail: boolean,
}
export interface Sheet { revision: number, title: string, form: { columns: { summary: string }[] }, grids: Grid[] }
export interface Bars {
  differences: { question: string, answers: [name: string, text: string][] }[],
  lines: string[], columns: string[], note: string, wait: { column: number, days: number } | null,
  rows: { label: string, colour: number | null, cells: { text: string, bar: number | null, verdict: string }[] }[],
}
export interface Label { at: number, text: string }
export interface Chart {
  description: string, caption: string | null, n_letters: number, lines: string[], band: string, reference: [points: string, label: string] | null,
  amounts: Label[], months: Label[], run_out: Label | null,
}
export interface Summary extends Sheet {
  n: number, is_checked: boolean, money: Chart | null, habits?: string, agreement: string,
  rates: { kind: string, path: string, label: string, text: string, simulated: string | null, is_guess: boolean }[],
}
export interface LeverRow {
  key: string, value: string, label: string, role: 'now' | 'proposed' | '', is_chosen: boolean, cells: { text: string, bar: number | null }[],
}
export interface LeverTable {
  id: string, key: string, question: string, menu: [id: string, question: string][], comes_first: boolean, heading: string,
  columns: { label: string }[], rows: LeverRow[], n_runs: number, footnote: string, alternatives: LeverTable[],
  assumption: { lead: string, value: string, label: string, options: [value: string, label: string][] } | null,
}
export interface LeverEdit { op: 'lever' | 'assume', id: string, value?: string }
export interface Answer { question: string, cells: { text: string, bar: number | null }[] }
export interface SlideAnswers { colour: number, changes: Answer[], effects: Answer[], note: string }
export interface Slide {
  outline: string[], question: string | null, changes: string[], sentence: string, footnote: string, awaits_verdicts: boolean,
  summary: string, bars: Bars | null, answers: SlideAnswers | null, requests: RequestPicture | null, lever: LeverTable | null, chart: { money?: Chart, table?: string[][] },
}

// Times are days since the start. A mark without a name is counted, but not drawn.
export interface Mark {
  name: string, sentence: string, steps: [column: number, from: number][], objected: number | null, decided: number | null,
  end: 'paid' | 'rejected' | 'unanswered' | 'no_money' | 'open', is_dishonest: boolean,
}
export interface Level { day: number, text: string, size: number }
export interface BodyBox {
  is_used: boolean, rule: string, part: string, part_days: number, put_off: string, put_off_share: number,
  quorum: string, without_quorum: number[][], n_rejected: number, n_unanswered: number,
}
export interface PictureSide {
  name: string, wait: string, wait_days: number | null, lines: { label: string, columns: number[] }[], boxes: BodyBox[], marks: Mark[],
  paid: Level[], money_left: Level[], exits: Level[], spread: { own: number, others: number[], text: string } | null,
}
export interface RequestPicture {
  title: string, lead: string, columns: string[], sides: PictureSide[], note: string, replicate: number, n_days: number, paid_label: string,
  moments: { day: number, sentence: string }[],
}

export interface StoredState { key: string, meeting: Meeting, summary: Omit<Summary, 'revision'>, lever: LeverTable | null, requests: RequestPicture | null }
export interface StoredBars { key: string, bars: Bars }
/** `draft` is a text with an error, which the setup cannot hold. */
export interface Saved { stem: string, setup: { texts: string[], named: { name: string }[] }, draft?: string }
/** A meeting in the browser's storage. Earlier releases stored only what `Saved` has. */
export interface Kept extends Saved { title?: string | null, origin?: string, modified?: number }
export interface PageData {
  setup?: Saved['setup'], states?: StoredState[], slides?: (Slide & { key: string })[], comparison?: StoredBars | null,
  first_run?: Record<string, number | null>,
}

export interface Subject { replicate: number, proposal: string, is_proposed?: boolean }
export interface Lane { outcome: string, detail: string, steps: { label: string, from: number, to: number, sentence: string }[], objections: number[] }
export interface Story { revision: number, subject: Subject, request: string, caveat: string, span: string, lanes: Lane[], traces?: string[] }
export interface Job {
  id: number, state: 'running' | 'done' | 'cancelled' | 'failed', progress?: number, file: string, key: string,
  subject: string, command: string, output: string, messages: string, has_pdf?: boolean, page?: Brief,
  cards: { findings?: { answer: string[], grids: Grid[] } | null, attacks?: JobCard[], tactics?: JobCard[], threats?: JobCard[], changes?: JobCard[] },
}
export interface Brief { heading: string, title: string, summary: string, grids: Grid[] }
export interface JobCard { title: string, text: string, plan?: string, edits?: [path: string, value: string][] }
export type JobKind = 'stress' | 'brief' | 'tactics'

/** Without a server, `scenario` is the name of the organisation, and `origin` stands for the file or the link that was opened. */
export interface Autosaved { name: string, scenario: string, origin?: string, amendments: string[], modified: number | null }

/** The latest message on each topic of the event stream. */
export interface Topics {
  editor?: Editor | null,
  warnings?: { revision: number, problems: Problem[] },
  failure?: { revision: number, message: string },
  flow?: { revision: number, method: string, kinds: Record<string, { texts: string[], arrows: Record<string, number> } | undefined> },
  examples?: { revision: number, subjects: Subject[], first: Story | null },
  form?: Sheet,
  meeting?: Summary,
  /** Whether the browser's storage has refused the meeting. */
  unkept?: boolean,
  /** The file of the open meeting, why its latest edits are not there, and the other meetings, the newest first. */
  autosave?: { path: string | null, error: string | null, origin?: string, others: Autosaved[] },
  lever?: { revision: number, table: LeverTable | null },
  requests?: RequestPicture & { revision: number },
  /** How far the slides of a download are. */
  saving?: { done: number, part: string },
  stress?: Job,
  tactics?: Job,
  brief?: Job,
}

export interface SavePreview {
  receipt?: string, is_conflict: boolean,
  preview: { lines: { sign: string, line: number, text: string }[], mentions: { message: string }[] },
}
export interface RequestsQuestion {
  text: string, key: [key: string, heading?: string], takes_several: boolean,
  choices: { value: string | number, text: string, is_proposed: boolean }[],
}
export interface RequestsDialog {
  kind: 'requests', row: string, table?: string, answers: Record<string, unknown>, questions?: RequestsQuestion[],
}
export interface RenameQuestion { name: string, missing: string[] }
export interface PasteDialog { kind: 'paste', text: string, questions?: RenameQuestion[] }
export type Dialog =
  | { kind: 'save', save: SavePreview } | { kind: 'trace', story: Story } | { kind: 'part', path: string } | { kind: 'add', part: PartKind }
  | { kind: 'row', edit: string, label: string, row?: string } | { kind: 'copy', text: string } | RequestsDialog | PasteDialog
  | { kind: 'export' | 'steps' | 'keep' | 'home' | JobKind }

export interface Example { name: string, title: string, about: string, steps?: string[] }
export interface Field { id: string, label: string, value: string, choices: string[] }
export interface Rows { noun: string, parts: (string | Field)[], most: number }
export type Answers = Record<string, string>
export interface Library {
  featured: Example[], sections: [heading: string, examples: Example[]][],
  questions: { question: string, rows: Rows | null, parts: (string | Field)[] }[], answers: Answers,
}
