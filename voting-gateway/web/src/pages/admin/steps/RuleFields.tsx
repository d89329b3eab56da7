/** How voters answer a question. */
import { useTranslations } from 'use-intl';
import { factsOf, formOf } from 'voting-sdk/ballot/form';
import { placesOf } from '../draft';
import { contestField } from '../fieldPath';
import { NumberField, SelectField } from '../fields';
import { EDITABLE, marksEachSeat, RANKED_BY, usualMax } from '../kinds';
import { MAX_SEATS, supportedRules } from '../methods';
import type { QuestionFieldsProps } from './questionFields';

/** The seats, marking or ranking, and the highest score. */
export function WayFields({ question, place, errorOf, describedBy, onChange }: QuestionFieldsProps & { describedBy: string }) {
  const t = useTranslations('admin.questions');
  const { kind, method } = question;
  const takes = supportedRules(method);
  const asksSeats = takes.seats && (kind === null || EDITABLE[kind].seats);
  const isForPeople = kind === 'post' || kind === 'seats';
  return (
    <>
      {asksSeats && (
        <NumberField
          id={contestField(place, 'seats')}
          label={t('seats')}
          error={errorOf('seats')}
          value={question.seats}
          defaultValue={1}
          max={MAX_SEATS}
          onChange={(seats) => onChange({ seats })}
        />
      )}
      {isForPeople && (
        <SelectField
          label={t('choosing')}
          describedBy={describedBy}
          value={method === 'plurality' ? 'mark' : 'rank'}
          options={[
            { value: 'mark', label: t(kind === 'post' ? 'choosingBy.markOne' : 'choosingBy.mark') },
            { value: 'rank', label: t('choosingBy.rank') },
          ]}
          onChange={(way) => onChange({ method: way === 'mark' ? 'plurality' : RANKED_BY[kind], min: null, max: null })}
        />
      )}
      {takes.maxScore && (
        <NumberField
          id={contestField(place, 'max_score')}
          label={t('maxScore')}
          error={errorOf('score')}
          value={question.maxScore}
          defaultValue={5}
          max={100}
          onChange={(maxScore) => onChange({ maxScore })}
        />
      )}
    </>
  );
}

/** How many a voter chooses. */
export function ChoiceCountFields({ question, place, errorOf, onChange }: QuestionFieldsProps) {
  const t = useTranslations('admin.questions');
  const { method } = question;
  const form = formOf(method);
  const options = Math.max(1, placesOf(question));
  return (
    <>
      <NumberField
        id={contestField(place, 'max')}
        label={t('most', { form })}
        hint={t(marksEachSeat(question) ? 'mostHint.seats' : factsOf(method).singleChoice ? 'mostHint.one' : 'mostHint.all')}
        error={errorOf('limits')}
        value={question.max}
        defaultValue={usualMax(question, options) || undefined}
        max={options}
        onChange={(max) => onChange({ max })}
      />
      <NumberField
        id={contestField(place, 'min')}
        label={t('fewest', { form })}
        hint={t('minHint')}
        value={question.min}
        defaultValue={1}
        max={options}
        onChange={(min) => onChange({ min })}
      />
    </>
  );
}
