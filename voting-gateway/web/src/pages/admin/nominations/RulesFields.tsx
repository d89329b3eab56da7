/** The rules of a call that statutes may set. */
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_WORDS } from 'voting-sdk/api/limits';
import { type GroupColumn, memberSummaryQuery } from '../../../services/members';
import { defaultWordLimit } from '../../nominations/RuleSentences';
import type { NominationRules } from '../../nominations/service';
import { CheckField, Fold, NumberField, SelectField } from '../fields';
import { GroupPicker } from '../GroupPicker';

export const TOO_FEW = ['vote', 'elect', 'extend'] as const;
const SUPPORT = ['none', 'seconder', 'number', 'share'] as const;
const MAX_SUPPORTERS = 1_000_000;

type Support = (typeof SUPPORT)[number];

interface RulesProps {
  kind: 'candidate' | 'motion';
  rules: NominationRules;
  onChange: (rules: NominationRules) => void;
}

const supportOf = ({ supporters = 0, supporter_share: share }: NominationRules): Support =>
  share ? 'share' : supporters === 0 ? 'none' : supporters === 2 ? 'seconder' : 'number';

const PRESETS: Record<Support, NominationRules> = {
  none: {
    may_support: undefined,
    supporters_differ_in: undefined,
    candidates_may_support: undefined,
    exclusive_support: undefined,
  },
  seconder: { supporters: 2 },
  number: { supporters: 5 },
  share: { supporter_share: { numerator: 1, denominator: 20 } },
};

export function RulesFields({ kind, rules, onChange }: RulesProps): ReactNode {
  const t = useTranslations('nominations.rules');
  const columns = useQuery(memberSummaryQuery).data?.columns ?? [];
  // A typed 2 is still a number, and must not turn the form into another.
  const [support, setSupport] = useState(() => supportOf(rules));
  const change = (changes: NominationRules): void => onChange({ ...rules, ...changes });
  const isPost = kind === 'candidate';
  const groups = (field: 'may_propose' | 'may_stand' | 'may_support'): ReactNode =>
    columns.length > 0 && (
      <Fold title={t(`groups.${field}`)} isUsed={rules[field] !== undefined}>
        <GroupPicker
          columns={columns}
          chosen={rules[field] ?? []}
          onChange={(chosen) => change({ [field]: chosen.length > 0 ? chosen : undefined })}
        />
      </Fold>
    );
  return (
    <div className="stack">
      <SelectField
        label={t('support')}
        value={support}
        options={SUPPORT.map((value) => ({ value, label: t(`supports.${value}`) }))}
        onChange={(chosen) => {
          setSupport(chosen);
          change({ supporters: undefined, supporter_share: undefined, ...PRESETS[chosen] });
        }}
      />
      {support === 'number' && (
        <NumberField
          label={t('supporters')}
          value={rules.supporters ?? null}
          max={MAX_SUPPORTERS}
          onChange={(count) => change({ supporters: count ?? undefined })}
        />
      )}
      {rules.supporter_share && (
        <ShareFields share={rules.supporter_share} onChange={(share) => change({ supporter_share: share })} />
      )}
      {support !== 'none' && <SupportFields kind={kind} rules={rules} columns={columns} onChange={change} />}
      {isPost && (
        <CheckField label={t('outsiders')} checked={rules.outsiders ?? false} onChange={(outsiders) => change({ outsiders })} />
      )}
      <NumberField
        label={t('words', { kind })}
        value={rules.word_limit ?? null}
        defaultValue={defaultWordLimit(kind)}
        max={MAX_WORDS}
        onChange={(limit) => change({ word_limit: limit ?? undefined })}
      />
      {isPost && (
        <SelectField
          label={t('tooFew')}
          value={rules.too_few ?? 'vote'}
          options={TOO_FEW.map((value) => ({ value, label: t(`tooFews.${value}`) }))}
          onChange={(rule) => change({ too_few: rule })}
        />
      )}
      {columns.length > 0 && (
        <div>
          {groups('may_propose')}
          {isPost && groups('may_stand')}
          {support !== 'none' && groups('may_support')}
        </div>
      )}
    </div>
  );
}

type Share = NonNullable<NominationRules['supporter_share']>;

function ShareFields({ share, onChange }: { share: Share; onChange: (share: Share) => void }): ReactNode {
  const t = useTranslations('nominations.rules.share');
  return (
    <div className="numbers">
      {(['numerator', 'denominator', 'at_least', 'at_most'] as const).map((field) => (
        <NumberField
          key={field}
          label={t(field)}
          value={share[field] || null}
          max={MAX_SUPPORTERS}
          onChange={(value) => onChange({ ...share, [field]: value ?? (field.startsWith('at_') ? undefined : 0) })}
        />
      ))}
    </div>
  );
}

function SupportFields({ kind, rules, columns, onChange }: RulesProps & { columns: GroupColumn[] }): ReactNode {
  const t = useTranslations('nominations.rules');
  return (
    <>
      <div>
        <CheckField
          label={t('exclusive', { kind })}
          checked={rules.exclusive_support ?? false}
          onChange={(is) => onChange({ exclusive_support: is })}
        />
        {kind === 'candidate' && (
          <CheckField
            label={t('candidates')}
            checked={rules.candidates_may_support ?? true}
            onChange={(may) => onChange({ candidates_may_support: may })}
          />
        )}
      </div>
      {columns.length > 0 && (
        <SelectField
          label={t('differ')}
          value={rules.supporters_differ_in ?? ''}
          options={[{ value: '', label: t('differNot') }, ...columns.map(({ name }) => ({ value: name, label: name }))]}
          onChange={(column) => onChange({ supporters_differ_in: column || undefined })}
        />
      )}
    </>
  );
}
