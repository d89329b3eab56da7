/** The page of one election: its contests, its end and the link to the ballot. */
import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Link, Redirect, useParams } from 'wouter';
import '../styles/elections.css';
import type { Contest, Election as ElectionModel } from 'voting-sdk/api/types';
import { useRefetchOnChange } from '../app/phaseUpdates';
import { currentContests } from 'voting-sdk/api/elections';
import { electionQuery } from '../services/elections';
import { Details } from '../ui/Details';
import { LoadedPage } from '../ui/Loaded';
import { Page } from '../ui/Page';
import { RollExtensions } from './elections/RollExtensions';
import { Candidate, Extra, linked, QuestionTerms, Remarks, Ruled, Wording } from './elections/Extras';
import { Facts } from './elections/Facts';
import { FrozenRoll } from './elections/FrozenRoll';
import { allWithdrawals, WithdrawnOptions } from './elections/WithdrawnOptions';
import { GoneElection, MissingBallots } from './elections/Restores';
import { Restores } from './restore/Restores';
import { RuleLines } from './elections/RuleLines';
import { Start } from './elections/Start';
import { Erased } from './erasure';
import { PartnerNote } from './partner';
import { SealingCard } from './sealed';
import { pollInterval } from './sealed/sealing';
import { WayBack } from './shortLink';
import { useTranslated } from './elections/useTranslated';
import { EarlierFate } from './vote/EarlierFate';
import { OptionWords } from './vote/OptionWords';
import { Unsettled } from './vote/Unsettled';

export default function Election() {
  const { id = '' } = useParams();
  const t = useTranslations('election');
  const query = useQuery({ ...electionQuery(id), refetchInterval: ({ state }) => pollInterval(state.data) });
  return (
    <LoadedPage query={query} title={t('title')} ifNotFound={<GoneElection id={id} />}>
      {(election) => (election.meeting ? <Redirect to={`/app/meetings/${election.meeting}`} replace /> : <About election={election} />)}
    </LoadedPage>
  );
}

function About({ election: original }: { election: ElectionModel }) {
  const t = useTranslations();
  const election = useTranslated(original);
  const path = `/app/elections/${election.id}`;
  // Those who can vote read of the partner beside the button.
  const namesPartner = ['can-vote', 'not-signed-in'].includes(election.standing?.status ?? '');
  // A strike, a cancellation and a paper ballot have notices of their own.
  const tellsFate = ['can-vote-again', 'closed'].includes(election.standing?.status ?? '') && !election.standing?.paper;
  useRefetchOnChange(election);
  return (
    <Page title={election.title} lead={linked(election.description)} back={{ to: '/app/elections', label: t('nav.elections') }} narrow>
      <Unsettled id={election.id} />
      {tellsFate && <EarlierFate election={election} />}
      <MissingBallots election={election} />
      <Start election={election} path={path} />
      {election.standing?.status !== 'can-vote' && <WayBack />}
      <Remarks of={election} />
      {election.proxies && <Extra part="proxies" election={election} />}
      <PartnerNote election={election} parts={namesPartner ? ['alarms'] : ['sentence', 'alarms']} />
      <Restores election={election} />
      {election.struck && <Ruled part="strikes" election={election} />}
      <Erased election={election} />
      <section className="stack-tight" aria-labelledby="questions">
        <h2 id="questions" className="h3">
          {t('election.questions')}
        </h2>
        {currentContests(election).map((contest, place) => (
          <Question key={place} election={election} contest={contest} place={place} isAsked={election.standing?.contests[place] ?? false} />
        ))}
      </section>
      {election.roll_extensions.length + allWithdrawals(election).length > 0 && (
        <dl className="facts">
          <WithdrawnOptions withdrawals={allWithdrawals(election)} />
          <RollExtensions extensions={election.roll_extensions} />
        </dl>
      )}
      <div>
        <Details title={t('election.facts')}>
          <Facts election={election} />
        </Details>
        <Details>
          <p>
            <Link href={`${path}/board`}>{t('election.board')}</Link>
          </p>
          {election.frozen_roll !== undefined && (
            <dl className="facts">
              <FrozenRoll root={election.frozen_roll} />
            </dl>
          )}
          <SealingCard election={election} />
        </Details>
      </div>
    </Page>
  );
}

interface QuestionProps {
  election: ElectionModel;
  contest: Contest;
  place: number;
  isAsked: boolean;
}

/** A collapsed preview of a contest's options and rules. */
function Question({ election, contest, place, isAsked }: QuestionProps) {
  const t = useTranslations();
  return (
    <Details title={contest.title === election.title ? t('election.choices') : contest.title}>
      <Wording contest={contest} />
      <QuestionTerms election={election} contest={contest} isAsked={isAsked} />
      <ul className="candidates">
        {contest.options.map((_, option) => (
          <li key={option}>
            <Candidate contest={contest} option={option}>
              <div>
                <OptionWords contest={contest} option={option} />
              </div>
            </Candidate>
          </li>
        ))}
        {contest.motion && <li className="option-name">{t('vote.abstain')}</li>}
      </ul>
      <RuleLines contest={contest} withMethod />
      {contest.rules && <Ruled part="rules" id={election.id} place={place} />}
    </Details>
  );
}
