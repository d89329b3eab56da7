import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { hasWeakThreshold, isMixed, secrecyLevel } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';

/** States an election's level of secrecy, for its result and its minutes. */
export function Level({ election }: { election: Election }) {
  const t = useTranslations('result.level');
  const caveats = useTranslations('election.secrecy');
  const { threshold = 0, trustees = [] } = election.sealing ?? {};
  const name = partnerOf(election.sealing)?.name;
  const secrecy = secrecyLevel(election);
  if (secrecy === 'open' && election.meeting !== undefined) return t('byName');
  const level = name
    ? `${t('secretBallot')} ${t('partner', { partner: name })}`
    : t(secrecy, { threshold, count: trustees.length });
  return [level, hasWeakThreshold(election) && caveats('weak'), isMixed(election) && t('mixed')].filter(Boolean).join(' ');
}
