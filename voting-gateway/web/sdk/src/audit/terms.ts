/** The rules that format versions from 2 on add for an election's charter and its roll (docs/SPEC.md, 21.1 to 21.4, 22 to 24, 30 and 31). */
import { formOf } from '../ballot/form.js';
import { questionOf } from '../ballot/statutes.js';
import { isApplicable } from '../bylaws/applicable.js';
import { asked, hasRules } from '../bylaws/asked.js';
import { baseOf, viewOf } from '../bylaws/views.js';
import { Ceremony, CeremonyRefusal } from '../sealing/ceremony/index.js';
import {
  type Charter,
  encodeCharter,
  formatOf,
  hasCeremony,
  hasKeyTerms,
  hasMeetingTerms,
  isMixed,
  MAX_CHARTER_BYTES,
} from '../sealing/charter.js';
import { MAX_HELD } from './attendance.js';
import { require } from './fault.js';
import { areAcceptable, isQuorum } from './questions.js';

const MAX_MIXED_VOTERS = 100_000n;
const MAX_TRANSLATIONS = 16;

/** Checks a charter that an act with or without terms defines. Returns the ceremony of its shared key, if it has one. */
export function acceptCharter(charter: Charter, hasTerms: boolean, chain: string): Ceremony | null {
  const { definition, terms } = charter;
  const isAcceptable =
    formatOf(charter) > 1 === hasTerms &&
    encodeCharter(charter).length <= MAX_CHARTER_BYTES &&
    !(terms.shortCeremony && terms.sharedKey) &&
    (definition.sealing !== undefined || !hasKeyTerms(terms)) &&
    areAcceptable(terms, definition.contests) &&
    areMeetingTermsAcceptable(charter) &&
    areLanguagesAcceptable(charter) &&
    areBylawsAcceptable(charter) &&
    !(terms.striking && hasMeetingTerms(terms));
  require(isAcceptable, 'life', 'invalid_definition');
  if (!terms.sharedKey) return null;
  require(hasCeremony(charter, chain, terms.sharedKey.setup), 'life', 'invalid_definition');
  try {
    const ceremony = Ceremony.replay(terms.sharedKey);
    require(ceremony.phase === 'done', 'life', 'invalid_definition');
    return ceremony;
  } catch (error) {
    require(!(error instanceof CeremonyRefusal), 'life', 'invalid_definition', { detail: String(error) });
    throw error;
  }
}

function areMeetingTermsAcceptable({ definition: { timing, contests }, terms }: Charter): boolean {
  const { proxies, quorum, vote, paper, questions } = terms;
  const isUpTo = (most: number, number: number): boolean => number >= 1 && number <= most;
  return (
    (!proxies ||
      (isUpTo(MAX_HELD, proxies.most_held) &&
        (proxies.most_percent === null ? !proxies.either : isUpTo(100, proxies.most_percent)))) &&
    (!quorum || (timing === 'officer' && !paper && isQuorum(quorum))) &&
    (vote
      ? timing === 'officer' && !proxies && !quorum && contests.every(({ thresholds }) => thresholds.quorum_percent === 0)
      : questions.every(({ required_majority: majority }) => majority?.base !== 'present'))
  );
}

/** Leaves out the limits on texts, which do not affect the count. */
function areLanguagesAcceptable({ definition, terms: { languages } }: Charter): boolean {
  if (!languages) return true;
  const { original, translations } = languages;
  const codes = translations.map(({ language }) => language);
  const shapeOf = ({ contests }: { contests: readonly { options: readonly unknown[] }[] }): string =>
    contests.map(({ options }) => options.length).join();
  return (
    codes.length >= 1 &&
    codes.length <= MAX_TRANSLATIONS &&
    [original, ...codes].every((code) => /^[a-z]{2,3}$/.test(code)) &&
    codes.every((code, at) => code !== original && code > (codes[at - 1] ?? '')) &&
    translations.every((translation) => shapeOf(translation) === shapeOf(definition))
  );
}

function areBylawsAcceptable({ definition: { contests, sealing }, terms }: Charter): boolean {
  if (!terms.bylaws) return true;
  const ruled = contests.map((contest, at) => asked(contest, terms, at)).filter(hasRules);
  const fitsElection = ({ method, audience, by_head: isByHead, rules: { conditions = [] } }: (typeof ruled)[number]): boolean =>
    conditions.every(
      (condition) =>
        (condition.among === undefined || (terms.audiences.includes(condition.among) && audience === null)) &&
        (terms.vote || (condition.measure !== 'attendance' && baseOf(condition) !== 'present')) &&
        // Neither a pile of paper nor mixed rankings can be added up a second time.
        !(viewOf(condition, isByHead)?.hasSums && (terms.paper || (sealing && formOf(method) === 'ranking'))),
    );
  return (
    terms.bylaws.length === contests.length &&
    ruled.length > 0 &&
    !terms.quorum &&
    ruled.every((one) => isApplicable(one) && fitsElection(one))
  );
}

/** Whether a condition is a share of the roll, so that the roll must be weighed. */
export const needsRollWeight = ({ terms: { bylaws = [] } }: Charter): boolean =>
  bylaws
    .flatMap(({ conditions = [] }) => conditions.map(baseOf))
    .some((base) => base === 'entitled' || base === 'root-of-entitled');

/** Whether everyone must weigh 1. A mix would lose the voters' weights, which only a question by head can do without. */
export const needsEqualWeights = ({ definition: { sealing, contests }, terms }: Charter): boolean =>
  sealing !== undefined && contests.some(({ method }, at) => formOf(method) === 'ranking' && !questionOf(terms, at).by_head);

/** Checks a roll against the limits of the charter's mixed contests, if it has any. */
export function requireMixable(charter: Charter, size: bigint, isUnweighted: boolean): void {
  require(size <= MAX_MIXED_VOTERS || !isMixed(charter.definition), 'life', 'mix_roll');
  require(isUnweighted || !needsEqualWeights(charter), 'life', 'mix_weight');
}
