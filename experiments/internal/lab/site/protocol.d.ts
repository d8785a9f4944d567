// What the page and the Go programs tell each other. The Go packages lab, lab/reporter, lab/bundle, sketch and inquiry
// explain the fields. This file is for the type checker, and is no part of the site.

/** Go writes an empty slice as null. */
type List<Item> = Item[] | null;

export type Language = "en" | "zh";
export type Text = Record<Language, string>;

export type Download = { file: string; bytes: number; building?: { program: "engine" | "reporter"; share: number; failed: boolean } };
export type Manifest = { engine: Download; reporter: Download; lessons: Download; catalog: Download; language: Language | ""; scenario: Source | null; units: ListedUnit[]; path: string[] };
export type ListedUnit = { title: Text; lessons: { name: string; title: Text; course: boolean }[] };
export type OnProgress = (share: number, phase: "building" | "loading") => void;

/** With design, the page opens that variant in the designer. */
export type Source = { name: string; text: string; shown?: string[]; opened?: string; design?: string };
export type Lesson = Source & { title?: Text; course?: boolean };
export type Unit = { title: Text; lessons: Lesson[] };
export type Problem = { message: Text; line?: number; column?: number; hint?: Text; in?: List<Text>; source?: string };
export type Question = { ask: Text; choices: Text[]; answer: number; because: Text; meanings: Partial<Record<string, Text>> };
export type Challenge = { task: Text; variant: string; goals: List<Goal>; controls: List<Slider> };
export type Goal = { trial: string; text: string; words: Text };
export type Slider = { path: string; label: Text; values: List<string>; index: number; text: string };
export type Moment = { say: Text; show: string[]; variant: string; open: string; point: List<string>; key: number | null };
export type Outline = {
  title: Text; lesson: Text; question: Question | null; challenge: Challenge | null; tour: List<Moment>; changed: boolean; warnings: List<Text>;
  toured: boolean; tourFlaw: Text;
  seed: string; variants: string[]; shown: string[]; usual: string[]; openable: string[]; open: string; end: number; bucket: number;
  sites: List<string>; systems: List<string>; sliders: List<Slider>; key: number | null; labels: Labels;
};
export type Year = { fault: string; schedules: { every: number; for: number }[]; variants: YearVariant[] };
export type YearVariant = { name: string; failed: Harm | null; stale: Harm | null };
export type Harm = { healthy: number; during: number; yearly: number[] };
export type Labels = Record<"variants" | "load" | "faults", Partial<Record<string, Text>>>;

export type Action = { do: string; machines?: string[]; sites?: string[]; system?: string; site?: string; key?: number; disk?: number; path?: string; value?: string; control?: boolean };
export type Edit = { text: string; line: number; at: number; note: Text };
export type Move = { to: number; key?: number; open?: string; settle?: boolean };

export type Part = { name: string; state: string; says: Text; disk: number };
export type Hint = { for: string; value: string };
export type Box = {
  name: string; site: number; system: string; client: boolean; machines: string[]; hints: List<Hint>;
  count: number; down: number; paused: number; slow: number; isolated: boolean;
  role: Text; leads: boolean; note: Text; values: List<string>; stale: boolean; former: string; parts: List<Part>;
};
export type Link = { sites: string[]; state: "whole" | "cut" | "partial" };
export type Message = { from: number; to: number; kind: Text; fate: "flying" | "arrived" | "lost"; way: number };
export type Operation = {
  from: number; to: number; load: string; machine: string; verb: string; key: string; value: string;
  outcome: "ok" | "refused" | "unknown" | "waiting"; reason: Text; stale: boolean; late: boolean; declined: boolean; fallback: boolean; storeless: boolean; words: string;
};
export type Verdict = { rule: string; status: "holds" | "violated" | "undecided"; at: number; reason: Text; witness: List<Operation>; omitted: number };

export type Heading = { text: Text; bad?: boolean; machine?: string; site?: string; system?: string; disk?: number; group?: Text };
/** A look and a unit are the numbers of the Go package view. */
export type Cell = { look: number; text?: string; colour?: number; meaning?: number };
export type Gauge = { value: number; most: number; unit: number; bad: boolean };
export type Line = { heading: Heading; cells: List<Cell>; mark: number; gauge: Gauge | null };
export type State = { name: Text; says: Text; next: List<number>; count: number };
export type Panel = {
  key: string; title: Text; columns: List<Heading>; lines: List<Line>; omitted: number;
  legend: List<{ sample: Cell; says: Text }>; marked: Text; states: List<State>;
};
export type Place = { site: string; up: number; troubled: number; down: number };
export type GraphNode = { name: string; load: boolean; layer: number; places: List<Place>; chosen?: boolean };
export type Edge = { from: number; to: number; calls: number; failed: number; refused: number; rate: number; label?: string };
export type Graph = { nodes: GraphNode[]; edges: List<Edge> };
export type Scene = {
  graph: Graph | null; sites: List<string>; boxes: List<Box>; differ: boolean; panels: List<Panel>;
  links: List<Link>; messages: List<Message>; operations: List<Operation>; violation: Verdict | null;
};
export type Frame = { now: number; key: number; behind: boolean; scenes: Scene[] };

export type Scale = "share" | "seconds" | "number";
export type Point = { from: number; to: number; value: number };
export type Chart = { measure: string; title: Text; unit: Scale; summed: boolean; lines: List<Point>[] };
export type Happening = { name: Text; where: string; from: number; to: number };
export type HistoryBar = { from: number; to: number; label: Text; failed: boolean; marked: boolean };
export type RunHistory = { lanes: { user: Text; bars: HistoryBar[] }[]; checks: { says: Text; violated: boolean; marked: boolean }[]; mark: Text };
export type RunRecord = { history?: RunHistory | null; faults?: List<Happening>; events?: List<Happening>; verdicts?: List<Verdict>; totals?: List<{ title: Text; unit: Scale; value: number }> };
export type FollowedRequest = { cause: string; key: string; until: number; operation: Operation };
export type Write = { at: number; load: string; value: string };
export type Writes = { last: List<Write>; omitted: number };
export type Stop = { at: number; machines: List<string>; requests: List<FollowedRequest | null>; writes: List<Writes> };
export type Party = { id: string; name: string; client: boolean };
export type Hop = { from: Party; to: Party; kind: Text; fate: Message["fate"]; sent: number; ended: number };
export type Replay = {
  operation: Operation; client: Party; beats: List<number>; hops: List<Hop>; steps: List<number[]>; stills: { beats: number; scene: Scene }[]; omitted: number;
};
/** The page adds the serial number, by which it knows what it has drawn, and whether the runs have reached their end or still go on. */
export type Overview = { records: RunRecord[]; charts: List<Chart>; stops: List<Stop>; done?: number; serial?: number; whole?: boolean; growing?: boolean };

export type Progress = { done: number; total: number };
export type Estimate = { title: Text; variant: string; value: Text; low: string; high: string; runs: number };
export type Expectation = { variant: string; text: string; status: "met" | "failed" | "undecided"; found: Text };
export type Outcome = { conclusion: Text; digest: string; runs: number; met: boolean; expectations: List<Expectation>; estimates: List<Estimate> };
export type Mark = Progress & {
  status: "" | "passed" | "failed" | "undecided" | "refused" | "invalid"; reasons: List<Text>; goals: List<Expectation>;
  warnings: List<Text>; kept: string; confirming: boolean;
};
export type Report = { page: string; figures: List<{ title: string; files: { name: string; type: string; text: string }[] }> };

export type Palette = { templates: { name: string; title: Text; text: string }[]; items: { name: string; title: Text }[] };
export type Sketch = { name: string; text: string; variant: string; part: string };
export type Change = { do: string; part?: string; to?: string; key?: string; value?: string };
export type Field = Change & { label: Text; help: Text; unit: Text; usual: Text; choices: List<string> };
export type Group = { sort: "main" | "routing" | "places" | "helpers" | "rates" | "keys" | "call" | "settings"; to: string; fields: List<Field>; button: (Change & { label: Text }) | null };
export type DesignPart = {
  path: string; name: string; load: boolean; says: Text; layer: number; calls: boolean;
  places: List<{ site: string; machines: number }>; helpers: List<{ label: Text; machines: number }>; edges: List<{ to: string; label: List<Text>; fallback: boolean }>;
};
export type Design = {
  title: Text; variants: string[]; variant: string; zones: List<string>; parts: List<DesignPart>; part: string; form: Group[]; warnings: List<Text>; unfailing: List<string>; unshown: List<string>;
};
export type Sort = "review" | "spof" | "most";
export type Inquiry = { sort: Sort; name: string; text: string; variant: string; load: string };
export type Play = { text: string; at: number };
export type Sign = { name: string; sort: "stops" | "degrades" | "undecided" | "bottleneck" };
export type Answer = {
  tone: Said["tone"]; words: Record<Language, Brief>; plays: List<Play | null>; marks: List<Sign>; command: string; review: Review | null;
};
export type Said = { label: string; text: string; tone: "" | "good" | "open" | "bad" };
export type Brief = {
  gist: string; facts: List<string>; headline: string; findings: List<{ name: string; says: List<Said> }>; cards: List<{ title: string; says: List<Said> }>;
  texts: Partial<Record<"verdict" | "advice" | "capacity" | "notes", List<string>>>;
};
export type Review = { step: "availability" | "remedies" | "capacity" | ""; assumed: boolean; nextGoal: string; improved: List<string>; pages: Record<Language, string> };
export type Imported = { text: string; headline: Text; cautions: List<Text>; doubts: List<{ text: Text; command: string }>; notes: List<Text> };

type Call<Request, Answer, Told = never> = { request: Request; answer: Answer; told: Told };
export type Calls = {
  translate: Call<string[], Text[]>;
  read: Call<string, { text: string; warning?: Text }>;
  open: Call<Source, Outline>;
  seek: Call<Move, Frame>;
  step: Call<Move, Frame>;
  follow: Call<Move & Pick<Stop, "requests">, { frame: Frame; replays: (Replay | null)[] }>;
  act: Call<Action, Edit>;
  palette: Call<Record<string, never>, Palette>;
  design: Call<Sketch, Design>;
  change: Call<Sketch & { action: Change }, Sketch & { line: number; note: Text }>;
  ask: Call<Inquiry, Answer, { share: number; answer?: Answer }>;
  import: Call<{ path: string; named: boolean; size: number }[], Imported, Progress>;
  survey: Call<Source, Overview, Overview>;
  conclude: Call<Source, Outcome, Progress & { estimates: List<Estimate> }>;
  year: Call<Source, Year, Progress & { year: Year }>;
  judge: Call<{ challenge: Source; text: string }, Mark, Mark>;
  report: Call<Source & { language: Language }, Report, Progress>;
};

type SomeCall = Calls[keyof Calls];
export type Request = { id: number; name: keyof Calls; request: SomeCall["request"]; files: File[]; catalog: string };
export type Reply = { id: number; told?: SomeCall["told"]; answer: SomeCall["answer"]; error?: Text; problems?: Problem[]; crashed?: false } | { crashed: true };
export type Pending = { resolve(answer: SomeCall["answer"]): void; reject(why: Error): void; tell?(told: SomeCall["told"]): void };

// A worker gets Go from wasm_exec.js, and nines and supply from the program.
declare global {
  class Go {
    env: Record<string, string>;
    importObject: WebAssembly.Imports;
    run(instance: WebAssembly.Instance): Promise<void>;
  }
  var piece: (file: number, from: number) => Uint8Array | null;
  function nines(name: keyof Calls, request: string, tell: (told: string) => void): string;
  function supply(catalog: string): string;
}
