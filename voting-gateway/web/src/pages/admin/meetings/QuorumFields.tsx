/** The fields for a meeting's quorum, at its first call and at its second. */
import { useTranslations } from 'use-intl';
import { MAX_MEETING_ROLL } from 'voting-sdk/api/limits';
import { CheckField, NumberField, SelectField } from '../fields';
import { type QuorumDraft, quorumFrom, type SecondCall, SHARE_NAMES, type Share } from './quorum';

interface QuorumFieldsProps {
  value: QuorumDraft;
  hasProxies: boolean;
  onChange: (quorum: QuorumDraft) => void;
}

export function QuorumFields({ value, hasProxies, onChange }: QuorumFieldsProps) {
  const t = useTranslations('chair.new.quorum');
  return (
    <div className="stack">
      <div className="numbers">
        <NumberField
          label={t('members')}
          value={value.members}
          min={0}
          max={MAX_MEETING_ROLL}
          onChange={(members) => onChange({ ...value, members })}
        />
      </div>
      <ShareField label={t('ofMembers')} value={value.ofMembers} onChange={(ofMembers) => onChange({ ...value, ofMembers })} />
      <ShareField
        label={t('ofWeight')}
        hint={t('ofWeightHint')}
        value={value.ofWeight}
        onChange={(ofWeight) => onChange({ ...value, ofWeight })}
      />
      {hasProxies && (
        <CheckField
          label={t('countsProxies')}
          checked={value.countsProxies}
          onChange={(countsProxies) => onChange({ ...value, countsProxies })}
        />
      )}
    </div>
  );
}

interface SecondCallProps extends Omit<QuorumFieldsProps, 'value' | 'onChange'> {
  value: SecondCall;
  onChange: (secondCall: SecondCall) => void;
}

/** The quorum once the meeting has been adjourned without one. */
export function SecondCallFields({ value, hasProxies, onChange }: SecondCallProps) {
  const t = useTranslations('chair.new.secondCall');
  return (
    <div className="stack">
      <SelectField
        label={t('label')}
        value={typeof value === 'string' ? value : 'other'}
        options={(['same', 'any', 'other'] as const).map((choice) => ({ value: choice, label: t(choice) }))}
        onChange={(choice) => onChange(choice === 'other' ? quorumFrom({}) : choice)}
      />
      {typeof value !== 'string' && (
        <fieldset>
          <legend className="check-step field-legend">{t('legend')}</legend>
          <QuorumFields value={value} hasProxies={hasProxies} onChange={onChange} />
        </fieldset>
      )}
    </div>
  );
}

const SHARE_CHOICES = [...SHARE_NAMES, 'other'] as const;

function ShareField({
  label,
  hint,
  value,
  onChange,
}: {
  label: string;
  hint?: string;
  value: Share;
  onChange: (share: Share) => void;
}) {
  const t = useTranslations('chair.new.quorum');
  return (
    <>
      <SelectField
        label={label}
        hint={hint}
        value={typeof value === 'string' ? value : 'other'}
        options={SHARE_CHOICES.map((share) => ({ value: share, label: t(`shares.${share}`) }))}
        onChange={(share) => onChange(share === 'other' ? { percent: null } : share)}
      />
      {typeof value !== 'string' && (
        <div className="numbers">
          <NumberField
            label={t('percent', { label })}
            value={value.percent}
            max={100}
            onChange={(percent) => onChange({ percent })}
          />
        </div>
      )}
    </>
  );
}
