/** A ballot paper to print. Nothing on it identifies the voter: it depends only on their questions and their weight. */
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import { Scale } from 'voting-sdk/api/scale';
import type { Contest, Election } from 'voting-sdk/api/types';
import { formOf, mayShareRanks } from 'voting-sdk/ballot/form';
import { useVotes } from '../../ui/votes';
import { RuleLines } from '../elections/RuleLines';
import { useRule } from '../vote/words';

interface BallotPaperProps {
  election: Election;
  /** The indices of its questions. */
  contests: number[];
  /** The voter's weight. Without it, the office fills it in by hand. */
  weight?: number;
}

export function BallotPaper({ election, contests: indices, weight }: BallotPaperProps) {
  const t = useTranslations('paper.ballot');
  const contests = currentContests(election).filter((_, index) => indices.includes(index));
  const { scale, plural } = useVotes(Scale.of(election));
  const isWeighted = weight !== scale.one && contests.some(({ by_head: byHead }) => !byHead);
  return (
    <article
      className="stack-wide"
      aria-label={t('title')}
      style={{ breakAfter: 'page', padding: '2rem 0', overflowWrap: 'anywhere' }}
    >
      <header className="stack-tight">
        <h2>{t('of', { title: election.title })}</h2>
        <p>{t('anonymous')}</p>
        {isWeighted && (
          <p style={{ fontWeight: 'bold' }}>{weight === undefined ? t('weightBlank') : t('weight', plural(weight))}</p>
        )}
      </header>
      {contests.map((contest, place) => (
        <Question key={indices[place]} contest={contest} isByHead={isWeighted && contest.by_head === true} />
      ))}
    </article>
  );
}

function Question({ contest, isByHead }: { contest: Contest; isByHead: boolean }) {
  const t = useTranslations('paper.ballot');
  const rule = useRule(contest);
  const { title, text, attachments = [], method, motion, max, options, withdrawn } = contest;
  const form = formOf(method);
  const standing = options.filter((_, option) => !withdrawn.includes(option));
  const ranks = [
    t('rank'),
    max < standing.length && t('rankMost', { max }),
    contest.min > 1 && t('rankLeast', { min: contest.min }),
    t(mayShareRanks(method) ? 'rankShared' : 'rankOnce'),
  ];
  const how = form === 'ranking' ? ranks : [rule, t(form === 'marks' ? 'cross' : 'points')];
  return (
    <section className="stack-tight" style={{ breakInside: 'avoid' }}>
      <h3>{title}</h3>
      {text && <p style={{ whiteSpace: 'pre-line' }}>{text}</p>}
      {attachments.length > 0 && (
        <p className="small">{t('attachments', { names: attachments.map(({ name }) => name).join(', ') })}</p>
      )}
      <p>
        <strong>{[...how, contest.allow_blank && !motion && t('blank'), isByHead && t('byHead')].filter(Boolean).join(' ')}</strong>
      </p>
      <ul className="stack-tight">
        {standing.map(({ name, description }) => (
          <Option key={name} isCrossed={form === 'marks'}>
            {name} {description && <span className="small">{description}</span>}
          </Option>
        ))}
        {motion && <Option isCrossed>{t('abstain')}</Option>}
      </ul>
      <RuleLines contest={contest} withMethod />
    </section>
  );
}

/** An option, after a circle for a cross or a box for a number. */
function Option({ isCrossed, children }: { isCrossed: boolean; children: ReactNode }) {
  return (
    <li style={{ display: 'grid', gridTemplateColumns: 'auto minmax(0, 1fr)', gap: 'var(--s12)', alignItems: 'center' }}>
      <span
        style={{
          width: isCrossed ? '1.75rem' : '2.5rem',
          height: '1.75rem',
          border: '2px solid',
          borderRadius: isCrossed ? '50%' : 0,
        }}
      />
      <span>{children}</span>
    </li>
  );
}
