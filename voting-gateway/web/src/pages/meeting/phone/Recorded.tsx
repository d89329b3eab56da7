/** What has become of a member's recorded ballots in one vote. Only one that counts looks like success. */
import { queryOptions, useQueries } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import type { Election, Receipt } from 'voting-sdk/api/types';
import { IN_PERSON, type Mandate } from 'voting-sdk/meeting/standing';
import { isSameSlot, isSettled } from 'voting-sdk/vote/castings';
import { isSuccess } from 'voting-sdk/vote/success';
import { fateQuery } from '../../../services/fate';
import { verifiedQuery } from '../../../services/verifyReceipt';
import { Notice } from '../../../ui/Notice';
import { FateNotice, isVoid } from '../../check/FateNotice';
import { useCastings } from '../../vote/useCastings';
import { isLost, type Loss, useReceipts } from './losses';
import { RETRY_MS, type Seat } from './seat';

interface RecordedProps {
  seat: Seat;
  vote: string;
  /** The vote's definition, if it is known and the vote is not cancelled. */
  rules: Pick<Election, 'revote' | 'paper'> | undefined;
  mandates: readonly Mandate[];
  /** The mandates whose ballots are still to be cast. */
  left: readonly Mandate[];
  losses: readonly Loss[];
  /** Whether to tell of the member's own ballot too. */
  withOwn: boolean;
}

const namesOf = (ballots: readonly { for?: string }[]): string => ballots.flatMap((one) => one.for ?? []).join(', ');
const hasOwn = (ballots: readonly { for?: string }[]): boolean => ballots.some((one) => one.for === undefined);

export function Recorded({ seat, vote, rules, mandates, left, losses, withOwn }: RecordedProps): ReactNode {
  const t = useTranslations('phone');
  const castings = useCastings(seat.castings).filter(({ slot }) => slot.vote === vote);
  const receipts = useReceipts(seat, [vote]).filter(
    ({ proxy, receipt }) =>
      (withOwn || proxy !== IN_PERSON) && !isLost(losses, receipt) && !left.some((mandate) => mandate.proxy === proxy),
  );
  const isNew = (proxy: number): boolean => castings.some(({ slot, state }) => slot.proxy === proxy && state.at === 'recorded');
  const fates = useQueries({
    queries: receipts.map(({ proxy, receipt }) => {
      // A whole hall casts at once, so it does not ask about ballots that nothing can replace.
      const isFinal = isNew(proxy) && proxy === IN_PERSON && rules?.revote === 'first-counts' && !rules.paper;
      const mandate = mandates.find((one) => one.proxy === proxy);
      const occasion = [rules === undefined, mandate?.last_sequence, mandate?.in_person, mandate?.standing?.paper];
      return queryOptions({
        ...fateQuery(receipt.ballot_hash, occasion),
        enabled: !isFinal,
        refetchInterval: ({ state }) => (state.error ? RETRY_MS : false),
      });
    }),
  });
  // Casting has verified its own receipts. Those of an earlier visit or of another tab include any that proved nothing.
  const isProven = ({ proof }: Receipt): boolean =>
    castings.some(({ state }) => state.at === 'recorded' && state.receipt.proof === proof);
  const checks = useQueries({
    queries: receipts.map(({ receipt }) => ({ ...verifiedQuery(receipt), enabled: !isProven(receipt) })),
  });
  const held = receipts.map((kept, at) => ({
    ...kept,
    isVerified: isProven(kept.receipt) || checks[at]?.data?.check.verdict === 'recorded',
    fate: fates[at]?.data ?? undefined,
    // An older ballot may have been replaced since, so it waits for the gateway's word.
    isAsking: !isProven(kept.receipt) && fates[at]?.isLoading && !fates[at]?.isFetched,
  }));
  // Whoever was to cast the ballot has done so, and not the member in place of their proxy, or the other way round.
  const isAsAsked = (mandate: Mandate): boolean => (mandate.for === undefined) === mandate.in_person;
  const byOthers = mandates.filter((mandate) => mandate.voted && !isAsAsked(mandate) && !isNew(mandate.proxy));
  const counted = held.filter(
    (kept) =>
      !kept.isAsking &&
      isSuccess({ ...kept, castings: castings.filter(({ slot }) => isSameSlot(slot, kept)) }) &&
      !byOthers.some(({ proxy }) => proxy === kept.proxy),
  );
  const elsewhere = mandates.filter(
    (mandate) => mandate.voted && isAsAsked(mandate) && !held.some(({ proxy }) => proxy === mandate.proxy),
  );
  const others = namesOf(counted);
  const isQuiet = castings.every(isSettled);
  return (
    <>
      {held.map(({ proxy, for: name, fate }) => (
        <Fragment key={proxy}>
          {name !== undefined && isVoid(fate) && <p className="notice-title">{t('form.of', { name })}</p>}
          <FateNotice fate={fate} isOwn={name === undefined} />
        </Fragment>
      ))}
      {isQuiet && counted.length + elsewhere.length > 0 && left.length > 0 && (
        <Notice tone="warning" title={namesOf(left) ? t('ballots.left', { names: namesOf(left) }) : t('ballots.leftOwn')}>
          {hasOwn(counted) && <p>{t('ballots.ownCast')}</p>}
          {others && <p>{t('ballots.othersCast', { names: others })}</p>}
        </Notice>
      )}
      {isQuiet && counted.length > 0 && left.length === 0 && (
        <Notice tone="success" title={hasOwn(counted) ? t('ballots.voted') : t('ballots.votedFor', { names: others })}>
          {hasOwn(counted) && others && <p>{t('ballots.alsoFor', { names: others })}</p>}
        </Notice>
      )}
      {isQuiet && elsewhere.length > 0 && (
        <Notice title={t(hasOwn(elsewhere) ? 'ballots.inYourName' : 'ballots.inTheirName')}>
          {namesOf(elsewhere) && hasOwn(elsewhere) && <p>{t('form.own')}</p>}
          {namesOf(elsewhere) && <p>{t('form.of', { name: namesOf(elsewhere) })}</p>}
          <p>{t('ballots.inYourNameBody')}</p>
        </Notice>
      )}
      {mandates.map(
        ({ proxy, instructed, for: name }) => instructed && name && <p key={proxy}>{t('ballots.instructed', { name })}</p>,
      )}
      {byOthers.map(({ proxy, for: name }) => (
        <p key={proxy}>{name === undefined ? t('ballots.byProxy') : t('ballots.inPerson', { name })}</p>
      ))}
    </>
  );
}
