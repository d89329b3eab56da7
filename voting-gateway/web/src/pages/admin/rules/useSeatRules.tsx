/** The rules that say who gets a seat. */
import { useContext } from 'react';
import { useTranslations } from 'use-intl';
import { MAX_ITEMS } from 'voting-sdk/api/limits';
import { isPartyList, transfersVotes } from 'voting-sdk/ballot/form';
import { isForPeopleOnLists } from 'voting-sdk/bylaws/cells';
import type { Limit } from 'voting-sdk/bylaws/types';
import type { RulesDraft } from '../model';
import { InMeeting } from '../steps/questionFields';
import { withoutLimit } from './controls';
import { hasPeople, isReservation } from './document';
import { LimitFields } from './LimitFields';
import type { ControlProps } from './parts';
import type { Rule } from './rule';
import { SubstituteField } from './SeatFields';

export function useSeatRules(controls: ControlProps, place: number): Rule[] {
  const t = useTranslations('admin.ruleList');
  const isInMeeting = useContext(InMeeting);
  const { question } = controls;
  const { kind, method, rules } = question;
  const { limits = [], substitutes } = rules;
  const electsPeople = kind !== 'formalMotion' && kind !== 'motion' && (!isPartyList(method) || hasPeople(question));
  const changed = (changes: RulesDraft) => ({ rules: { ...rules, ...changes } });

  const wordsOf = (limit: Limit, name: string): string => {
    const label = limit.label.trim();
    const value = limit.value?.trim();
    const who = value ? t('limit.value', { label, value }) : t('limit.each', { label });
    const words = [];
    if (limit.at_least) words.push(t('limit.least', { count: limit.at_least, who }));
    if (limit.at_most !== undefined) words.push(t('limit.most', { count: limit.at_most, who }));
    if (label === '' || words.length === 0) return t('unfinished', { name });
    if (transfersVotes(method) && rules.stv_limits) words.push(t(`limit.${rules.stv_limits}`));
    if (limit.at_least) words.push(t(`limit.${limit.if_too_few ?? 'lapse'}`));
    return words.join(' ');
  };
  const holders = hasPeople(question) ? question.options.flatMap(({ people = [] }) => people) : question.options;
  const isHeld = ({ label }: Limit): boolean =>
    holders.some(({ labels = {} }) => Object.entries(labels).some(([name, value]) => name === label.trim() && value.trim()));
  const lineOf = (limit: Limit, at: number): Rule => {
    const name = t(isReservation(limit) ? 'reserved.numbered' : 'limit.numbered', { number: at + 1 });
    return {
      key: `limit-${at}`,
      name,
      sentence: wordsOf(limit, name),
      paths: [`rules.limits[${at}]`, 'rules.stv_limits'],
      fields: <LimitFields {...controls} limit={limit} at={at} />,
      isWaiting: isReservation(limit) && !isHeld(limit),
      removed: withoutLimit(question, at),
    };
  };
  const offerOf = (key: 'reserved' | 'limit', limit: Limit): Rule => ({
    key,
    name: t(`names.${key}`),
    isOffered: electsPeople && limits.length < MAX_ITEMS,
    added: changed({ limits: [...limits, limit] }),
    becomes: `limit-${limits.length}`,
  });

  let substituteWords = substitutes ? t('substitutes', { count: substitutes }) : undefined;
  // Lists have substitutes even without this rule, which only caps their number.
  if (hasPeople(question) || isForPeopleOnLists(rules)) substituteWords = t('listSubstitutes', { count: substitutes ?? 0 });

  let officeWords = t('oneOffice');
  if (isInMeeting) officeWords = place === 0 ? t('oneOfficeFirst') : `${officeWords} ${t('oneOfficeLater')}`;

  return [
    ...limits.map(lineOf),
    offerOf('reserved', { label: '', value: '', at_least: 1 }),
    offerOf('limit', { label: '' }),
    {
      key: 'people',
      name: t('names.people'),
      sentence: hasPeople(question) ? t('people') : undefined,
      isOffered: isPartyList(method),
      paths: ['rules.lists'],
      added: changed({ lists: {} }),
      removed: changed({ lists: undefined }),
    },
    {
      key: 'substitutes',
      name: t('names.substitutes'),
      sentence: substituteWords,
      isOffered: electsPeople,
      paths: ['rules.substitutes'],
      fields: <SubstituteField {...controls} />,
      removed: substitutes ? changed({ substitutes: undefined }) : undefined,
    },
    {
      key: 'oneOffice',
      name: t('names.oneOffice'),
      sentence: rules.one_office ? officeWords : undefined,
      isOffered: electsPeople,
      paths: ['rules.one_office'],
      added: changed({ one_office: true }),
      removed: changed({ one_office: undefined }),
    },
  ];
}
