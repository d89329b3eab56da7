/** What everybody sees of a vote whose figures are held back: its outcome, once the chair has announced it. */
import { useTranslations } from 'use-intl';
import '../../styles/voteResult.css';
import { Section } from '../../i18n/sections';
import { MisleadingSides } from '../result/MisleadingSides';
import { partOf } from '../result/outcome';
import { useWinners } from '../result/Sentences';
import { Verdict as RoundVerdict } from '../result/Verdict';
import type { Meeting, MeetingVote, Verdict } from './api';
import { outcomesAround } from './business';

interface HeldResultProps {
  vote: MeetingVote;
  /** Its meeting, which knows what has happened since. */
  meeting?: Meeting;
  /** Whether the page has stated the outcome of its item further up. */
  isBelowSummary?: boolean;
}

/** It loads its own texts, so a page needs no section for it. */
export function HeldResult(props: HeldResultProps) {
  return (
    <Section name="result">
      <Verdicts {...props} />
    </Section>
  );
}

function Verdicts({ vote: { id, title, verdicts }, meeting, isBelowSummary }: HeldResultProps) {
  const t = useTranslations('result.held');
  const describe = useOutcome();
  if (verdicts === undefined) return <p>{t('waiting')}</p>;
  return (
    <div className="vote-result stack">
      {verdicts.map((verdict, place) => {
        const part = partOf(outcomesAround(meeting, id), id, place);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a contest is identified by its place.
          <div key={place}>
            {(verdicts.length > 1 || verdict.title !== title) && <p className="vote-result-title">{verdict.title}</p>}
            {part ? (
              <RoundVerdict part={part} isBelowSummary={isBelowSummary}>
                {describe(verdict)}
              </RoundVerdict>
            ) : (
              <p className="vote-result-sentence" role="status">
                {describe(verdict)}
              </p>
            )}
            <MisleadingSides sides={verdict.misleading_sides} />
            {verdict.inconclusive && <p>{t('inconclusive')}</p>}
          </div>
        );
      })}
      <p className="muted">{t('verdictOnly')}</p>
    </div>
  );
}

function useOutcome(): (verdict: Verdict) => string {
  const t = useTranslations('result');
  const named = useWinners();
  return ({ outcome, winners }) => {
    const names = winners.map(({ name }) => name);
    if (outcome === 'answered') return named('answered', names);
    // The outcome does not say why, and a quorum may be missed although everyone present has voted.
    if (outcome === 'undecided') return t('held.undecided');
    if (outcome !== 'elected') return t(`sentence.${outcome}`);
    if (winners.every(({ seats }) => seats === 1)) return named('elected', names);
    const lists = winners.map(({ name, seats }) => `${name} (${seats})`);
    return named('seats', lists);
  };
}
