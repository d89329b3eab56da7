/** Puts attendance and the quorum into words, for the projector and the minutes. */
import { useTranslations } from 'use-intl';
import { formatNumber } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import type { Headcount, Meeting, QuorumStatus } from './api';

export const isWeighted = ({ roll }: Meeting): boolean => roll.weight !== roll.voters;

export const hasQuorumRule = ({ needed }: QuorumStatus): boolean => needed.voters > 0 || needed.weight > 0;

export function useCounts(meeting: Meeting) {
  const t = useTranslations('proceedings');
  const region = useRegion();
  return {
    /** The number of members, and of their votes if those differ. */
    headcount: ({ voters, weight }: Headcount): string => {
      const members = formatNumber(voters, region);
      return isWeighted(meeting) ? t('weighed', { members, count: weight }) : members;
    },
    /** Each condition of the quorum, with its figures. */
    conditions: ({ counted, needed }: QuorumStatus): string[] => {
      const condition = (key: 'members' | 'weight', has: number, needs: number) =>
        needs > 0 && t(`quorum.${key}${has >= needs ? 'Met' : ''}`, { counted: has, needed: needs });
      const ignoresProxies = meeting.proxies !== undefined && meeting.quorum_rule.counts_proxies === false;
      return [
        condition('members', counted.voters, needed.voters),
        condition('weight', counted.weight, needed.weight),
        ignoresProxies && t('quorum.inPerson'),
      ].filter((line) => line !== false);
    },
  };
}
