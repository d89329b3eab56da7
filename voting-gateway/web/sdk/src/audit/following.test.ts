import { expect, it } from 'vitest';
import { laterVoteOn } from './following.js';
import type { VoteReplay } from './vote.js';

type Round = [id: string, follows: string | null, phase: string, questions: string[]];

/** Reads a title and its options, with spaces between them. */
function contestOf(question: string) {
  const [title, ...names] = question.split(' ');
  return { title, options: names.map((name) => ({ name })) };
}

/** Returns what follows each question of the first vote. */
function laterVotes(rounds: Round[], declared: string[] = []): (string | undefined)[] {
  const votes = new Map<string, object>();
  const meeting = { votes, proceedings: { decisionOn: (id: string) => (declared.includes(id) ? {} : undefined) } };
  for (const [id, follows, phase, questions] of rounds) {
    const defined = { title: id, contests: questions.map(contestOf) };
    votes.set(id, { id, phase, meeting, defined, terms: { vote: { follows } } });
  }
  const first = votes.get('first') as VoteReplay;
  return first.defined.contests.map((_, contest) => laterVoteOn(first, contest));
}

const FIRST: Round = ['first', null, 'published', ['Chair', 'Treasurer']];
const CANCELLED: Round = ['second', 'first', 'cancelled', ['Chair']];

it('finds the last round on each question, past a cancelled one', () => {
  expect(laterVotes([FIRST, CANCELLED, ['third', 'second', 'open', ['Chair']]])).toEqual(['third', undefined]);
});

it('passes over a cancelled round, unless the chair has decided in its place', () => {
  expect(laterVotes([FIRST, CANCELLED])).toEqual([undefined, undefined]);
  expect(laterVotes([FIRST, CANCELLED], ['second'])).toEqual(['second', undefined]);
});

it('tells two questions with one title apart by their options', () => {
  const first: Round = ['first', null, 'published', ['Auditor Ada Bob Eve', 'Auditor Cyd Dan']];
  expect(laterVotes([first, ['second', 'first', 'open', ['Auditor Ada Bob']]])).toEqual(['second', undefined]);
});
