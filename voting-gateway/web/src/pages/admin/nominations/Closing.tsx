/** Closes nominations, after saying what becomes of each post. */
import { type ReactNode, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Notice } from '../../../ui/Notice';
import { isOpen } from '../../nominations/facts';
import type { Access, NominationList, NominationPost } from '../../nominations/service';
import { ChoiceField } from '../fields';
import { ChangeDialog } from './Asking';
import { TOO_FEW } from './RulesFields';
import { closeNominations, saveCall } from './service';

type Rule = (typeof TOO_FEW)[number];

const isShort = ({ candidates, seats }: NominationPost): boolean => candidates.length <= seats;

interface ClosingProps {
  list: NominationList;
  /** Leads to the call's form. */
  onExtend: () => void;
  onLeave: () => void;
}

export function Closing({ list, onExtend, onLeave }: ClosingProps): ReactNode {
  const t = useTranslations('nominations.close');
  const { call, posts, nominations } = list;
  const stated = call.rules?.too_few ?? 'vote';
  const short = posts.filter(isShort);
  const hasStanding = short.some(({ candidates }) => candidates.length > 0);
  const mustExtend = posts.some(({ outcome }) => outcome === 'must-extend');
  const usual: Rule = mustExtend ? 'extend' : stated === 'elect' && hasStanding ? 'elect' : 'vote';
  const [rule, setRule] = useState(usual);
  const choices = TOO_FEW.filter((one) => one !== 'elect' || hasStanding);
  const countOf = (...statuses: string[]): number => nominations.filter(({ status }) => statuses.includes(status)).length;
  const [undecided, incomplete] = [countOf('ready'), countOf('proposed', 'collecting')];
  const extend = (): boolean => {
    if (rule !== 'extend') return undecided === 0;
    onExtend();
    return false;
  };
  const run = async (access: Access): Promise<void> => {
    if (rule !== usual) await saveCall(access, { ...call, rules: { ...call.rules, too_few: rule } });
    await closeNominations(access, isOpen(list));
  };
  return (
    <ChangeDialog title={t('ask')} action={t(rule === 'extend' ? 'extend' : 'action')} run={run} isReady={extend} onLeave={onLeave}>
      {undecided > 0 && <Notice tone="warning">{t('undecided', { count: undecided })}</Notice>}
      {isOpen(list) && rule !== 'extend' && <p>{t('early')}</p>}
      {posts.length > 0 && (
        <ul>
          {posts.map(({ number, title, seats, candidates }) => (
            <li key={number}>
              <b>{title}</b>: {t('post', { count: candidates.length, seats })}
            </li>
          ))}
        </ul>
      )}
      {mustExtend && <p>{t('mustExtend')}</p>}
      {short.length > 0 && !mustExtend && (
        <ChoiceField
          legend={t('tooFew')}
          value={rule}
          choices={choices.map((value) => ({
            value,
            name: t(`choices.${value === 'vote' && !hasStanding ? 'vacant' : value}.name`),
            hint: t(`choices.${value === 'vote' && !hasStanding ? 'vacant' : value}.hint`, { meeting: String(list.meeting) }),
          }))}
          onChange={setRule}
        />
      )}
      {rule !== 'extend' && <p>{t('final', { count: incomplete })}</p>}
    </ChangeDialog>
  );
}
