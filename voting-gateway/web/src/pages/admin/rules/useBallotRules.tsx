/** The rules that say who votes, and what they can do on the ballot. */
import { useTranslations } from 'use-intl';
import { formOf, isPartyList, usesScores } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists, isYesNo } from 'voting-sdk/bylaws/cells';
import { isRestricted } from '../audience';
import { canShuffle, withReopen } from '../draft';
import { EDITABLE } from '../kinds';
import { supportedRules } from '../methods';
import { SettingFields } from '../SettingFields';
import { settingsOf } from '../settings';
import { useAudienceWords } from '../steps/AudienceWords';
import { ChoiceCountFields } from '../steps/RuleFields';
import { countedByHead } from './controls';
import { isMoreYesThanNo } from './document';
import { GroupFields } from './GroupFields';
import { groupsOf } from './groups';
import type { ControlProps, EditorProps } from './parts';
import type { Rule } from './rule';
import { asBallot, BallotFields } from './SeatFields';

export function useBallotRules({ onAudience, ...fields }: EditorProps, controls: ControlProps): Rule[] {
  const t = useTranslations('admin.ruleList');
  const all = useTranslations();
  const { question, errorOf, onChange } = fields;
  const { kind, method, rules, options, min, max, settings } = question;
  const audience = useAudienceWords(question.audience);
  const takes = supportedRules(method, rules);
  const form = formOf(method);
  const isMotion = kind === 'formalMotion' || kind === 'motion';
  const hasReopen = kind !== 'formalMotion' && options.some(({ isReopen }) => isReopen);

  const saysYesOrNo = isYesNo(rules) && method === 'approval';

  const counts = [];
  if (takes.limits && min !== null) counts.push(t('fewest', { form, count: min, blank: String(question.allowBlank) }));
  if (takes.limits && max !== null) counts.push(t('most', { form: saysYesOrNo ? 'yesNo' : form, count: max }));

  const ballot = [];
  if (usesScores(method) && rules.total_points !== undefined) ballot.push(t('points', { count: rules.total_points }));
  if (saysYesOrNo) {
    ballot.push(t(rules.ballot === 'yes-no' ? 'yesNo' : 'yesNoByShare'));
    if (rules.conditions?.some(isMoreYesThanNo)) ballot.push(t('moreYes'));
  }

  const takesUnranked = settingsOf(method, false).some(([name]) => name === 'unranked');
  const unranked = settings.unranked === 'last' ? t('unrankedLast') : t('unrankedApart');
  const groups = groupsOf(question).map(({ name }) => name);

  return [
    {
      key: 'reopen',
      name: t('names.reopen'),
      sentence: hasReopen ? t('reopen') : undefined,
      isOffered: takes.reopen && !isMotion && kind !== 'date',
      paths: ['reopen'],
      added: { options: withReopen(options, all('admin.statutes.reopen.name')) },
      removed: { options: withReopen(options, null) },
    },
    {
      key: 'choices',
      name: t('names.choices'),
      sentence: counts.join(' ') || undefined,
      isOffered: takes.limits && (kind === null || form === 'ranking' || EDITABLE[kind].limits),
      error: errorOf('limits', 'secretScored'),
      paths: ['min', 'max'],
      fields: takes.limits && <ChoiceCountFields {...fields} />,
      removed: { min: null, max: null },
    },
    {
      key: 'blank',
      name: t('names.blank'),
      sentence: question.allowBlank ? undefined : t('blank'),
      isOffered: kind !== 'formalMotion',
      paths: ['allow_blank'],
      added: { allowBlank: false },
      removed: { allowBlank: true },
    },
    {
      key: 'order',
      name: t('names.order'),
      sentence: canShuffle(question) && question.order === 'drawn' ? t('order') : undefined,
      isOffered: canShuffle(question),
      paths: ['order'],
      added: { order: 'drawn' },
      removed: { order: 'listed' },
    },
    {
      key: 'unranked',
      name: t('names.unranked'),
      sentence: takesUnranked && settings.unranked ? unranked : undefined,
      isOffered: takesUnranked,
      paths: ['unranked'],
      fields: takesUnranked && (
        <SettingFields
          method={method}
          only="unranked"
          onPaper={false}
          settings={settings}
          onChange={(next) => onChange({ settings: next })}
        />
      ),
      removed: { settings: { ...settings, unranked: undefined } },
    },
    {
      key: 'ballot',
      name: t('names.ballot'),
      sentence: ballot.join(' ') || undefined,
      isOffered: !isMotion && !isPartyList(method) && !isForPeopleOnLists(rules),
      paths: ['rules.ballot', 'rules.total_points'],
      fields: !isPartyList(method) && !isForPeopleOnLists(rules) && <BallotFields {...controls} />,
      removed: asBallot(question, 'usual'),
    },
    {
      key: 'audience',
      name: t('names.audience'),
      sentence: onAudience && isRestricted(question.audience) ? t('audience', { who: audience }) : undefined,
      isOffered: onAudience !== undefined,
      onGo: onAudience,
    },
    {
      key: 'byHead',
      name: t('names.byHead'),
      sentence: question.isByHead ? t('byHead') : undefined,
      // An election sets it beside the audience, where the roll's weights are known.
      isOffered: onAudience === undefined,
      paths: onAudience ? [] : ['by_head'],
      added: countedByHead(question),
      removed: { isByHead: false },
    },
    {
      key: 'groups',
      name: t('names.groups'),
      sentence: groups.length > 0 ? t('groups', { names: groups.join(', ') }) : undefined,
      error: errorOf('ruleGroup'),
      paths: ['groups'],
      fields: groups.length > 0 && <GroupFields {...fields} />,
    },
  ];
}
