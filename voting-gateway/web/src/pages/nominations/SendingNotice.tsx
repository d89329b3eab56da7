import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { LeaveDialog } from '../admin/LeaveGuard';
import { useRefusalText } from './NominationProblem';
import { isInDoubt, useSending } from './sending';

/** Says that a step has not been sent, may not have arrived, or was refused. */
export function SendingNotice(): ReactNode {
  const t = useTranslations();
  const textOf = useRefusalText();
  const { state, dismiss } = useSending();
  const box = useRef<HTMLDivElement>(null);
  const { at } = state;
  // The button that was pressed may be far down a long list.
  useEffect(() => {
    if (at !== 'idle') box.current?.scrollIntoView({ block: 'nearest' });
  }, [at]);
  if (state.at === 'unsent' || state.at === 'unknown') {
    return (
      <div ref={box}>
        <Notice tone="warning" title={t(`nominate.sending.${state.at}`)} urgent>
          <p>{state.what}</p>
          <p>{t('nominate.sending.keepOpen')}</p>
        </Notice>
      </div>
    );
  }
  if (state.at !== 'refused') return null;
  const close = (): void => {
    dismiss();
    document.querySelector('h1')?.focus();
  };
  return (
    <div ref={box}>
      <Notice tone="danger" title={t('common.failed')} urgent>
        <p>{state.what}</p>
        <p>{textOf(problemFrom(state.error))}</p>
        {state.mayHaveArrived && <p>{t('nominate.sending.earlier')}</p>}
        <Button onClick={close}>{t('common.dismiss')}</Button>
      </Notice>
    </div>
  );
}

/** Asks before the page is left while the gateway has not answered. */
export function LeaveQuestion(): ReactNode {
  const t = useTranslations('nominate.sending.leave');
  const { state } = useSending();
  const isUnanswered = state.at === 'sending' || isInDoubt(state);
  return <LeaveDialog active={isUnanswered} words={{ title: t('ask'), body: t('body'), stay: t('stay'), leave: t('go') }} />;
}
