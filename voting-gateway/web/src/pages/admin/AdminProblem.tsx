import { useLocale, useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { inLanguage } from '../../i18n/inLanguage';
import type { MessageKey } from '../../i18n/messages';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import { isCurable, ProblemNotice, useProblemText } from '../../ui/problems';
import type { Step } from './checklist';
import { Translated } from './Differences';
import { ProblemText } from './list/ProblemText';
import { placeOf, stepOf } from './refusal';

const LINES_LISTED = 10;

interface AdminProblemProps {
  error: unknown;
  onRetry?: () => void;
  /** Opens the wizard step where the problem can be fixed, and focuses its field. */
  onFix?: (step: Step, field?: string) => void;
  /** The step on the screen. Its problems need a button only if they have a field. */
  current?: Step;
}

/** Shows a problem, with the organisers' text for its code if there is one, and the gateway's reason in their language. */
export function AdminProblem({ error, onRetry, onFix, current }: AdminProblemProps) {
  const t = useTranslations();
  const problemText = useProblemText();
  const problem = problemFrom(error);
  const step = stepOf(problem);
  const isTranslated = inLanguage(problem.translations, useLocale()) !== undefined;
  // The gateway translates the reasons that organisers need. Their English is often in `detail` alone.
  const hasReason = isTranslated || (problem.detail !== '' && Object.keys(problem.translations ?? {}).length > 0);
  // Only the pages of nominations have the first two tables.
  const key = ['nominations', 'nominate', 'admin'].map((section) => `${section}.problems.${problem.code}` as MessageKey).find((one) => t.has(one));
  // The usual notice would show such a text instead of the reason.
  const isCommon = hasReason && !isTranslated && !isCurable(problem) && t.has(`problems.common.${problem.code}` as MessageKey);
  if (key === undefined && !isTranslated && !isCommon) return <ProblemNotice error={problem} onRetry={onRetry} urgent />;
  const isList = problem.code === 'invalid_voters';
  const lines = isList ? problem.lines.slice(0, LINES_LISTED) : [];
  return (
    <Notice tone="danger" title={t('common.failed')} urgent>
      {key === undefined && isCommon && <p>{problemText(problem)}</p>}
      {key && <p>{problem.field === undefined || ['invalid_proceeding', 'invalid_nomination', 'no_partner'].includes(problem.code) ? t(key) : <FieldFault field={problem.field} limit={problem.limit} />}</p>}
      {/* Only the gateway knows why it refused a definition, a nomination, a strike, a correction or a step of a meeting, which authorities are outdated, what the partner said, and how to get enough people. */}
      {(hasReason || (isList && lines.length === 0) || ['invalid_definition', 'authorities_outdated', 'invalid_proceeding', 'out_of_order', 'invalid_nomination', 'nominations_open', 'partner_refuses', 'invalid_strike', 'invalid_correction', 'group_needed', 'too_few_people'].includes(problem.code)) && <p><Translated message={problem.detail} translations={problem.translations} /></p>}
      {lines.map((line) => <p key={`${line.line} ${line.message}`}><ProblemText problem={line} /></p>)}
      {problem.requestId && <p className="small muted">{t('common.requestId', { id: problem.requestId })}</p>}
      {onFix && step && (step !== current || problem.field !== undefined) && (
        <Button onClick={() => onFix(step, problem.field)}>
          {step === current ? t('admin.refusal.toField') : t('admin.check.fixAt', { step: t(`admin.wizard.steps.${step}`) })}
        </Button>
      )}
      {onRetry && <Button onClick={onRetry}>{t('common.retry')}</Button>}
    </Notice>
  );
}

/** Names the field that the gateway refused, and its limit. */
function FieldFault({ field, limit }: { field: string; limit: number | undefined }) {
  const t = useTranslations();
  const { question, name, item, isText } = placeOf(field);
  // A field without a name of its own goes by that of the part that it belongs to.
  const key = [name, name.split('_')[0]].map((one) => `admin.refusal.fields.${one}` as MessageKey).find((one) => t.has(one));
  const named = t(key ?? 'admin.refusal.fields.other', { item });
  const issue = limit === undefined ? t('admin.refusal.invalid', { field: named }) : t(isText ? 'admin.refusal.tooLong' : 'admin.refusal.tooMany', { field: named, limit });
  return question === null ? issue : t('admin.check.questionIs', { number: question, issue });
}
