/** One nomination, as a member or its nominee sees it, with what they can do about it. */
import { type ReactNode, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { Button, ButtonLink } from '../../ui/Button';
import { Dialog } from '../../ui/Dialog';
import { Icon } from '../../ui/Icon';
import { toast } from '../../ui/toasts';
import { editPath } from './addresses';
import { hasEnded, isMotion, kindOf, lackOf, needsOf, reservedFor } from './facts';
import { NomineePhoto } from './NomineePhoto';
import { ReservedSeats } from './ReservedSeats';
import { useSending } from './sending';
import { consent, type Nomination, type NominationList, support, withdraw } from './service';
import { Prose } from './Words';

/** A motion up to this many characters is shown at once. */
const SHORT_MOTION = 400;

interface CardProps {
  list: NominationList;
  nomination: Nomination;
}

/** Where two supporters are enough, people speak of a proposer and a seconder. */
const isSeconded = (list: NominationList, nomination: Nomination): boolean => needsOf(list, nomination).supporters <= 2;

export function Card({ list, nomination }: CardProps): ReactNode {
  const t = useTranslations('nominate');
  const heading = useRef<HTMLHeadingElement>(null);
  const { name, text, reason, mine } = nomination;
  const kind = kindOf(nomination);
  const backer = isSeconded(list, nomination) ? 'seconder' : 'supporter';
  const part = mine.nominee ? 'nominee' : mine.proposer ? 'proposer' : mine.supports ? backer : undefined;
  const label = t('card.read', { kind });
  return (
    <li className="card stack">
      <div className="row" style={{ flexWrap: 'nowrap' }}>
        <NomineePhoto nomination={nomination} />
        <div>
          <h3 ref={heading} className="field-legend" tabIndex={-1} dir="auto">
            {name}
          </h3>
          <p className="muted small">
            <Status list={list} nomination={nomination} />
          </p>
        </div>
      </div>
      {reason && <p>{t('card.reason', { reason })}</p>}
      {isMotion(nomination) && text.length <= SHORT_MOTION ? (
        <Prose text={text} />
      ) : (
        text && (
          <details className="more">
            <summary aria-label={`${label}: ${name}`}>{label}</summary>
            <Prose text={text} />
          </details>
        )
      )}
      {part && !hasEnded(nomination) && (
        <p className="small" style={{ display: 'flex', alignItems: 'center', gap: 'var(--s8)' }}>
          <Icon name="check" /> {t(`card.own.${part}`, { kind })}
        </p>
      )}
      {mine.nominee && mine.may_edit && ['collecting', 'ready'].includes(nomination.status) && (
        <OwnSeats list={list} nomination={nomination} />
      )}
      {/* The button that was pressed goes away, so the name takes the focus. */}
      <Actions list={list} nomination={nomination} onEnded={() => heading.current?.focus()} />
    </li>
  );
}

/** Lets a nominee change which reserved seats they stand for. That is a new consent. */
function OwnSeats({ list, nomination }: CardProps): ReactNode {
  const t = useTranslations('nominate');
  const { send } = useSending();
  const { number, name, post, stands_for: chosen = [] } = nomination;
  const offered = reservedFor(list, post);
  const change = (seats: string[]): void =>
    send(
      `${t('edit.save')}: ${name}`,
      (access) => consent(access, number, { accepted: true, stands_for: seats }),
      () => toast(t('said.saved')),
    );
  // An edit of the draft can change the capitals of a seat's label.
  const ticked = offered.filter((seat) => chosen.some((own) => own.toLowerCase() === seat.toLowerCase()));
  return <ReservedSeats offered={offered} chosen={ticked} onChange={change} />;
}

function Status({ list, nomination }: CardProps): ReactNode {
  const t = useTranslations('nominate.status');
  const { status } = nomination;
  if (status === 'admitted' && list.meeting && isMotion(nomination)) return t('onAgenda');
  const count = lackOf(list, nomination);
  return t(status === 'collecting' && isSeconded(list, nomination) ? 'unseconded' : status, { count });
}

function Actions({ list, nomination, onEnded }: CardProps & { onEnded: () => void }): ReactNode {
  const t = useTranslations('nominate');
  const [, navigate] = useLocation();
  const { number, name, text, photo, status, revision, mine } = nomination;
  const kind = kindOf(nomination);
  const needed = needsOf(list, nomination).supporters;
  const { send, isBusy } = useSending();
  const edit = editPath(list.election, number);
  // A proposer takes back the whole nomination, rather than their support.
  const canSupport = mine.may_support && needed > 0 && !(mine.proposer && mine.supports);
  const canStandDown = mine.nominee && status !== 'proposed' && !hasEnded(nomination) && list.stage !== 'closed';
  const obstacle = needed > 0 && !mine.nominee && !hasEnded(nomination) && list.stage !== 'closed' && mine.obstacle;
  const supportLabel = t(mine.supports ? 'card.takeBack' : isSeconded(list, nomination) ? 'card.second' : 'card.support', { kind });
  const toggleSupport = (): void =>
    send(
      `${supportLabel}: ${name}`,
      (access) => support(access, number, { given: !mine.supports, revision }),
      ({ mine }) => toast(t(mine.supports ? 'said.supported' : 'said.tookBack')),
    );
  const standAfterAll = (): void =>
    send(
      t('card.standAfterAll'),
      (access) => consent(access, number, { accepted: true }),
      () => navigate(edit),
    );
  const buttons = [
    canSupport && (
      <Button
        key="support"
        variant={mine.supports ? 'quiet' : 'secondary'}
        aria-label={`${supportLabel}: ${name}`}
        busy={isBusy}
        onClick={toggleSupport}
      >
        {supportLabel}
      </Button>
    ),
    mine.may_accept && status === 'declined' && (
      <Button key="accept" busy={isBusy} onClick={standAfterAll}>
        {t('card.standAfterAll')}
      </Button>
    ),
    mine.may_edit && status !== 'proposed' && (
      <ButtonLink key="edit" to={edit}>
        {t(text || photo ? 'card.edit' : 'card.complete', { kind })}
      </ButtonLink>
    ),
    (canStandDown || (mine.may_withdraw && !mine.nominee)) && (
      <EndButton key="end" nomination={nomination} act={canStandDown ? 'standDown' : 'withdraw'} onEnded={onEnded} />
    ),
  ].filter(Boolean);
  return (
    <>
      {obstacle && <p className="small muted">{t(`obstacles.${obstacle}`, { kind })}</p>}
      {buttons.length > 0 && <div className="row">{buttons}</div>}
    </>
  );
}

interface EndButtonProps {
  nomination: Nomination;
  act: 'decline' | 'standDown' | 'withdraw';
  onEnded?: () => void;
}

/** Ends a nomination, after asking. */
export function EndButton({ nomination, act, onEnded }: EndButtonProps): ReactNode {
  const t = useTranslations();
  const [isAsking, setIsAsking] = useState(false);
  const { number, name } = nomination;
  const values = { name, kind: kindOf(nomination) };
  const close = (): void => setIsAsking(false);
  const { send, isBusy } = useSending();
  const action = t(`nominate.end.${act}.action`);
  const label = act === 'withdraw' ? `${action}: ${name}` : action;
  const end = (): void => {
    close();
    send(
      label,
      (access) => (act === 'withdraw' ? withdraw(access, number) : consent(access, number, { accepted: false })),
      () => {
        toast(t(`nominate.end.${act}.said`));
        setTimeout(() => onEnded?.());
      },
    );
  };
  return (
    <>
      <Button variant="quiet" aria-label={label} busy={isBusy} onClick={() => setIsAsking(true)}>
        {action}
      </Button>
      <Dialog
        open={isAsking}
        title={t(`nominate.end.${act}.ask`, values)}
        onDismiss={close}
        actions={
          <>
            <Button variant="primary" onClick={end}>
              {action}
            </Button>
            <Button onClick={close}>{t('common.cancel')}</Button>
          </>
        }
      >
        <p>{t(`nominate.end.${act}.body`, values)}</p>
      </Dialog>
    </>
  );
}
