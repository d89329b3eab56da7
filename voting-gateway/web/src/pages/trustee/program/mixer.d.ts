/* tslint:disable */
/* eslint-disable */

/**
 * An election whose bundle has passed every check, and in which voting has ended.
 */
export class ClosedElection {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Mixes or decrypts, whichever is due from the trustee with this secret key. A mix that was interrupted is resumed.
     */
    steps(key: Uint8Array | number[], seed: Uint8Array | number[], listener: { progress(done: number, of: number): void }): Steps;
    /**
     * Verifies a bundle. It must be of the network with the digest `genesis`, and have the election with this `charter`, which
     * may be a vote of the bundle's meeting.
     */
    constructor(bundle: Uint8Array | number[], genesis: string, charter: Uint8Array | number[], seed: Uint8Array | number[], listener: { progress(done: number, of: number): void });
    /**
     * Names the set of ballots that would be decrypted.
     */
    readonly ballotsHash: string;
    /**
     * The number of ballots that count.
     */
    readonly ballots: number;
    /**
     * Whether the ledger was restored to a phase before the close.
     */
    readonly isRestored: boolean;
    /**
     * The strikes from the roll, in order.
     */
    readonly strikes: Strike[];
    /**
     * The number of tested seals.
     */
    readonly tests: number;
}

/**
 * Why the trustee must not go on.
 */
export class Refusal {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * The code of one of the verifier's checks, or of a fault in `verify.faults` of the page's texts.
     */
    readonly code: string;
    /**
     * An explanation for experts, in English.
     */
    readonly detail: string;
}

/**
 * What a trustee sends now.
 */
export class Steps {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Whether any of them helps to decrypt. A mix reveals nothing.
     */
    readonly decrypts: boolean;
    /**
     * Signed entries in base64. Each must be recorded before the next is sent.
     */
    readonly entries: string[];
}

/**
 * Voters who were struck from the roll together.
 */
export class Strike {
    private constructor();
    free(): void;
    [Symbol.dispose](): void;
    /**
     * How many ballots that took out of the count.
     */
    readonly ballots: number;
    /**
     * The public reason.
     */
    readonly reason: string;
    /**
     * How many they are.
     */
    readonly voters: number;
}

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_closedelection_free: (a: number, b: number) => void;
    readonly __wbg_get_closedelection_ballots: (a: number) => number;
    readonly __wbg_get_closedelection_ballotsHash: (a: number) => [number, number];
    readonly __wbg_get_closedelection_isRestored: (a: number) => number;
    readonly __wbg_get_closedelection_strikes: (a: number) => [number, number];
    readonly __wbg_get_closedelection_tests: (a: number) => number;
    readonly __wbg_get_refusal_code: (a: number) => [number, number];
    readonly __wbg_get_refusal_detail: (a: number) => [number, number];
    readonly __wbg_get_steps_decrypts: (a: number) => number;
    readonly __wbg_get_steps_entries: (a: number) => [number, number];
    readonly __wbg_get_strike_ballots: (a: number) => number;
    readonly __wbg_get_strike_reason: (a: number) => [number, number];
    readonly __wbg_get_strike_voters: (a: number) => number;
    readonly __wbg_refusal_free: (a: number, b: number) => void;
    readonly __wbg_steps_free: (a: number, b: number) => void;
    readonly __wbg_strike_free: (a: number, b: number) => void;
    readonly closedelection_steps: (a: number, b: number, c: number, d: number, e: number, f: any) => [number, number, number];
    readonly closedelection_verify: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number, i: any) => [number, number, number];
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __externref_drop_slice: (a: number, b: number) => void;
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
