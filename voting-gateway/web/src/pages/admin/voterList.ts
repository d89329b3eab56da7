/** A voter list before it is imported. */
import { VOTER_LIST_FIELDS } from 'voting-sdk/api/names';
import type { Schemas } from 'voting-sdk/api/types';

export interface VoterList {
  /** Typed, or pasted from the clipboard. */
  text: string;
  /** Or a file of any kind, which the gateway reads. */
  file: File | null;
  /** How to read it. */
  choices: Partial<Schemas['ListChoices']>;
  /** The headings that it has without any choices, by which choices are remembered. Null until it has been read once. */
  headings: string[] | null;
  /** Whether the choices come from an earlier upload. */
  isRemembered: boolean;
}

export const NO_LIST: VoterList = { text: '', file: null, choices: {}, headings: null, isRemembered: false };

export const hasContent = ({ text, file }: VoterList): boolean => file !== null || text.trim() !== '';

/** The API's names for the meanings of a column. `-` ignores the column. */
export const FIELDS = ['-', ...VOTER_LIST_FIELDS] as const;
