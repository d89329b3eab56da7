/**
 * What only some elections show: groups, paper, long texts, candidates' photos and links. The code and texts load as one chunk, and
 * only if an election needs them. A page's content waits for it (ui/Page.tsx), so nobody answers before the terms are there.
 */
import { lazy, type ReactNode, Suspense } from 'react';
import type { Contest, Election } from 'voting-sdk/api/types';
import { rulesOf } from 'voting-sdk/bylaws/rulesOf';
import { ErrorBoundary } from '../../app/ErrorBoundary';
import { withTexts } from '../../i18n/sections';
import { Notice } from '../../ui/Notice';
import { excerptsOf } from '../mistakes/excerpts';
import type { RemarksProps } from '../mistakes/Remarks';
import { relevantCorrections } from '../mistakes/relevant';

export const Extra = lazy(() => withTexts('questions', () => import('../questions/Extra')));

/** What only elections with rules of their own show. */
export const Ruled = lazy(() => withTexts('ruled', () => import('../ruled/Ruled')));

export const mayHaveLinks = (text = ''): boolean => /@|:\/\/|www\./i.test(text);

/** Whether questions differ in who may answer them, or in what a vote weighs. */
export const differsByQuestion = ({ contests }: Pick<Election, 'contests'>): boolean =>
  contests.some(({ audience, by_head: byHead }) => audience || byHead);

/** Returns a text in which addresses are links. */
export const linked = (text: string): ReactNode =>
  mayHaveLinks(text) ? (
    <Suspense fallback={text}>
      <Extra part="linked" text={text} />
    </Suspense>
  ) : (
    text
  );

/** Who may answer a question, and what the user's vote weighs in it. */
export const QuestionTerms = (props: { election: Election; contest: Contest; isAsked: boolean }): ReactNode =>
  differsByQuestion(props.election) && <Extra part="terms" {...props} />;

/** A question's long text and its PDFs. */
export const Wording = ({ contest }: { contest: Contest }): ReactNode =>
  contest.text || contest.attachments?.length ? <Extra part="wording" contest={contest} /> : null;

/** The old and the new words alone. The ballot has changed already, and must not do so unnoticed. */
const BareCorrections = ({ of, question, isLater }: RemarksProps): ReactNode =>
  relevantCorrections(of.corrections, question, isLater).map((correction, at) => {
    const { before, after } = excerptsOf(correction);
    // biome-ignore lint/suspicious/noArrayIndexKey: two corrections may say the same.
    return <Notice key={at} urgent>{`“${before}” → “${after}”`}</Notice>;
  });

/** Corrections, and word of an election that this one replaces or that has replaced it. They may come when no script can load. */
export const Remarks = (props: RemarksProps): ReactNode =>
  (props.of.corrections || props.of.replaces || props.of.replaced_by) && (
    <ErrorBoundary fallback={<BareCorrections {...props} />}>
      <Extra part="remarks" {...props} />
    </ErrorBoundary>
  );

export interface CandidateProps {
  contest: Contest;
  option: number;
  hidden?: boolean;
  /** The tick box, or the name. */
  children: ReactNode;
}

/** Adds an option's photo, statement and links. They stay outside its tick box, so that reading them casts no vote. */
export function Candidate(props: CandidateProps): ReactNode {
  const { contest, option, children } = props;
  const hasMore = contest.presentations?.some((one) => one.option === option) || mayHaveLinks(contest.options[option]?.description);
  const shown = hasMore ? <Extra part="candidate" {...props} /> : children;
  const { lists, ballot } = rulesOf(contest);
  return lists && !ballot ? (
    <Ruled part="list" {...props}>
      {shown}
    </Ruled>
  ) : (
    shown
  );
}
