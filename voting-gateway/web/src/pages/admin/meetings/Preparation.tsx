/** The steps before a meeting: its members, its key, the invitations and the opening. */
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useTranslations } from 'use-intl';
import { isDraft } from 'voting-sdk/api/phases';
import type { Election } from 'voting-sdk/api/types';
import { ButtonLink } from '../../../ui/Button';
import type { Meeting } from '../../meeting/api';
import { SealingCard } from '../../sealed';
import { hasAwaited, hasTrustees, stepOf } from '../../sealed/sealing';
import { TrusteeMail } from '../../trusteeMail';
import { CeremonyActions } from '../CeremonyActions';
import { FillRoll } from '../FillRoll';
import { Fold } from '../fields';
import { LateVoters } from '../LateVoters';
import { LeaveGuard } from '../LeaveGuard';
import { Roll } from '../Roll';
import { AddList } from '../steps/VotersStep';
import { TitledSection } from '../TitledSection';
import { TrusteeLinks } from '../TrusteeLinks';
import { useRollFacts } from '../useRollFacts';
import { hasContent, NO_LIST } from '../voterList';
import { WeightsWarning } from '../WeightsWarning';
import { Advance } from './Advance';
import { useRefresh } from './service';

interface PreparationProps {
  meeting: Meeting;
  /** The same meeting, as the routes for elections describe it. */
  election: Election;
}

/** The roll. It is folded where it shares a page with the agenda. */
export function Members({ meeting: { id, phase, roll }, isFolded = true }: { meeting: Meeting; isFolded?: boolean }) {
  const t = useTranslations('chair.members');
  const isChangeable = isDraft(phase);
  return (
    <TitledSection id="roll" title={t('title')}>
      {isChangeable && <AddMembers id={id} isEmpty={roll.voters === 0} />}
      {roll.voters > 0 && (
        <Fold title={t('list', { count: roll.voters })} isUsed={!isFolded}>
          {(phase === 'scheduled' || phase === 'open') && <LateVoters id={id} />}
          <Roll id={id} isChangeable={isChangeable} />
        </Fold>
      )}
    </TitledSection>
  );
}

function AddMembers({ id, isEmpty }: { id: string; isEmpty: boolean }) {
  const t = useTranslations('chair.members');
  const [list, setList] = useState(NO_LIST);
  // The form folds away only once its first import has finished.
  const [isFirst, setIsFirst] = useState(isEmpty);
  if (isFirst && !isEmpty && !hasContent(list)) setIsFirst(false);
  const queries = useQueryClient();
  const { onRoll } = useRollFacts(id);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the roll's components know nothing of meetings, so follow its size.
  useEffect(() => void queries.invalidateQueries({ queryKey: ['meeting', id] }), [onRoll, id, queries]);
  const sources = (
    <>
      <FillRoll id={id} />
      <AddList id={id} list={list} onList={setList} />
    </>
  );
  return (
    <>
      <LeaveGuard active={hasContent(list)} />
      {isFirst ? (
        sources
      ) : (
        <Fold title={t('add')} isUsed={false}>
          {sources}
        </Fold>
      )}
      <WeightsWarning id={id} />
    </>
  );
}

export function Invitations({ meeting: { id } }: { meeting: Meeting }) {
  const t = useTranslations('chair.prepare');
  return (
    <div className="row">
      <ButtonLink to={`/app/admin/${id}/mail`}>{t('mail')}</ButtonLink>
      <ButtonLink to={`/app/admin/${id}/letters`}>{t('letters')}</ButtonLink>
    </div>
  );
}

/** What takes the meeting a step further. */
export function NextStep({ meeting, election }: PreparationProps) {
  const t = useTranslations('chair.prepare');
  const refresh = useRefresh(meeting.id);
  const { phase, roll } = meeting;
  const sealing = hasTrustees(election) ? election.sealing : undefined;
  const needsKey = sealing !== undefined && isDraft(phase) && sealing.ceremony !== 'done';
  return (
    <TitledSection id="next" title={t(needsKey ? 'keyTitle' : 'title')} className="card stack">
      {!needsKey && (
        <>
          <p>{t(phase === 'scheduled' ? 'announced' : roll.voters === 0 ? 'needsMembers' : 'draft')}</p>
          {phase === 'scheduled' && <Invitations meeting={meeting} />}
          {phase !== 'scheduled' && (
            <div>
              <Advance meeting={meeting} step="open" />
            </div>
          )}
        </>
      )}
      {needsKey && phase === 'draft' && hasAwaited(sealing) && <TrusteeLinks title={meeting.title} sealing={sealing} />}
      {needsKey && phase === 'draft' && !hasAwaited(sealing) && <p>{t(roll.voters === 0 ? 'needsMembers' : 'ceremony.body')}</p>}
      {needsKey && stepOf(sealing) !== null && <CeremonyActions election={election} sealing={sealing} onChanged={refresh} />}
      {needsKey && stepOf(sealing) !== null && <SealingCard election={election} />}
      {needsKey && <TrusteeMail election={election} />}
    </TitledSection>
  );
}
