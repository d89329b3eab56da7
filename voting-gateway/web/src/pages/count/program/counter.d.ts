/* tslint:disable */
/* eslint-disable */

import type { Majority, Method as CountMethodId, QuorumBase as QuorumOf, TieRule as Ties } from 'voting-sdk/api/types';

type Format = string;


/**
 * A group of identical ballots.
 */
export interface SampleBallot {
    count: string;
    says: Choices;
}

/**
 * A note on a file.
 */
export interface Remark {
    /**
     * The observation, as an English sentence.
     */
    what: string;
    advice: PageAdvice | null;
}

/**
 * A summary of a parsed file.
 */
export interface FileSummary {
    /**
     * The requested or guessed count method.
     */
    method: CountMethodId;
    taken_for: string;
    format: Format;
    is_workbook: boolean;
    title: string;
    seats: number | null;
    candidates: string[];
    /**
     * Names of the candidates that the file marks as withdrawn.
     */
    withdrawn: string[];
    /**
     * Whether an entry such as `Write-in` pools the votes for many people.
     */
    has_write_ins: boolean;
    /**
     * Numbers are strings because they can exceed JavaScript's safe integers.
     */
    ballots: string;
    lines: string;
    first: SampleBallot[];
    notes: Remark[];
}

/**
 * Options for reading and counting a file. Missing fields take their defaults.
 */
export interface CountOptions {
    method?: CountMethodId;
    candidates?: string[];
    candidate_columns?: string[];
    rank_columns?: string[];
    weight_column?: string;
    sheet?: string;
    contest?: string;
    seats?: number;
    withdrawn?: string[];
    majority?: Majority;
    quorum_percent?: number;
    quorum_of?: QuorumOf;
    ties?: Ties;
    roll?: number;
    is_weighted?: boolean;
    roll_weight?: number;
    max_score?: number;
    seed?: string;
    title?: string;
    /**
     * The name of a [`Statute`].
     */
    rules?: string;
    /**
     * Values by the name of their [`Setting`].
     */
    settings?: Partial<Record<string, string>>;
    /**
     * Comma-separated names.
     */
    tie_order?: string;
    write_ins?: 'exclude' | 'keep';
    repeated?: 'ignore' | 'exhaust';
    best?: 'lowest' | 'highest';
    subject?: 'election' | 'motion';
    /**
     * The answer that supports a motion.
     */
    in_favour?: string;
}

/**
 * The reports of a count. The page reads the winners from `json`.
 */
export interface Report {
    notes: Remark[];
    text: string;
    page: string;
    json: string;
}

/**
 * The response to any request.
 */
export type Answer<T> = { ok: T } | { refused: Refusal };

/**
 * What the user can do. Each kind but `text` has its words in `count.advice`.
 */
export type PageAdvice = { kind: "text"; text: string } | { kind: "seats"; most: number } | { kind: "one-seat" } | { kind: "other-method" } | { kind: "count-as-scores" } | { kind: "count-as-approvals" } | { kind: "no-thresholds" } | { kind: "enter-roll" } | { kind: "correct-roll" } | { kind: "withdraw-fewer" } | { kind: "complete-tie-order" } | { kind: "ties-by-lot" } | { kind: "ties-or-order" } | { kind: "no-statute" } | { kind: "unranked-last" } | { kind: "unranked-no-opinion" } | { kind: "spell-alike" } | { kind: "tidy-columns" } | { kind: "highest-is-best" } | { kind: "end-at-repeats" };

/**
 * Why a file was not read or counted.
 */
export interface Refusal {
    reason: RefusalReason;
    /**
     * The option that resolves an ambiguity.
     */
    setting: 'method' | 'candidates' | 'candidate-columns' | 'rank-columns' | 'weight-column' | 'sheet' | 'contest' | 'best' | 'for' | null;
    /**
     * Its possible values.
     */
    choices: string[];
    /**
     * The values to preselect.
     */
    usual: string[];
    /**
     * The columns that may have the voters' weights. Naming the columns of votes would leave them out, so the page asks first.
     */
    weights: string[];
    format: Format | null;
    is_workbook: boolean;
    line: number | null;
    /**
     * The problem, as an English sentence.
     */
    what: string;
    advice: PageAdvice | null;
}

export type Choices = { ranks: (string[] | null)[] } | { scores: [string, number][] };

export type RefusalReason = "wrong" | "ambiguous" | "unknown" | "large" | "rules";


/**
 * A ballot file that the user has opened.
 */
export class Opened {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Counts the file and returns the reports.
     */
    count(request: string): string;
    /**
     * Opens a file from its name and content.
     */
    constructor(name: string, bytes: Uint8Array | number[]);
    /**
     * Parses the file and returns a preview.
     */
    read(request: string): string;
}

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_opened_free: (a: number, b: number) => void;
    readonly opened_count: (a: number, b: number, c: number) => [number, number];
    readonly opened_new: (a: number, b: number, c: number, d: number) => number;
    readonly opened_read: (a: number, b: number, c: number) => [number, number];
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
