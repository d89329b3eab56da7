import { useTranslations } from 'use-intl';
import { Scale } from 'voting-sdk/api/scale';
import type { Election } from 'voting-sdk/api/types';
import { useVotes } from '../../ui/votes';
import { differsByQuestion } from './Extras';

/** Shows the weight of the user's vote in a weighted election, unless each question states its own. */
export function OwnWeight({ election }: { election: Pick<Election, 'contests' | 'my_weight' | 'roll_weight' | 'roll_size' | 'weight_decimals'> }) {
  const t = useTranslations('election');
  const { votes } = useVotes(Scale.of(election));
  const { my_weight: own, roll_weight: all, roll_size: voters } = election;
  const differ = all !== undefined && all !== voters;
  if (own === undefined || (own === 1 && !differ) || differsByQuestion(election)) return null;
  const weight = votes(own);
  return <p>{differ ? t('ownWeightOf', { weight, all: votes(all) }) : t('ownWeight', { weight })}</p>;
}
