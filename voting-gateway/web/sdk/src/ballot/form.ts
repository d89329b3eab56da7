/** The properties of each count method, such as its ballot form (docs/SPEC.md, section 10). */
import { FACTS } from '../api/counting.js';

type Form = 'marks' | 'scores' | 'ranking';

interface MethodFacts {
  form: Form;
  /** Whether options are lists, which win several seats each. */
  lists: boolean;
  /** Whether options may share a rank. */
  equalRanks: boolean;
  oneSeat: boolean;
  /** Whether a ballot marks one option by default. */
  singleChoice: boolean;
}

const FACTS_BY_NAME: Readonly<Record<string, MethodFacts>> = FACTS;
/** A method from a later version is shown as marks. No ballot is cast with it, because its definition cannot be encoded. */
const UNKNOWN: MethodFacts = { form: 'marks', lists: false, equalRanks: false, oneSeat: false, singleChoice: false };

export const factsOf = (method: string): MethodFacts => FACTS_BY_NAME[method] ?? UNKNOWN;
export const formOf = (method: string): Form => factsOf(method).form;
export const isPartyList = (method: string): boolean => factsOf(method).lists;
export const mayShareRanks = (method: string): boolean => factsOf(method).equalRanks;
export const transfersVotes = (method: string): boolean => formOf(method) === 'ranking' && !mayShareRanks(method);
export const usesScores = (method: string): boolean => formOf(method) === 'scores';

/** Whether a method supports a required majority and a turnout quorum. */
export const hasThresholds = (method: string): boolean => formOf(method) !== 'ranking' && !isPartyList(method);
