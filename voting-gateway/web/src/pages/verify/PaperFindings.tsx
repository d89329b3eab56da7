/** Says which part of a result no proof covers. */
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import type { PaperSummary } from 'voting-sdk/audit/summary';
import { Notice } from '../../ui/Notice';

export function PaperFindings({ election, paper }: { election: Election; paper: PaperSummary }) {
  const t = useTranslations('verify.paper');
  const { marked, isSettled, counted, replaced, setAside, contests, unopened = [], uncounted = [] } = paper;
  const titleOf = (contest: number): string => election.contests[contest]?.title ?? '';
  if (!isSettled) return <p>{t('unsettled', { count: marked })}</p>;
  return (
    <Notice tone="info" title={t('title', { count: counted })}>
      {counted > 0 && <p>{t('limits')}</p>}
      {replaced > 0 && <p>{t('replaced', { count: replaced })}</p>}
      {setAside > 0 && <p>{t('setAside', { count: setAside })}</p>}
      {contests.map(({ contest, ballots: count, tellers }) => {
        const title = titleOf(contest);
        return (
          <p key={contest}>
            {tellers ? t('agreed', { title, count, first: tellers[0], second: tellers[1] }) : t('awaited', { title, count })}
          </p>
        );
      })}
      {unopened.map(({ contest, ballots: count }) => (
        <p key={contest}>{t('unopened', { title: titleOf(contest), count })}</p>
      ))}
      {uncounted.map(({ contest, ballots: count }) => (
        <p key={contest}>{t('uncounted', { title: titleOf(contest), count })}</p>
      ))}
    </Notice>
  );
}
