/** Letters to print: one for each voter, with the access code of their voting link. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { useParams } from 'wouter';
import '../../styles/receipt.css';
import { confirmedAtFirst } from '../../api/client';
import type { Election } from 'voting-sdk/api/types';
import { electionQuery } from '../../services/elections';
import { Button } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Notice } from '../../ui/Notice';
import { Checkbox } from '../admin/fields';
import { ElectionFrame } from '../admin/frame/ElectionFrame';
import { VoterPages } from '../admin/frame/VoterPages';
import { reachQuery } from '../admin/service';
import { LettersButton } from '../admin/TaskButton';
import { Sheets } from './Sheets';
import { type Addressee, getAddressees, needsLetter } from './service';

export default function Letters() {
  const { id = '' } = useParams();
  const { data: election } = useQuery(electionQuery(id));
  const locale = useLocale();
  const links = useQuery({ queryKey: ['links', id, locale], queryFn: confirmedAtFirst(() => getAddressees(id, locale)), gcTime: 0 });
  const [choices, setChoices] = useState<Choices>({ forAll: false, withBallots: true });
  const shown = links.data?.filter((link) => choices.forAll || needsLetter(link));
  return (
    <>
      <div className="no-print">
        <ElectionFrame id={id} tab="voters" hasOwnAction servesMeetings>
          {(election) => (
            <div className="stack">
              <VoterPages election={election} page="letters" />
              <Loaded query={links}>{(all) => <Form election={election} links={all} choices={choices} onChange={setChoices} />}</Loaded>
            </div>
          )}
        </ElectionFrame>
      </div>
      {/* Outside the frame, whose spacing would move the addresses out of the envelope's window. */}
      {election && shown && <Sheets election={election} links={shown} withBallots={election.paper !== undefined && choices.withBallots} />}
    </>
  );
}

interface Choices {
  forAll: boolean;
  withBallots: boolean;
}

interface FormProps {
  election: Election;
  links: Addressee[];
  choices: Choices;
  onChange: (choices: Choices) => void;
}

function Form({ election, links, choices, onChange }: FormProps) {
  const t = useTranslations('admin.letters');
  const unreached = links.filter(needsLetter).length;
  const isEmpty = (choices.forAll ? links.length : unreached) === 0;
  return (
    <>
      <h2 className="h3">{t('title')}</h2>
      {election.roll_outdated && <Notice tone="warning" title={t('outdated')} />}
      <p>{t('lead', { count: unreached })}</p>
      <Checkbox
        label={t('forAll', { count: links.length })}
        checked={choices.forAll}
        onChange={(isOn) => onChange({ ...choices, forAll: isOn })}
      />
      {election.paper && (
        <Checkbox
          label={t('withBallots')}
          checked={choices.withBallots}
          onChange={(isOn) => onChange({ ...choices, withBallots: isOn })}
        />
      )}
      <div className="row">
        <Button variant="primary" aria-disabled={isEmpty} onClick={() => print()}>
          {t('print')}
        </Button>
        <PostedButton id={election.id} />
      </div>
      <p className="small muted">{t('secret')}</p>
    </>
  );
}

/** Until the letters are marked as sent, the page Today asks for them. */
function PostedButton({ id }: { id: string }) {
  const { data: reach } = useQuery(reachQuery(id));
  return reach && reach.by_letter > 0 && <LettersButton id={id} out={reach.letters_out < reach.by_letter} />;
}
