/** Displays a problem: the page's text for its code, the gateway's translation, or else its English, marked as such. */
import { useLocale, useTranslations } from 'use-intl';
import { confirmation } from '../api/client';
import { problemFrom, type Problem } from 'voting-sdk/api/problem';
import { currentPath, detour } from '../app/detour';
import type { MessageKey } from '../i18n/messages';
import { Button, ButtonLink } from './Button';
import { useOnline } from './hooks';
import { Notice } from './Notice';

export function useProblemText(): (problem: Problem) => string {
  const t = useTranslations();
  const locale = useLocale();
  return (problem) => {
    const key = ['problems.common', 'signIn.problems', 'people.problems'].map((table) => `${table}.${problem.code}` as MessageKey).find((one) => t.has(one));
    if (key) return t(key, { seconds: problem.retryAfter ?? 60 });
    return problem.translations?.[locale] ?? t(`problems.common.${problem.detail ? 'untranslated' : 'not_understood'}`, { detail: problem.detail });
  };
}

/** Whether a refusal only asks for a step that the user can take. */
export const isCurable = ({ code }: Problem): boolean => code === 'confirmation_required' || code === 'second_factor_missing';

interface ProblemNoticeProps {
  error: unknown;
  onRetry?: () => void;
  urgent?: boolean;
}

export function ProblemNotice({ error, onRetry, urgent = false }: ProblemNoticeProps) {
  const t = useTranslations();
  const text = useProblemText();
  const online = useOnline();
  const problem = problemFrom(error);
  if (isCurable(problem)) {
    return (
      <Notice urgent={urgent}>
        <p>{text(problem)}</p>
        {problem.code === 'second_factor_missing' ? (
          <ButtonLink to={detour('/app/account', currentPath())}>{t('account.addFactor')}</ButtonLink>
        ) : (
          onRetry && <Button onClick={() => void confirmation.ask().then((isConfirmed) => isConfirmed && onRetry())}>{t('account.confirm')}</Button>
        )}
      </Notice>
    );
  }
  const offline = problem.isUnanswered && !online;
  return (
    <Notice tone={problem.isUnanswered ? 'warning' : 'danger'} title={t(offline ? 'offline.title' : 'common.failed')} urgent={urgent}>
      {/* Nothing repeats a change by itself, so this promises nothing. */}
      <p>{offline ? t('offline.again') : text(problem)}</p>
      {/* The request id only helps with server errors. */}
      {problem.requestId && problem.status >= 500 && <p className="small muted">{t('common.requestId', { id: problem.requestId })}</p>}
      {problem.code === 'client_fault' && <p className="small muted">{problem.detail}</p>}
      {onRetry && <Button onClick={onRetry}>{t('common.retry')}</Button>}
    </Notice>
  );
}
