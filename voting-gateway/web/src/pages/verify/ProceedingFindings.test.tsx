import type { ReactNode } from 'react';
import { expect, it } from 'vitest';
import { Scale } from 'voting-sdk/api/scale';
import type { Minuted, MinutedDecision } from 'voting-sdk/audit/minuted';
import type { VoteSummary } from 'voting-sdk/audit/votes';
import { sectionOf } from '../../i18n/catalogues';
import { castFor } from '../result/testing';
import { rendered } from '../ruled/testing';
import { CountFindings } from './CountFindings';
import { ProceedingFindings } from './ProceedingFindings';
import { StatedOutcomes } from './StatedOutcome';
import { VoteFacts } from './VoteFindings';

const verify = await sectionOf('verify', 'en');

const render = (node: ReactNode): HTMLElement => rendered(node, { verify });

const linesOf = (box: Element): (string | null)[] =>
  [...box.querySelectorAll('h4, p, dd:not(:has(p))')].map((line) => line.textContent);
const listed = (...proceedings: Minuted[]) =>
  [...render(<ProceedingFindings proceedings={proceedings} />).querySelectorAll('li')].map(linesOf);

const CHAIRS_WORD = 'Declared by the chair. There are no ballots to check this against.';
const DECISION: MinutedDecision = {
  kind: 'decision',
  title: 'Roof',
  wording: '',
  manner: 'unopposed',
  hands: null,
  ruling: { kind: 'elected', names: ['Ada'] },
  amends: null,
  retraction: null,
};

it('marks every decision as the chair’s word, and keeps those that were taken back', () => {
  const hands = { inFavour: 2, against: 3, abstaining: 1 };
  const retracted: Minuted = {
    ...DECISION,
    manner: 'hands',
    hands,
    ruling: { kind: 'rejected' },
    amends: 'Paint',
    retraction: 'A slip',
  };
  expect(listed(DECISION, retracted)).toEqual([
    ['Decision: Roof', CHAIRS_WORD, 'Without opposition', 'Elected: Ada'],
    [
      'Decision on an amendment to “Paint”',
      'Taken back: “A slip”',
      CHAIRS_WORD,
      'By a show of hands',
      '2 for, 3 against, 1 abstention',
      'Not carried',
    ],
  ]);
});

it('says what the browser has not checked', () => {
  const text = render(<ProceedingFindings proceedings={[DECISION]} />).textContent;
  expect(text).toMatch(/has not checked that a decision had the majority it needed.*voting verify/);
  expect(text).not.toContain('follow the meeting’s rules');
});

it('leads a count with the outcome that the server states, and marks that as unchecked', () => {
  const recount = { missesQuorum: false, elected: [], answers: [], lists: [], drawn: [], awaitsTie: false };
  const question = { contest: 0, title: 'Chair', method: 'plurality' as const, isWithheld: false, recount };
  const box = render(
    <StatedOutcomes value={[castFor('Bob')]}>
      <CountFindings id="e" count={{ edition: 2, report: 'ab12', isRecounted: true, questions: [question] }} />
    </StatedOutcomes>,
  );
  expect([...box.querySelectorAll('strong')].map(({ textContent }) => textContent)).toEqual([castFor('Bob').summary.en]);
  expect(box.textContent).toContain('and was not checked here.From these ballots alone: There is no winner');
});

it('lists amendments and adjournments', () => {
  expect(
    listed(
      { kind: 'amendment', motion: 'Paint', wording: 'Paint it red.', isWithdrawn: true, vote: null },
      { kind: 'adjournment', until: '2030-03-17T12:00:00.000Z', place: 'The barn', wasInquorate: true, beginsSecondCall: true },
    ),
  ).toEqual([
    ['Amendment to “Paint”', 'Paint it red.', 'It was withdrawn.'],
    [expect.stringMatching(/^Adjourned until .*2030/), 'The barn', verify.proceedings.inquorate, verify.proceedings.secondCall],
  ]);
});

it('says beside a vote what the chair has declared', () => {
  const vote: VoteSummary = {
    id: '',
    title: 'Paint',
    phase: 'draft',
    isSecret: false,
    isPrepared: true,
    call: null,
    voted: 0,
    byProxy: 0,
    count: { edition: 1, report: null, isRecounted: false, questions: [] },
    result: null,
  };
  const textOf = (more: Partial<VoteSummary>) => render(<VoteFacts vote={{ ...vote, ...more }} scale={new Scale()} />).textContent;
  const tie = { contest: 0, title: 'Paint', isMotion: true, isWithheld: false, isDecided: true, options: [], blank: 0 };
  const recount = { isCarried: false, missesQuorum: false, elected: null, answers: [], lists: [], drawn: [], awaitsTie: false };
  const question = { contest: 0, title: 'Paint', method: 'plurality' as const, isWithheld: false, recount };
  const count = { edition: 2 as const, report: 'ab12', isRecounted: true, questions: [question] };
  expect(textOf({ count, result: [tie] })).toMatch(/Today’s counting rules apply.*Result fingerprintab12.*Not carried/);
  expect(textOf({ result: [tie] })).toContain('Only the totals were checked here');
  expect(textOf({ isPrepared: false, amends: 'Roof' })).toContain('By name, on an amendment to “Roof”');
  expect(textOf({ isPrepared: false, asAmended: 'Roof' })).toContain('By name, on “Roof” as amended');
  expect(textOf({ isDeclared: true })).toContain('Decided without a ballot, on the chair’s word');
  expect(textOf({ count, result: [{ ...tie, castingVote: { kind: 'carried' } }] })).toMatch(
    /casting vote decided this\. Carried.*From these ballots alone: Not carried/,
  );
  const board = { ...count, questions: [{ ...question, recount: { ...recount, isCarried: undefined, elected: [], vacant: 3 } }] };
  expect(textOf({ count: board, result: [tie] })).toContain('3 seats stay vacant');
  expect(textOf({ count: board, result: [{ ...tie, castingVote: { kind: 'elected', names: ['Ada'] } }] })).not.toContain('vacant');
  expect(textOf({ count, result: [{ ...tie, laterVote: 'Paint (round 2)' }] })).toContain(
    'The question was put again in “Paint (round 2)”.From these ballots alone: Not carried',
  );
  expect(textOf({ result: [tie] })).not.toContain('chair');
  const reversed = { ...count, questions: [{ ...question, misleadingSides: { first: 'No', second: 'Yes' } }] };
  expect(textOf({ count: reversed, result: [tie] })).toContain('votes for “No” count in favour of the motion');
});
