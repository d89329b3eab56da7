/** One nomination for the office: its state, what it lacks, and the decision. The rest is folded. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { HOME } from '../../../basePath';
import { Button } from '../../../ui/Button';
import { CopyButton } from '../../../ui/CopyButton';
import { formatDateTime } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { toast } from '../../../ui/toasts';
import { listPath } from '../../nominations/addresses';
import { hasEnded, isMotion, kindOf, lackOf, needsOf, partsOf } from '../../nominations/facts';
import { NomineePhoto } from '../../nominations/NomineePhoto';
import { consent, type Nomination, type NominationList, support, useChange, withdraw } from '../../nominations/service';
import { focusError, Prose } from '../../nominations/Words';
import { AdminProblem } from '../AdminProblem';
import { TextArea } from '../fields';
import { ChangeDialog, focusOn, Opener } from './Asking';
import { PaperSeats, PaperSupporter, PaperWords } from './PaperDialogs';
import { decide, getNomineeLink } from './service';

interface RowProps {
  list: NominationList;
  nomination: Nomination;
}

type Party = NonNullable<Nomination['proposer']>;

const idOf = ({ number }: Nomination): string => `nomination-${number}`;

const nameOf = ({ name, label, email }: Party): string => name || label || email || '';

export function Row({ list, nomination }: RowProps): ReactNode {
  const t = useTranslations('nominations.row');
  const [isOpen, setIsOpen] = useState(false);
  const { status, reason, nominee } = nomination;
  const name = nomination.name || (nominee ? nameOf(nominee) : '');
  const id = idOf(nomination);
  const admitting = useChange(async (access) => {
    await decide(access, nomination, true);
    toast(t('admittedSaid', { name }));
    focusOn(id);
  });
  const isRunning = list.stage !== 'closed';
  const inOrder = partsOf(list).flatMap((part) => part.nominations);
  const isNext = nomination === inOrder.find((one) => one.status === 'ready');
  const canAdmit = status === 'ready' || (status === 'refused' && lacksOf(list, nomination).length === 0);
  return (
    <li>
      <div>
        <h3 id={id} className="task-name" tabIndex={-1}>
          {name}
        </h3>
        <p className="small muted">
          <State list={list} nomination={nomination} /> {reason && t('reason', { reason })}
        </p>
        {nominee?.outside !== undefined && (
          <p className="small">
            <b>{t('outside', { group: nominee.outside })}</b>
          </p>
        )}
      </div>
      <div className="row">
        {isRunning && canAdmit && (
          <Button
            variant={isNext ? 'primary' : 'secondary'}
            aria-label={`${t('admit')}: ${name}`}
            busy={admitting.isPending}
            onClick={() => admitting.mutate()}
          >
            {t('admit')}
          </Button>
        )}
        {isRunning && !hasEnded(nomination) && (
          <Opener label={t('refuse')} about={name} variant="quiet">
            {(leave) => <Refusal nomination={nomination} name={name} onLeave={leave} />}
          </Opener>
        )}
        <Button variant="quiet" aria-label={`${t('details')}: ${name}`} aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {t('details')}
        </Button>
      </div>
      {(isOpen || admitting.error) && (
        <div className="stack" style={{ flexBasis: '100%', minWidth: 0, padding: 'var(--s8) 0' }}>
          {admitting.error && <AdminProblem error={admitting.error} />}
          {isOpen && <Facts list={list} nomination={nomination} />}
          {isOpen && isRunning && <Records list={list} nomination={nomination} />}
        </div>
      )}
    </li>
  );
}

function lacksOf(list: NominationList, nomination: Nomination): ('consent' | 'support')[] {
  const lacksConsent = !isMotion(nomination) && nomination.nominee?.at === undefined;
  return [...(lacksConsent ? (['consent'] as const) : []), ...(lackOf(list, nomination) > 0 ? (['support'] as const) : [])];
}

function State({ list, nomination }: RowProps): ReactNode {
  const t = useTranslations('nominations.row');
  const { status, support: count, text, photo } = nomination;
  const isWaiting = status === 'proposed' || status === 'collecting';
  const needed = needsOf(list, nomination).supporters;
  const lacks =
    isWaiting || status === 'lapsed' ? lacksOf(list, nomination).map((lack) => t(`lacks.${lack}`, { count, needed })) : [];
  // Neither is required, but the office may want to ask for them before the ballot is fixed.
  const isBare = !isMotion(nomination) && (status === 'ready' || status === 'admitted') && list.stage !== 'closed';
  const extra = isBare && (!text || !photo) && t(`without.${text ? 'photo' : photo ? 'statement' : 'both'}`);
  const state = !isWaiting && t(`states.${status}`);
  return [state, ...lacks, extra].filter(Boolean).join(' ');
}

function Refusal({ nomination, name, onLeave }: { nomination: Nomination; name: string; onLeave: () => void }): ReactNode {
  const t = useTranslations('nominations.row');
  const [reason, setReason] = useState('');
  const [isTried, setIsTried] = useState(false);
  const isEmpty = reason.trim() === '';
  const isReady = (): boolean => {
    setIsTried(true);
    if (isEmpty) focusError();
    return !isEmpty;
  };
  return (
    <ChangeDialog
      title={t('refuseAsk', { name })}
      action={t('refuse')}
      run={(access) => decide(access, nomination, false, reason.trim())}
      isReady={isReady}
      focusId={idOf(nomination)}
      onLeave={onLeave}
    >
      <TextArea
        label={t('why')}
        hint={t('whyHint', { kind: kindOf(nomination) })}
        error={isTried && isEmpty ? t('noReason') : undefined}
        rows={3}
        value={reason}
        onChange={setReason}
      />
    </ChangeDialog>
  );
}

function Facts({ list, nomination }: RowProps): ReactNode {
  const t = useTranslations('nominations.row');
  const region = useRegion();
  const { number, text, proposer, nominee, supporters = [], status } = nomination;
  const removing = useChange((access, label?: string) => support(access, number, { given: false, label }));
  const words = (party: Party): string => {
    const { name, label, email, at, on_paper: isOnPaper, groups = [] } = party;
    const notes = [
      name && (label ?? email),
      ...groups.map(({ column, value }) => `${column}: ${value}`),
      at && formatDateTime(at, region),
      isOnPaper && t('onPaper'),
    ].filter(Boolean);
    return notes.length > 0 ? `${nameOf(party)} (${notes.join(' · ')})` : nameOf(party);
  };
  const isChangeable = list.stage !== 'closed' && status !== 'admitted' && !hasEnded(nomination);
  return (
    <>
      <NomineePhoto nomination={nomination} />
      {text && <Prose text={text} />}
      <dl className="facts small">
        {nominee && (
          <>
            <dt>{t(nominee.label === undefined ? 'outsider' : 'nominee')}</dt>
            <dd>{words(nominee)}</dd>
          </>
        )}
        {nomination.stands_for && <dt>{t('reserved')}</dt>}
        {nomination.stands_for && <dd>{nomination.stands_for.map((seat) => seat.replace('=', ': ')).join(', ')}</dd>}
        <dt>{t('proposer')}</dt>
        <dd>{proposer ? words(proposer) : t('byOffice')}</dd>
        {supporters.length > 0 && <dt>{t('supporters')}</dt>}
        {supporters.length > 0 && (
          <dd>
            <ul>
              {supporters.map((one) => (
                <li key={`${one.label} ${one.at}`}>
                  {words(one)} {one.uncounted && <b>{t(`uncounted.${one.uncounted}`)}</b>}{' '}
                  {one.outside !== undefined && t('outside', { group: one.outside })}{' '}
                  {isChangeable && one.on_paper && one.label !== undefined && (
                    <button
                      type="button"
                      className="link-button"
                      aria-label={`${t('remove')}: ${nameOf(one)}`}
                      onClick={() => removing.mutate(one.label)}
                    >
                      {t('remove')}
                    </button>
                  )}
                </li>
              ))}
            </ul>
          </dd>
        )}
      </dl>
      {removing.error && <AdminProblem error={removing.error} />}
    </>
  );
}

/** What the office can record for people who sent it on paper. */
function Records({ list, nomination }: RowProps): ReactNode {
  const t = useTranslations('nominations.paper');
  const { number, name, status, nominee } = nomination;
  const kind = kindOf(nomination);
  const focusId = idOf(nomination);
  const linking = useChange((access) => getNomineeLink(access, number));
  const isLive = !hasEnded(nomination);
  const [seats, setSeats] = useState<string[]>([]);
  const accepted = { accepted: true, stands_for: seats.length > 0 ? seats : undefined };
  const confirmed = (act: 'accept' | 'decline' | 'withdraw'): ReactNode => (
    <Opener label={t(`${act}.action`)}>
      {(leave) => (
        <ChangeDialog
          title={t(`${act}.ask`, { name })}
          action={t(`${act}.action`)}
          run={(access) =>
            act === 'withdraw'
              ? withdraw(access, number)
              : consent(access, number, { ...(act === 'accept' ? accepted : { accepted: false }), on_paper: true })
          }
          focusId={focusId}
          onLeave={leave}
        >
          <p>{t(`${act}.body`)}</p>
          {act === 'accept' && <PaperSeats list={list} post={nomination.post} chosen={seats} onChange={setSeats} />}
        </ChangeDialog>
      )}
    </Opener>
  );
  return (
    <>
      <div className="row small">
        {(status === 'proposed' || status === 'declined') && confirmed('accept')}
        {isLive && status !== 'admitted' && needsOf(list, nomination).supporters > 0 && (
          <Opener label={t('addSupporter')}>
            {(leave) => <PaperSupporter list={list} nomination={nomination} focusId={focusId} onLeave={leave} />}
          </Opener>
        )}
        {isLive && (kind === 'candidate' || status !== 'admitted') && (
          <Opener label={t('edit', { kind })}>
            {(leave) => <PaperWords list={list} nomination={nomination} focusId={focusId} onLeave={leave} />}
          </Opener>
        )}
        {isLive && kind === 'candidate' && confirmed('decline')}
        {isLive && status !== 'admitted' && confirmed('withdraw')}
        {isLive && nominee && nominee.label === undefined && (
          <Button busy={linking.isPending} onClick={() => linking.mutate()}>
            {t('link')}
          </Button>
        )}
      </div>
      {linking.data && <OwnLink url={linking.data.url ?? `${HOME}${listPath(list.election)}#${linking.data.token}`} />}
      {linking.error && <AdminProblem error={linking.error} />}
    </>
  );
}

function OwnLink({ url }: { url: string }): ReactNode {
  const t = useTranslations('nominations.paper');
  return (
    <div className="stack-tight" role="status">
      <p>{t('linkHint')}</p>
      <p className="mono small">{url}</p>
      <div>
        <CopyButton text={url} label={t('copyLink')} />
      </div>
    </div>
  );
}
