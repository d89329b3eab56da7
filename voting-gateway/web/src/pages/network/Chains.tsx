import { useQuery } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { responseBody, publicApi } from '../../api/http';
import { formatClock, formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { CardTable, Digest, HealthChip } from './parts';
import type { Chain } from './types';

/** No live channel carries these figures. */
const POLL_MS = 5_000;
/** A network with one chain only needs to notice a second. */
const SINGLE_POLL_MS = 60_000;

const COLUMNS = ['height', 'epoch', 'alive', 'quorum', 'elections', 'running', 'waiting'] as const;

/** The table of chains, if there are several. */
export function Chains() {
  const t = useTranslations('network.chains');
  const locale = useRegion();
  const { data: chains = [], dataUpdatedAt, isError } = useQuery({
    queryKey: ['network', 'chains'],
    queryFn: async () => (await responseBody(publicApi.GET('/network/chains'))).chains,
    refetchInterval: ({ state }) => ((state.data?.length ?? 0) > 1 ? POLL_MS : SINGLE_POLL_MS),
    gcTime: 0,
  });
  if (chains.length <= 1) return null;
  return (
    <section className="stack" aria-labelledby="chains">
      <h2 id="chains">{t('title')}</h2>
      {isError && <p className="net-age is-old">{t('old', { time: formatClock(dataUpdatedAt, locale) })}</p>}
      <CardTable
        caption={t('caption')}
        texts={[t('name'), t('state')]}
        figures={COLUMNS.map((column) => t(column))}
        digest={t('id')}
      >
        {chains.map((chain) => (
          <Row key={chain.number} chain={chain} />
        ))}
      </CardTable>
      <p className="small muted">{t('legend')}</p>
    </section>
  );
}

function Row({ chain }: { chain: Chain }) {
  const t = useTranslations('network.chains');
  const locale = useRegion();
  const [health, condition] = conditionOf(chain);
  const since = chain.undecided_since;
  return (
    <tr role="row" className={health === 'alive' ? undefined : `is-${health}`} data-chain={chain.number} data-health={health}>
      <th role="rowheader" scope="row">
        <span className="net-who">{t('numbered', { number: chain.number })}</span>
        {chain.number === 0 && <span className="net-tag">{t('main')}</span>}
      </th>
      <td role="cell">
        <HealthChip health={health} label={t(condition)} />
        {since !== undefined && <div className="small">{t('since', { time: formatClock(Date.parse(since), locale) })}</div>}
      </td>
      {COLUMNS.map((column) => {
        const figure = chain[column];
        return (
          <td key={column} role="cell" className="number" data-label={t(column)}>
            {figure === undefined ? '–' : formatNumber(figure, locale)}
          </td>
        );
      })}
      <td role="cell" data-label={t('id')}>
        <Digest hash={chain.chain} />
      </td>
    </tr>
  );
}

/** A missing quorum comes first, because it explains a standstill. */
function conditionOf({ alive, quorum, undecided_since }: Chain) {
  if (alive < quorum) return ['down', 'noQuorum'] as const;
  return undecided_since === undefined ? (['alive', 'records'] as const) : (['suspect', 'undecided'] as const);
}
