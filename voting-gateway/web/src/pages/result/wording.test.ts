import { createElement, type ReactNode } from 'react';
import { expect, it } from 'vitest';
import { sectionOf } from '../../i18n/catalogues';
import { rendered } from '../ruled/testing';
import type { Account } from './account';
import { useSentence } from './Sentences';
import { TiesView } from './TiesView';
import { accountOf } from './testing';
import { Unopened } from './Unopened';

const result = await sectionOf('result', 'en');

const textOf = (node: ReactNode): string => rendered(node, { result }).textContent;

const Sentence = ({ account }: { account: Account }): string => useSentence()(account);
const ADA = { name: 'Ada', votes: 25, mark: 'won', seats: 1 } as const;

it.each<[Partial<Account>, string]>([
  [{ vacant_seats: 2, unfilled_seats: 1 }, 'Elected: Ada. 2 seats stay vacant, and nominations re-open. 1 seat is not filled.'],
  [{ kind: 'lists' }, 'Seats: Ada (1).'],
  [{ verdict: 'no-majority' }, 'Nobody is elected, because nobody reached the required majority.'],
  [{ kind: 'answers', verdict: 'answered' }, 'Decision: Ada.'],
  [{ kind: 'answers', verdict: 'answered', poll: true }, 'Most votes: Ada'],
  [{ kind: 'answers', verdict: 'tied', poll: true }, 'Nothing is decided, because the vote is tied.'],
  [{ kind: 'answers', verdict: 'no-votes', poll: true }, 'Nothing is decided, because no valid votes were cast.'],
  [{ kind: 'answers', verdict: 'tied' }, 'The motion fails, because the vote is tied.'],
  [{ kind: 'answers', verdict: 'no-votes' }, 'Nothing is decided, because no valid votes were cast.'],
  [{ kind: 'motion', verdict: 'no-quorum' }, 'Nothing is decided, because the quorum was not met.'],
  [{ kind: 'motion', verdict: 'rejected', decimals: 1, blank: 10 }, 'Rejected. 2.5 for, 0.3 against, 1 abstention.'],
])('says the verdict, whatever the figures suggest: %j', (fields, sentence) => {
  expect(textOf(createElement(Sentence, { account: accountOf([ADA, { votes: 3 }], fields) }))).toBe(sentence);
});

it('says between whom a lot was drawn', () => {
  const ties: Account['ties'] = [
    { round: 1, between: [0, 1, 2], narrowed_to: [1, 2], stake: 'exclusion', ended_by: 'lot', picked: [2] },
  ];
  const account = accountOf([ADA, { name: 'Ben' }, { name: 'Cleo' }], { ties });
  expect(textOf(createElement(TiesView, { account, hasSteps: true }))).toMatch(
    /Step 2: .* Earlier steps had narrowed the tie to Ben and Cleo\. Excluded by lot: Cleo\. Anyone can check/,
  );
});

it('gives the paper figures of a withheld question in the roll’s decimals', () => {
  const unopened = { contest: 0, ballots: 1, weight: 30, effect: 'decisive' } as const;
  const account = accountOf([ADA], { verdict: 'withheld', decimals: 1, unopened });
  expect(textOf(createElement(Unopened, { account }))).toContain('On paper: Ada 2.5');
});
