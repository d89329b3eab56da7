/**
 * Recognizes a motion by its yes/no options. A tied motion fails, whereas a tie between candidates is decided by lot. The word
 * lists match voting-core/count/src/question.rs.
 */
import type { TieRule } from 'voting-sdk/api/types';

export const ANSWERS: readonly (readonly string[])[] = [
  [
    ...['yes', 'no', 'aye', 'nay', 'for', 'against', 'in favour', 'in favor', 'opposed', 'approve', 'reject', 'accept', 'agree'],
    ...['disagree', 'abstain', 'abstention', 'i abstain'],
  ],
  [
    ...['ja', 'nein', 'dafür', 'dagegen', 'zustimmung', 'ablehnung', 'ich stimme zu', 'ich lehne ab', 'annehmen', 'ablehnen'],
    ...['enthaltung', 'ich enthalte mich'],
  ],
  ['oui', 'non', 'pour', 'contre', "d'accord", "pas d'accord", 'abstention', "je m'abstiens"],
  ['sí', 'si', 'no', 'a favor', 'en contra', 'de acuerdo', 'en desacuerdo', 'abstención', 'me abstengo'],
  ['sì', 'si', 'no', 'a favore', 'contro', 'favorevole', 'contrario', 'astensione', 'astenuto', 'mi astengo'],
  ['ie', 'na', 'nage', 'ydw', 'nac ydw', 'o blaid', 'yn erbyn', 'cytuno', 'anghytuno', 'ymatal'],
];

const ALL_ANSWERS = new Set(ANSWERS.flat());
const normalize = (name: string): string => name.trim().replace(/[.!]+$/, '').replaceAll('’', "'").toLowerCase();

export const isMotion = (names: readonly string[]): boolean => names.length > 0 && names.every((name) => ALL_ANSWERS.has(normalize(name)));

/** Returns the default tie rule for these options. */
export const defaultTies = (names: readonly string[]): TieRule => (isMotion(names) ? 'fail' : 'lot');
