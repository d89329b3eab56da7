/** The partner's copy of the ledger: to verify in the browser, to download, and its technical details. */
import { type UseQueryResult, useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import { Problem, problemFrom } from 'voting-sdk/api/problem';
import type { Election } from 'voting-sdk/api/types';
import '../../styles/verify.css';
import { Button } from '../../ui/Button';
import { CopyButton } from '../../ui/CopyButton';
import { Details } from '../../ui/Details';
import { Icon } from '../../ui/Icon';
import { Loaded } from '../../ui/Loaded';
import { ProblemNotice } from '../../ui/problems';
import { saveFile } from '../../ui/saveFile';
import { TimeText } from '../../ui/TimeText';
import { Fingerprint } from '../sealed/Fingerprint';
import { VerifyEverything } from '../verify';
import type { PartnerCopy } from '../verify/verification';
import { type GuardedElection, getBundle } from './service';

export function Evidence({ guarded, rules }: { guarded: GuardedElection; rules: UseQueryResult<Election> }): ReactNode {
  const t = useTranslations('guarded.bundle');
  const locale = useLocale();
  const { id, genesis, counts, standing, home_name: home } = guarded;
  const isRollChecked = !!guarded.roll_pinned_at && !standing.is_stopped && standing.waits_for !== 'roll';
  const rollCheckedBy = isRollChecked ? guarded.partner_name : undefined;
  const outcomes = guarded.items?.flatMap((item) => item.outcomes);
  const bundle = (): Promise<Blob> =>
    getBundle(id).catch((error: unknown) => {
      // The usual text for this code promises the result to those who have voted.
      throw problemFrom(error).code === 'results_hidden'
        ? new Problem({ code: 'held_back', status: 403, translations: { [locale]: t('held') } })
        : error;
    });
  const download = useMutation({ mutationFn: bundle, onSuccess: (file) => saveFile(file, `election-${id}.bundle`) });
  // The verifier asks for the bundle, and then for each result, which must be the one that this page shows.
  const fetchBytes: PartnerCopy['fetchBytes'] = async (path) => {
    if (path.includes('/bundle')) return new Uint8Array(await (await bundle()).arrayBuffer());
    const result = counts.find((count) => path === `/elections/${count.id}/results`)?.result;
    return result ? new TextEncoder().encode(JSON.stringify(result)) : null;
  };

  if (!guarded.has_bundle) return <p>{t('held')}</p>;
  return (
    <>
      <Loaded query={rules} blocks={1}>
        {(election) => <VerifyEverything election={election} copy={{ home, genesis, rollCheckedBy, outcomes, fetchBytes }} />}
      </Loaded>
      <div className="stack-tight no-print">
        <div>
          <Button busy={download.isPending} onClick={() => download.mutate()}>
            <Icon name="download" />
            {t('download')}
          </Button>
        </div>
        {download.error && <ProblemNotice error={download.error} urgent />}
      </div>
    </>
  );
}

export function Technical({ guarded }: { guarded: GuardedElection }): ReactNode {
  const t = useTranslations('guarded.details');
  const { standing, statement, home_name: home, partner_name: partner } = guarded;
  const time = (iso: string | undefined): ReactNode => iso && <TimeText iso={iso} />;
  const facts: [string, ReactNode][] = [
    [t('server', { home }), guarded.home_url],
    [t('followed'), time(guarded.followed_until)],
    [t('pinned'), time(guarded.roll_pinned_at)],
    [t('key'), <Fingerprint key="key" of={guarded.key} />],
    [t('destroyed'), time(standing.key_destroyed_at)],
    standing.erased_at ? [t('erased'), time(standing.erased_at)] : [t('eraseBy'), time(guarded.erase_by)],
  ];
  return (
    <Details>
      <dl className="facts">
        {facts.flatMap(([term, fact]) => (fact ? [<dt key={term}>{term}</dt>, <dd key={`${term}:`}>{fact}</dd>] : []))}
      </dl>
      <p>{t('command', { home })}</p>
      <p className="mono small">{`voting verify election-${guarded.id}.bundle --genesis ${guarded.genesis}`}</p>
      {statement && (
        <>
          <p>{t('statement', { partner })}</p>
          <p className="mono small verify-wording">{statement}</p>
          <div>
            <CopyButton text={statement} label={t('copy')} />
          </div>
        </>
      )}
    </Details>
  );
}
