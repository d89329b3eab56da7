import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { Contest, Election } from 'voting-sdk/api/types';
import { isolate } from '../../ui/format';
import { useVotes } from '../../ui/votes';
import { Attachments, LinkedText } from '../files';
import { weightIn } from './weight';

interface TermsProps {
  election: Election;
  contest: Contest;
}

/** What the user's vote weighs in one question. */
export function Weight({ election, contest, isAsked }: TermsProps & { isAsked?: boolean }): ReactNode {
  const t = useTranslations('questions.weight');
  const { votes, plural } = useVotes(Scale.of(election));
  const weight = weightIn(election, contest, isAsked);
  if (weight === null) return null;
  if (typeof weight === 'string') return <p className="small">{t(weight)}</p>;
  const { own, all } = weight;
  return <p className="small">{all === undefined ? t('own', plural(own)) : t('ownOf', { count: votes(own), all: votes(all) })}</p>;
}

/** Who may answer a question, and with what weight. A voter's own weight is left out where they may not answer. */
export function Terms({ election, contest, isAsked }: TermsProps & { isAsked: boolean }): ReactNode {
  const t = useTranslations('questions');
  const { audience } = contest;
  const least = election.sealing?.min_ballots ?? 1;
  return (
    <>
      {audience && (
        <p className="small">
          {t('audience', { name: isolate(audience.name), count: audience.voters })} {least > 1 && t('least', { least })}
        </p>
      )}
      <Weight election={election} contest={contest} isAsked={isAsked} />
    </>
  );
}

/** A question's long text and its PDFs. */
export function Wording({ contest: { text, attachments } }: { contest: Contest }): ReactNode {
  return (
    <div className="stack">
      {text && (
        <p style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere', unicodeBidi: 'plaintext' }}>
          <LinkedText text={text} />
        </p>
      )}
      {/* The space is reserved, so that the answers below do not move when the buttons arrive. */}
      {attachments?.length ? (
        <div style={{ minHeight: `calc(${attachments.length} * (var(--target) + var(--s8)))` }}>
          <Attachments list={attachments} />
        </div>
      ) : null}
    </div>
  );
}
