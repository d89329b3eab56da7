/** What the terms add to a contest. It is apart from `statutes.ts`, so that a page can read it without the terms' encoding. */
export const COMPARISONS = ['more-than', 'at-least'] as const;
export const BASES = ['cast', 'with-abstentions', 'entitled', 'present'] as const;

export interface RequiredMajority {
  numerator: number;
  denominator: number;
  comparison: (typeof COMPARISONS)[number];
  base: (typeof BASES)[number];
}

export interface Attachment {
  name: string;
  sha256: string;
  bytes: number;
}

/** The SHA-256 hashes of a candidate's photo and statement. */
export interface Presentation {
  option: number;
  photo: string | null;
  statement: string | null;
}

/** What the terms add to a contest. */
export interface Question {
  motion: boolean;
  text: string;
  attachments: Attachment[];
  /** A majority that the contest's thresholds cannot express. */
  required_majority: RequiredMajority | null;
  /** The option that means re-open nominations. */
  reopen: number | null;
  /** An index into the audiences. Without one, everyone may answer. */
  audience: number | null;
  by_head: boolean;
  presentations: Presentation[];
}

export const PLAIN_QUESTION: Question = {
  motion: false,
  text: '',
  attachments: [],
  required_majority: null,
  reopen: null,
  audience: null,
  by_head: false,
  presentations: [],
};

export const questionOf = ({ questions }: { questions: readonly Question[] }, contest: number): Question =>
  questions[contest] ?? PLAIN_QUESTION;
