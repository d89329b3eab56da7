/** The nominations of an election or a meeting, for a member or a nominee. */
import { type ReactNode, useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { serverNow } from '../../api/http';
import { useAccount } from '../../session';
import { Button, ButtonLink } from '../../ui/Button';
import { Details } from '../../ui/Details';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Page } from '../../ui/Page';
import { inFull } from '../meeting/notice/parts';
import { WayBack } from '../shortLink';
import { ballotPath, editPath, proposePath } from './addresses';
import { CallRules, useStageText } from './CallWords';
import { Card, EndButton } from './Card';
import { isOpen, kindOf, needsOf, type Part, partsOf, reservedFor } from './facts';
import { ReservedSeats } from './ReservedSeats';
import { SendingNotice } from './SendingNotice';
import { useSending } from './sending';
import { consent, type Nomination, type NominationList } from './service';
import { Prose } from './Words';

export function Overview({ list }: { list: NominationList }): ReactNode {
  const t = useTranslations('nominate');
  const stage = useStageText(list);
  const isMember = list.me?.member === true;
  const asked = list.nominations.filter(({ mine, status }) => mine.may_accept && status === 'proposed');
  const parts = partsOf(list).filter(({ nominations }) => isMember || nominations.length > 0);
  const hasOwn = list.nominations.some(({ mine }) => mine.nominee || mine.proposer);
  const next = isMember && <WhatNext list={list} />;
  return (
    <Page title={t('title')} over={<p className="muted">{list.title}</p>} lead={stage} narrow>
      <SendingNotice />
      {/* The header names only those who have signed in. */}
      {list.me && !isMember && <p className="field-legend">{t('forNominee', { name: list.me.name })}</p>}
      {asked.map((nomination, place) => (
        <Asked key={nomination.number} list={list} nomination={nomination} isMain={place === 0} />
      ))}
      {!isOpen(list) && next}
      {isOpen(list) && list.call.message && <Prose text={list.call.message} />}
      {parts.map((part) => (
        <PartView
          key={part.post ?? 0}
          list={list}
          part={{ ...part, nominations: part.nominations.filter((one) => !asked.includes(one)) }}
          hasOthers={part.nominations.some((one) => asked.includes(one))}
          isMain={parts.length === 1 && !hasOwn}
        />
      ))}
      {isOpen(list) && next}
      <Details title={t('rules.title')}>
        <CallRules list={list} />
        <p>{t('privacy')}</p>
      </Details>
      <WayBack />
    </Page>
  );
}

/** Asks a nominee whether they stand. */
function Asked({ list, nomination, isMain }: { list: NominationList; nomination: Nomination; isMain: boolean }): ReactNode {
  const t = useTranslations('nominate.asked');
  const id = useId();
  const [, navigate] = useLocation();
  const { number, post, proposer } = nomination;
  const { send, isBusy } = useSending();
  const title = list.posts.find((one) => one.number === post)?.title ?? '';
  const [seats, setSeats] = useState<string[]>([]);
  const accept = (): void =>
    send(
      `${t('accept')}: ${title}`,
      (access) => consent(access, number, { accepted: true, stands_for: seats.length > 0 ? seats : undefined }),
      () => navigate(editPath(list.election, number)),
    );
  return (
    <section className="card stack election-toVote" aria-labelledby={id}>
      <h2 id={id} className="h3">
        {t('title')}
      </h2>
      <p>{proposer?.name ? t('by', { name: proposer.name, title }) : t('for', { title })}</p>
      <ReservedSeats offered={reservedFor(list, post)} chosen={seats} onChange={setSeats} />
      <p>{t('consent')}</p>
      <div className="row">
        <Button variant={isMain ? 'primary' : 'secondary'} large className="stretch" busy={isBusy} onClick={accept}>
          {t('accept')}
        </Button>
        <EndButton nomination={nomination} act="decline" onEnded={() => document.querySelector('h1')?.focus()} />
      </div>
    </section>
  );
}

interface PartProps {
  list: NominationList;
  part: Part;
  /** Whether it has nominations that are shown elsewhere on the page. */
  hasOthers: boolean;
  isMain: boolean;
}

function PartView({ list, part, hasOthers, isMain }: PartProps): ReactNode {
  const t = useTranslations('nominate');
  const region = useRegion();
  const id = useId();
  const { post, title = t('motions'), seats = 1, nominations } = part;
  const kind = kindOf(part);
  const { may_propose: mayPropose, supporters } = needsOf(list, part);
  const { candidates = [], outcome } = list.posts.find(({ number }) => number === post) ?? {};
  // The organiser may have entered candidates whom nobody had to propose.
  const entered = list.me?.member ? candidates.filter((name) => !nominations.some((one) => one.name === name)) : [];
  const action = t('propose.begin', { kind });
  const facts = [
    seats > 1 && t('seats', { count: seats }),
    isOpen(list) && supporters > 0 && t('rules.supporters', { kind, count: supporters }),
  ];
  const isEmpty = nominations.length + entered.length === 0;
  if (isEmpty && hasOthers && !mayPropose) return null;
  return (
    <section className="stack" aria-labelledby={id}>
      <div>
        <h2 id={id} className="h3">
          {title}
        </h2>
        {facts.some(Boolean) && <p className="muted small">{facts.filter(Boolean).join(' ')}</p>}
      </div>
      {list.stage === 'closed' && outcome && outcome !== 'contested' && outcome !== 'must-extend' && (
        <p>{t(`outcomes.${outcome}`, { meeting: String(list.meeting) })}</p>
      )}
      {entered.length > 0 && <p>{t('entered', { names: formatList(entered, region) })}</p>}
      {isEmpty && !hasOthers && outcome !== 'vacant' && <p className="muted">{t('none', { kind })}</p>}
      {nominations.length > 0 && (
        <ul className="stack">
          {nominations.map((nomination) => (
            <Card key={nomination.number} list={list} nomination={nomination} />
          ))}
        </ul>
      )}
      {mayPropose && (
        <div>
          <ButtonLink
            to={proposePath(list.election, post)}
            variant={isMain ? 'primary' : 'secondary'}
            label={post === undefined ? undefined : `${action}: ${title}`}
          >
            {action}
          </ButtonLink>
        </div>
      )}
    </section>
  );
}

/** Says when members vote, and that they need no other link for it. */
function WhatNext({ list }: { list: NominationList }): ReactNode {
  const t = useTranslations('nominate.next');
  const id = useId();
  const region = useRegion();
  const hasLink = useAccount()?.election_id !== undefined;
  const { election, opens_at: opens, announced } = list;
  const meeting = String(list.meeting);
  const isAhead = opens !== undefined && Date.parse(opens) > serverNow();
  const when = isAhead ? t('opens', { meeting, at: inFull(opens, region) }) : !announced && t('later', { meeting });
  return (
    <section className="stack-tight" aria-labelledby={id}>
      <h2 id={id} className="h3">
        {t('title')}
      </h2>
      <p>{list.nothing_to_vote_on ? t('noVote') : [when, t(hasLink ? 'sameLink' : 'sameAccount')].filter(Boolean).join(' ')}</p>
      {announced && (
        <div>
          <ButtonLink to={ballotPath(election)} variant={isOpen(list) ? 'secondary' : 'primary'}>
            {t('go', { meeting })}
          </ButtonLink>
        </div>
      )}
    </section>
  );
}
