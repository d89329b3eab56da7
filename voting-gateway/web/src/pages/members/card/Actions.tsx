/** The ways to get a voter's link to them. A step opens in place, because the card may itself be in a dialog. */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { useLocation } from 'wouter';
import { Button } from '../../../ui/Button';
import { CopyButton } from '../../../ui/CopyButton';
import { Notice } from '../../../ui/Notice';
import { toast } from '../../../ui/toasts';
import { AdminProblem } from '../../admin/AdminProblem';
import { replaceLink } from '../../admin/service';
import { urlOf } from '../../letters/addresses';
import { CodeSlip } from '../CodeSlip';
import { type CardVoter, cardPath, handOutLink, type Member, mailLink, refreshMembers } from '../service';
import { AddressForm } from './AddressForm';
import { LinkUse } from './LinkUse';
import { lacksNewLink, mayBeOut } from './newLink';

interface ActionsProps {
  election: string;
  voter: CardVoter;
  member: Member | undefined;
  /** Whether the page's main action is here. */
  isMain: boolean;
  /** Whether their address has just changed, and their link has not. */
  hasMoved: boolean;
}

type Action = 'send' | 'code' | 'letter' | 'address' | 'replace';
type Step = Exclude<Action, 'send' | 'letter'>;

/** Returns what can be done for a voter, the most useful first. */
function actionsFor({ link, undeliverable, postal }: CardVoter): Action[] {
  if (link === 'own-key' || link === 'over' || link === 'struck') return [];
  if (link === 'frozen') return ['address'];
  const byHand: Action[] = postal && link !== 'mailable' ? ['letter', 'code'] : ['code', 'letter'];
  if (link !== 'mailable') return [...byHand, 'address', 'replace'];
  return undeliverable ? ['address', 'send', ...byHand, 'replace'] : ['send', ...byHand, 'address', 'replace'];
}

export function Actions({ election, voter, member, isMain, hasMoved }: ActionsProps): ReactElement | null {
  const t = useTranslations('members.card');
  const queries = useQueryClient();
  const [, navigate] = useLocation();
  const [step, setStep] = useState<Step>();
  const area = useRef<HTMLDivElement>(null);
  const last = useRef<Step>(undefined);
  const { label, language } = voter;
  const onSettled = () => refreshMembers(queries);
  const sending = useMutation({
    mutationFn: () => mailLink(election, label),
    onSuccess: ({ email = '' }) => toast(t('sent', { email })),
    onSettled,
  });
  const showing = useMutation({
    mutationFn: () => handOutLink(election, label),
    onSuccess: () => setStep('code'),
    onSettled,
    gcTime: 0,
  });
  // A step replaces the button that opened it, so the focus goes into the step, and back to that button.
  useEffect(() => {
    const target = step ? 'input, button' : last.current && `[name=${last.current}]`;
    if (target) area.current?.querySelector<HTMLElement>(target)?.focus();
    last.current = step;
  }, [step]);
  const leave = (): void => {
    setStep(undefined);
    showing.reset();
  };
  const start = (action: Action): void => {
    sending.reset();
    showing.reset();
    if (action === 'send') sending.mutate();
    else if (action === 'code') showing.mutate();
    else if (action === 'letter') navigate(`${cardPath(label, election)}&letter`, { state: { letter: { language } } });
    else setStep(action);
  };
  const [first, ...others] = actionsFor(voter);
  if (first === undefined) return null;
  const wasSent = voter.history.some(({ state }) => state === 'sent' || state === 'refused' || state === 'waiting');
  const isLockedOut = lacksNewLink(voter);
  const alsoAt = voter.link_also_at;
  const isExposed = mayBeOut(voter) && (alsoAt !== undefined || hasMoved);
  const send = isLockedOut ? 'sendNew' : wasSent ? 'send' : 'sendFirst';
  const nameOf = (action: Action): string => t(`actions.${action === 'send' ? send : action}`);
  const isBusy = sending.isPending || showing.isPending;
  const isTooOften = sending.error !== null && problemFrom(sending.error).code === 'too_many_requests';
  const error = isTooOften ? null : (sending.error ?? showing.error);
  return (
    <div className="stack" ref={area}>
      {step === 'address' && <AddressForm election={election} voter={voter} member={member} onLeave={leave} />}
      {step === 'replace' && <Replace election={election} voter={voter} onLeave={leave} />}
      {step === 'code' && showing.data && (
        <>
          <CodeSlip election={election} link={showing.data} onExpired={leave} />
          <div className="row">
            <Button variant="primary" onClick={leave}>
              {t('hide')}
            </Button>
            <CopyButton text={urlOf(election, showing.data)} label={t('copy')} />
          </div>
        </>
      )}
      {step === undefined && (
        <div className="stack-tight">
          {isLockedOut && <Notice tone="warning">{t(voter.link_use ? 'replace.pendingUsed' : 'replace.pending')}</Notice>}
          {isLockedOut && <LinkUse voter={voter} />}
          {isExposed && (
            <Notice tone="warning">
              <p>{alsoAt === undefined ? t('exposed.moved') : t('exposed.mailed', { email: alsoAt })}</p>
              <div>
                <Button onClick={() => start('replace')}>{t('exposed.replace')}</Button>
              </div>
            </Notice>
          )}
          <div className="row">
            <Button
              name={first}
              variant={isMain || isLockedOut ? 'primary' : 'secondary'}
              busy={isBusy}
              onClick={() => start(first)}
            >
              {nameOf(first)}
            </Button>
            {others.map((action) => (
              <Button key={action} name={action} variant="quiet" busy={isBusy} onClick={() => start(action)}>
                {nameOf(action)}
              </Button>
            ))}
          </div>
          {others.length > 0 && <p className="small muted">{t('logged')}</p>}
        </div>
      )}
      {isTooOften && (
        <Notice tone="warning" urgent>
          {t('tooOften')}
        </Notice>
      )}
      {error && <AdminProblem error={error} />}
    </div>
  );
}

function Replace({ election, voter, onLeave }: Pick<ActionsProps, 'election' | 'voter'> & { onLeave: () => void }): ReactElement {
  const t = useTranslations('members.card.replace');
  const { label, name } = voter;
  const queries = useQueryClient();
  const replacing = useMutation({
    mutationFn: () => replaceLink(election, label),
    onSuccess: () => {
      toast(t('done'));
      onLeave();
    },
    onSettled: () => refreshMembers(queries),
    gcTime: 0,
  });
  return (
    <>
      <p>{t('body', { name: name || label })}</p>
      <LinkUse voter={voter} />
      <div className="row">
        <Button variant="primary" busy={replacing.isPending} onClick={() => replacing.mutate()}>
          {t('confirm')}
        </Button>
        <Button onClick={onLeave}>{t('keep')}</Button>
      </div>
      {replacing.error && <AdminProblem error={replacing.error} />}
    </>
  );
}
