/** Blank ballot papers to print: one version for each combination of questions that voters have. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election, Schemas } from 'voting-sdk/api/types';
import { electionQuery } from '../../services/elections';
import { Button, ButtonLink } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { SelectField } from '../admin/fields';
import { ElectionFrame } from '../admin/frame/ElectionFrame';
import { VoterPages } from '../admin/frame/VoterPages';
import { areFewBallots } from '../sealed/sealing';
import { BallotPaper } from './BallotPaper';
import { BallotRuler } from './BallotRuler';
import { versionsQuery } from './service';

export function Ballots({ id }: { id: string }) {
  const { data: election } = useQuery(electionQuery(id));
  const query = useQuery(versionsQuery(id));
  const [chosen, setChosen] = useState('0');
  const version = query.data?.versions[Number(chosen)];
  return (
    <>
      <div className="no-print">
        <ElectionFrame id={id} tab="voters" hasOwnAction servesMeetings>
          {(election) => (
            <div className="stack">
              <VoterPages election={election} page="paper" />
              <Loaded query={query}>
                {({ versions }) => <Form election={election} versions={versions} chosen={chosen} onChoose={setChosen} />}
              </Loaded>
            </div>
          )}
        </ElectionFrame>
      </div>
      {election && version && (
        <BallotRuler election={election}>
          {(divide) => <BallotPaper election={election} contests={version.contests} weight={version.weight} divide={divide} />}
        </BallotRuler>
      )}
    </>
  );
}

interface FormProps {
  election: Election;
  versions: Schemas['PaperVersion'][];
  chosen: string;
  onChoose: (version: string) => void;
}

function Form({ election, versions, chosen, onChoose }: FormProps) {
  const t = useTranslations('paper');
  const version = versions[Number(chosen)];
  const options = versions.map(({ contests, voters }, at) => ({
    value: String(at),
    label: t('print.version', { count: voters, titles: contests.map((contest) => election.contests[contest]?.title).join(', ') }),
  }));
  const home = `/app/admin/${election.id}`;
  return (
    <>
      <h2 className="h3">{t('print.title')}</h2>
      <p>{t(version ? 'print.lead' : 'print.noVoters')}</p>
      {isDraft(election.phase) && <Notice tone="warning">{t('print.draft')}</Notice>}
      {versions.length > 1 && (
        <SelectField
          label={t('print.versions')}
          hint={t('print.versionsHint')}
          value={chosen}
          options={options}
          onChange={onChoose}
        />
      )}
      {version && versions.length > 1 && areFewBallots(version.voters) && (
        <Notice tone="warning">{t('print.rare', { count: version.voters })}</Notice>
      )}
      {version && version.weight === undefined && <Notice tone="warning">{t('print.weights')}</Notice>}
      <div className="row">
        <Button variant="primary" aria-disabled={!version} onClick={() => print()}>
          {t('print.action')}
        </Button>
        {!isDraft(election.phase) && <ButtonLink to={`${home}/letters`}>{t('print.letters')}</ButtonLink>}
      </div>
    </>
  );
}
