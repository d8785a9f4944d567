// What the page and the Go programs tell each other. The Go packages lab, lab/reporter and lab/bundle
// explain the fields. This file is for the type checker, and is no part of the site.

/** Go writes an empty slice as null. */
type List<Item> = Item[] | null;

export type Language = "en" | "zh";
export type Text = Record<Language, string>;

export type Download = { file: string; bytes: number };
export type Manifest = { engine: Download; reporter: Download; language: Language | ""; scenario: Source | null };

export type Source = { name: string; text: string; shown?: string[] };
export type Lesson = Source & { title?: Text; course?: boolean };
export type Problem = { message: string; line?: number; column?: number; hint?: string; in?: string[]; source?: string };
export type Question = { ask: Text; choices: Text[]; answer: number; because: Text };
export type Challenge = { task: Text; variant: string; goal: List<string>; may: List<string> };
export type Slider = { path: string; values: string[]; index: number };
export type Outline = {
  title: Text; lesson: Text; question: Question | null; challenge: Challenge | null; warnings: List<string>;
  seed: string; variants: string[]; shown: string[]; end: number; bucket: number;
  sites: List<string>; systems: List<string>; sliders: List<Slider>; key: number | null;
};

export type Action = { do: string; machines?: string[]; sites?: string[]; system?: string; site?: string; key?: number; path?: string; value?: string };
export type Edit = { text: string; line: number; at: number; note: Text };
export type Move = { to: number; key?: number; settle?: boolean };

export type Part = { name: string; state: string; says: Text };
export type Box = {
  name: string; site: number; system: string; client: boolean; machines: string[];
  count: number; down: number; paused: number; slow: number; isolated: boolean;
  role: Text; leads: boolean; note: Text; values: List<string>; parts: List<Part>;
};
export type Link = { sites: string[]; state: "whole" | "cut" | "partial" };
export type Message = { from: number; to: number; kind: string; fate: "flying" | "arrived" | "lost"; way: number };
export type Operation = {
  from: number; to: number; load: string; machine: string; verb: string; key: string; value: string;
  outcome: "ok" | "refused" | "unknown" | "waiting"; reason: Text; stale: boolean; storeless: boolean; words: string;
};
export type Verdict = { rule: string; status: "holds" | "violated" | "undecided"; at: number; reason: Text; witness: List<Operation>; omitted: number };
export type Scene = { sites: List<string>; boxes: List<Box>; links: List<Link>; messages: List<Message>; operations: List<Operation>; violation: Verdict | null };
export type Frame = { now: number; behind: boolean; scenes: Scene[] };

export type Curve = { measure: "yield" | "latency" | "stale"; load: string; points?: List<{ from: number; to: number; value: number }> };
export type Happening = { name: string; where: string; from: number; to: number };
/** The page adds the serial number, by which it knows what it has drawn. */
export type RunRecord = { curves?: List<Curve>; faults?: List<Happening>; events?: List<Happening>; verdicts?: List<Verdict>; serial?: number };

export type Progress = { done: number; total: number };
export type Expectation = { variant: string; text: string; status: "met" | "failed" | "undecided"; found: string };
export type Outcome = { conclusion: Text; digest: string; runs: number; met: boolean; expectations: List<Expectation> };
export type Mark = { status: "passed" | "failed" | "undecided" | "refused" | "invalid"; reasons: List<Text>; goals: List<Expectation> };
export type Report = { page: string; figures: List<{ title: string; files: { name: string; type: string; text: string }[] }> };

type Call<Request, Answer, Told = never> = { request: Request; answer: Answer; told: Told };
export type Calls = {
  lessons: Call<Record<string, never>, Lesson[]>;
  read: Call<string, { text: string; warning?: Text }>;
  open: Call<Source, Outline>;
  seek: Call<Move, Frame>;
  step: Call<Move, Frame>;
  act: Call<Action, Edit>;
  survey: Call<Source, RunRecord[], RunRecord[]>;
  conclude: Call<Source, Outcome, Progress>;
  judge: Call<{ challenge: Source; text: string }, Mark, Progress>;
  report: Call<Source & { language: Language }, Report, Progress>;
};

type SomeCall = Calls[keyof Calls];
export type Request = { id: number; name: keyof Calls; request: SomeCall["request"] };
export type Reply = { id: number; told?: SomeCall["told"]; answer: SomeCall["answer"]; error?: Text; problems?: Problem[]; crashed?: false } | { crashed: true };
export type Pending = { resolve(answer: SomeCall["answer"]): void; reject(why: Error): void; tell?(told: SomeCall["told"]): void };

// A worker gets Go from wasm_exec.js, and nines from the program.
declare global {
  class Go {
    env: Record<string, string>;
    importObject: WebAssembly.Imports;
    run(instance: WebAssembly.Instance): Promise<void>;
  }
  function nines(name: keyof Calls, request: string, tell: (told: string) => void): string;
}
