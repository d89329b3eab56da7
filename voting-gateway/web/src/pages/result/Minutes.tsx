/** The minutes of an election, to print and sign. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/elections.css';
import '../../styles/result.css';
import type { Election, ElectionResult } from 'voting-sdk/api/types';
import { HOME } from '../../basePath';
import { currentContests } from 'voting-sdk/api/elections';
import { electionQuery } from '../../services/elections';
import { resultsQuery } from '../../services/results';
import { Button } from '../../ui/Button';
import { formatDateTime, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { LoadedPage } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Page } from '../../ui/Page';
import { linked } from '../elections/Extras';
import { Restores } from '../elections/Restores';
import { RollExtensions } from '../elections/RollExtensions';
import { WithdrawnOptions } from '../elections/WithdrawnOptions';
import { ContestView } from './ContestView';
import { Level } from './Level';
import { Sentences } from './Sentences';
import { SignatureLines } from './SignatureLines';
import { useInvalid } from './useInvalid';

export default function Minutes() {
  const { id = '' } = useParams();
  const t = useTranslations('minutes');
  const election = useQuery(electionQuery(id));
  const result = useQuery(resultsQuery(id));
  return (
    <LoadedPage query={election} title={t('back')}>
      {(election) => <LoadedPage query={result} title={election.title}>{(result) => <Sheet election={election} result={result} />}</LoadedPage>}
    </LoadedPage>
  );
}

function Sheet({ election, result }: { election: Election; result: ElectionResult }) {
  const t = useTranslations('minutes');
  const region = useRegion();
  const invalid = useInvalid(election, result);
  const { id, title, opened_at: opened, closed_at: closed } = election;
  const back = { to: `/app/elections/${id}/result`, label: t('back') };
  if (!result.final) {
    return (
      <Page title={t('title', { title })} back={back}>
        <Notice title={t('notYet')} />
      </Page>
    );
  }
  const at = (iso: string | undefined): string => (iso ? formatDateTime(iso, region) : '–');
  return (
    <Page title={t('title', { title })} lead={linked(election.description)} back={back}>
      <div className="no-print">
        <Button variant="primary" onClick={() => print()}>
          {t('print')}
        </Button>
      </div>
      <Sentences election={election} result={result} />
      <Restores election={election} />
      <dl className="facts">
        <dt>{t('voting')}</dt>
        <dd>{t('fromTo', { from: at(opened), to: at(closed) })}</dd>
        <dt>{t('entitled')}</dt>
        <dd>{formatNumber(election.roll_size, region)}</dd>
        <RollExtensions extensions={election.roll_extensions} />
        <WithdrawnOptions withdrawals={election.withdrawals} />
        <dt>{t('voted')}</dt>
        <dd>{t('votedOf', { voted: formatNumber(result.total_votes, region), roll: formatNumber(election.roll_size, region) })}</dd>
        <dt>{t('ballots')}</dt>
        <dd>
          <Level election={election} />
        </dd>
        <dt>{t('verify')}</dt>
        <dd>
          {t('verifyHow', { address: `${HOME}/app/elections/${id}/board` })}
          {result.report && (
            <>
              <br />
              <span className="mono small">{result.report}</span>
            </>
          )}
        </dd>
      </dl>
      {result.contests.map((contest, place) => (
        <ContestView key={place} contest={contest} definition={currentContests(election)[place]} final withWording invalid={invalid[place]} />
      ))}
      <SignatureLines labels={[t('place'), t('chair'), t('secretary')]} />
    </Page>
  );
}
