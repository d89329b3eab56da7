import { useTranslations } from 'use-intl';
import type { Meeting, NewVote } from '../../meeting/api';
import { CheckField, ChoiceField } from '../fields';

/** How the members cast their ballots in one vote. */
export interface Voting {
  isSecret: boolean;
  hasPaper: boolean;
}

export const usualVoting = (meeting: Meeting): Voting => ({ isSecret: meeting.can_be_secret, hasPaper: false });

/** In a hall, a ballot paper goes into the box at once and cannot be taken out again. So the first ballot counts. */
export const votingToApi = ({ isSecret, hasPaper }: Voting): Pick<NewVote, 'secret' | 'paper'> => ({
  secret: isSecret,
  paper: hasPaper ? 'first-wins' : undefined,
});

interface VotingFieldsProps {
  meeting: Meeting;
  value: Voting;
  onChange: (voting: Voting) => void;
}

export function VotingFields({ meeting, value, onChange }: VotingFieldsProps) {
  const t = useTranslations('chair.voting');
  return (
    <div className="stack voting-fields">
      <ChoiceField
        legend={t('legend')}
        value={value.isSecret ? 'secret' : 'named'}
        choices={(['secret', 'named'] as const).map((way) => ({
          value: way,
          name: t(way),
          hint: t(`${way}Hint`),
          disabled: way === 'secret' && !meeting.can_be_secret,
        }))}
        onChange={(way) => onChange({ ...value, isSecret: way === 'secret' })}
      />
      <CheckField
        label={t('paper')}
        hint={value.hasPaper ? t('paperHint') : undefined}
        checked={value.hasPaper}
        onChange={(hasPaper) => onChange({ ...value, hasPaper })}
      />
    </div>
  );
}
