import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { useLocation } from 'wouter';
import { Notice } from '../../ui/Notice';
import { toast } from '../../ui/toasts';
import { listPath } from './addresses';
import { isMotion, kindOf, needsOf } from './facts';
import { NomineePhotoInput } from './NomineePhoto';
import { Step } from './Step';
import { useSending } from './sending';
import { type Nomination, type NominationList, reword } from './service';
import { useWords, WordsFields } from './Words';

/** A nominee's statement and photo, or a motion's new wording. */
export function Edit({ list, nomination }: { list: NominationList; nomination: Nomination }): ReactNode {
  const t = useTranslations('nominate');
  const [, navigate] = useLocation();
  const { number, post, support } = nomination;
  const kind = kindOf(nomination);
  const { word_limit: limit, supporters: needed } = needsOf(list, nomination);
  const state = useWords(String(number), kind, limit, nomination);
  const { send } = useSending();
  const title = t('edit.title', { kind });
  const onSent = (): void => {
    state.forget();
    toast(t('said.saved'));
    navigate(listPath(list.election), { replace: true });
  };
  const others = support - Number(nomination.mine.supports);
  const losesSupport = needed > 0 && others > 0 && (isMotion(nomination) || state.words.name.trim() !== nomination.name);
  return (
    <Step
      title={title}
      lead={list.posts.find((one) => one.number === post)?.title}
      action={t('edit.save')}
      onSubmit={() => state.check() && send(title, (access) => reword(access, number, state.words), onSent)}
    >
      {!isMotion(nomination) && <p>{t('edit.lead')}</p>}
      {!isMotion(nomination) && <NomineePhotoInput nomination={nomination} />}
      <WordsFields state={state} />
      {losesSupport && <Notice tone="warning">{t('edit.losesSupport', { kind })}</Notice>}
    </Step>
  );
}
