/** The nominations that have come in, with the office's next step. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useId } from 'react';
import { useTranslations } from 'use-intl';
import { Button, ButtonLink } from '../../../ui/Button';
import { Details } from '../../../ui/Details';
import { formatDateTime, formatList } from '../../../ui/format';
import { useRegion } from '../../../ui/hooks';
import { Icon } from '../../../ui/Icon';
import { Notice } from '../../../ui/Notice';
import { saveFile } from '../../../ui/saveFile';
import { toast } from '../../../ui/toasts';
import { callMailingQuery, mailingsQuery } from '../../mail/service';
import { CallRules, useStageText } from '../../nominations/CallWords';
import { isOpen, kindOf, type Part, partsOf } from '../../nominations/facts';
import { type Access, type NominationList, useChange } from '../../nominations/service';
import { AdminProblem } from '../AdminProblem';
import { reachQuery } from '../service';
import { ChangeDialog, Opener } from './Asking';
import { Closing } from './Closing';
import { PaperNomination } from './PaperDialogs';
import { Row } from './Row';
import { callOff, getRecord, mailCall } from './service';

interface ProgressProps {
  list: NominationList;
  /** Leads to the call's form. */
  onChange: () => void;
}

export function Progress({ list, onChange }: ProgressProps): ReactNode {
  const t = useTranslations('nominations');
  const stage = useStageText(list, formatDateTime);
  const isClosed = list.stage === 'closed';
  return (
    <div className="two-columns">
      <div className="stack-wide">
        <section className="stack" aria-labelledby="nominations">
          <div className="stack-tight">
            <h2 id="nominations" className="h3" tabIndex={-1}>
              {t('title')}
            </h2>
            <p>{list.stage === 'deciding' ? t('deciding') : stage}</p>
          </div>
          {list.nothing_to_vote_on && <Notice>{t('nothingToVoteOn')}</Notice>}
          {isClosed ? <Record list={list} /> : <Steps list={list} onChange={onChange} />}
        </section>
        {partsOf(list).map((part) => (
          <PartRows key={part.post ?? 0} list={list} part={part} />
        ))}
      </div>
      <aside className="stack" aria-labelledby="rules">
        <div className="card stack-tight small">
          <h2 id="rules" className="field-legend">
            {t('call.theRules')}
          </h2>
          <CallRules list={list} />
        </div>
        {!isClosed && <Tools list={list} onChange={onChange} />}
      </aside>
    </div>
  );
}

/** Sending the call, and closing. Whichever is due is the main action. */
function Steps({ list, onChange }: ProgressProps): ReactNode {
  const t = useTranslations('nominations');
  const { election: id, mailed_at: mailedAt, stage } = list;
  const { data: reach } = useQuery(reachQuery(id));
  const { data: mails } = useQuery(mailingsQuery(id));
  if (!reach || !mails) return null;
  const isCalling = stage === 'proposing';
  const canMail = isCalling && mails.can_send && reach.by_mail > 0;
  const canPrint = isCalling && reach.by_letter > 0;
  const isSent = mailedAt !== undefined || list.nominations.length > 0;
  const isDeciding = list.nominations.some(({ status }) => status === 'ready');
  const main = isDeciding ? 'admit' : canMail && !mailedAt ? 'mail' : canPrint && !isSent ? 'letters' : 'close';
  const variantOf = (step: typeof main) => (step === main && (step !== 'close' || !isOpen(list)) ? 'primary' : 'secondary');
  const mail = (access: Access) => mailCall(access).then(() => toast(t('mail.said')));
  return (
    <>
      {isCalling && !isSent && <p className="muted">{t('notSent')}</p>}
      {isCalling && mailedAt && list.mailing !== undefined && <Delivery id={id} mailing={list.mailing} at={mailedAt} />}
      <div className="row">
        {canMail && (
          <Opener label={t(mailedAt ? 'mail.again' : 'mail.action')} variant={variantOf('mail')}>
            {(leave) => (
              <ChangeDialog title={t('mail.ask')} action={t('mail.send')} run={mail} onLeave={leave}>
                <p>{t('mail.body', { count: reach.by_mail })}</p>
                {mailedAt && <p>{t('mail.last')}</p>}
                {reach.by_letter > 0 && <p>{t('mail.letters', { count: reach.by_letter })}</p>}
              </ChangeDialog>
            )}
          </Opener>
        )}
        {canPrint && (
          <ButtonLink to={`/app/admin/${id}/nominations/letters`} variant={variantOf('letters')}>
            {t('letters.begin', { count: reach.by_letter })}
          </ButtonLink>
        )}
        <Opener label={t('close.action')} variant={variantOf('close')}>
          {(leave) => <Closing list={list} onExtend={onChange} onLeave={leave} />}
        </Opener>
      </div>
    </>
  );
}

/** How the call went, in a line. The tab Messages has the details. */
function Delivery({ id, mailing, at }: { id: string; mailing: number; at: string }): ReactNode {
  const t = useTranslations('nominations.mail');
  const region = useRegion();
  const { data } = useQuery(callMailingQuery(id, mailing));
  const { sent = 0, waiting = 0, refused = 0 } = data?.mailing.counts ?? {};
  // Those who wait include members without an address, who get no mail, so their number would mislead.
  const counts = data
    ? [t('sent', { count: sent }), waiting > 0 && t('waiting'), refused > 0 && t('refused', { count: refused })]
    : [];
  return <p className="muted">{[t('at', { at: formatDateTime(at, region) }), ...counts].filter(Boolean).join(' ')}</p>;
}

function Record({ list: { election, record_hash: hash } }: { list: NominationList }): ReactNode {
  const t = useTranslations('nominations.record');
  const loading = useChange(async (access) => {
    const text = JSON.stringify(await getRecord(access), null, 2);
    saveFile(new Blob([text], { type: 'application/json' }), `nominations-${election}.json`);
  });
  if (hash === undefined) return null;
  return (
    <>
      <p className="muted">{t('hint')}</p>
      <div>
        <Button busy={loading.isPending} onClick={() => loading.mutate()}>
          <Icon name="download" />
          {t('download')}
        </Button>
      </div>
      {loading.error && <AdminProblem error={loading.error} />}
      <Details>
        <p className="small">
          {t('hash')} <span className="mono">{hash}</span>
        </p>
      </Details>
    </>
  );
}

function PartRows({ list, part }: { list: NominationList; part: Part }): ReactNode {
  const t = useTranslations();
  const id = useId();
  const region = useRegion();
  const { title = t('nominate.motions'), nominations } = part;
  const post = list.posts.find(({ number }) => number === part.post);
  const entered = post?.candidates.filter((name) => !nominations.some((one) => one.name === name)) ?? [];
  const outcome = list.stage === 'closed' ? post?.outcome : undefined;
  return (
    <section className="stack-tight" aria-labelledby={id}>
      <div className="spread spread-centred">
        <h2 id={id} className="h3">
          {title}
        </h2>
        {post && <p className="small muted">{t('nominations.close.post', { count: post.candidates.length, seats: post.seats })}</p>}
      </div>
      {outcome && outcome !== 'contested' && outcome !== 'must-extend' && (
        <p>{t(`nominate.outcomes.${outcome}`, { meeting: String(list.meeting) })}</p>
      )}
      {entered.length > 0 && <p>{t('nominate.entered', { names: formatList(entered, region) })}</p>}
      {nominations.length > 0 ? (
        <ul className="rows">
          {nominations.map((nomination) => (
            <Row key={nomination.number} list={list} nomination={nomination} />
          ))}
        </ul>
      ) : (
        outcome !== 'vacant' && <p className="muted">{t('nominate.none', { kind: kindOf(part) })}</p>
      )}
    </section>
  );
}

function Tools({ list, onChange }: ProgressProps): ReactNode {
  const t = useTranslations('nominations');
  return (
    <div className="stack-tight">
      <Button onClick={onChange}>{t('call.change')}</Button>
      <Opener label={t('paper.begin')}>{(leave) => <PaperNomination list={list} onLeave={leave} />}</Opener>
      <Opener label={t('off.action')} variant="quiet" className="danger-text">
        {(leave) => (
          <ChangeDialog title={t('off.ask')} action={t('off.action')} run={callOff} onLeave={leave}>
            <p>{t('off.body', { count: list.nominations.length })}</p>
          </ChangeDialog>
        )}
      </Opener>
    </div>
  );
}
