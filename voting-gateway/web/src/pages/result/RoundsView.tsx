import { useTranslations } from 'use-intl';
import { ROUND_STEPS } from 'voting-sdk/api/names';
import type { Scale } from 'voting-sdk/api/scale';
import type { Round } from 'voting-sdk/api/types';
import { useVotes } from '../../ui/votes';
import { More, Wide } from './More';

interface RoundsViewProps {
  rounds: Round[];
  options: number;
  /** The scale of the rounds' figures. Those of a list method are seats. */
  scale: Scale;
  nameOf: (place: number) => string;
}

/** The count step by step: a column per step, a line per option. */
export function RoundsView({ rounds, options, scale, nameOf }: RoundsViewProps) {
  const t = useTranslations('result');
  const { votes } = useVotes(scale);
  const places = Array.from({ length: options }, (_, place) => place);
  const hasExhausted = rounds.some((round) => Number(round.exhausted) > 0);
  const stepOf = (round: Round): string => {
    const known = ROUND_STEPS.find((step) => step === round.step);
    return known ? t(`steps.${known}`, { names: round.options.map(nameOf).join(', ') }) : round.step;
  };
  const title = t('rounds', { count: rounds.length });
  return (
    <More title={title}>
      <Wide title={title}>
        <table className="table table-dense">
          <thead>
            <tr>
              <th scope="col">{t('option')}</th>
              {rounds.map((round, index) => (
                <th key={index} scope="col" className="number step-head">
                  {index + 1}. {stepOf(round)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {places.map((place) => (
              <tr key={place}>
                <th scope="row">{nameOf(place)}</th>
                {rounds.map((round, index) => (
                  <td key={index} className={`number${round.elected.includes(place) ? ' cell-elected' : ''}`}>
                    {votes(round.votes[place] ?? '0')}
                    {round.elected.includes(place) && <span className="visually-hidden"> – {t('elected')}</span>}
                  </td>
                ))}
              </tr>
            ))}
            {hasExhausted && (
              <tr>
                <th scope="row" className="muted">
                  {t('exhausted')}
                </th>
                {rounds.map((round, index) => (
                  <td key={index} className="number muted">
                    {votes(round.exhausted)}
                  </td>
                ))}
              </tr>
            )}
          </tbody>
        </table>
      </Wide>
    </More>
  );
}
