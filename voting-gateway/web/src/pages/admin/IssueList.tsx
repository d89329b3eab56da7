import { useLocale, useTranslations } from 'use-intl';
import { inLanguage } from '../../i18n/inLanguage';
import { Button } from '../../ui/Button';
import { Notice } from '../../ui/Notice';
import type { Issue, IssueCode, Step } from './checklist';

/** The refusals whose text needs nothing from the gateway. Only the gateway knows the names and figures of the others. */
const WORDED = [
  'empty_roll',
  'too_late',
  'roll_below_min_ballots',
  'sealed_weight',
  'mix_roll',
  'mix_weight',
  'no_partner',
  'nominations_open',
  'too_few_candidates',
  'server_key_missing',
] as const;

/** Returns a function that describes an issue, with its question number if it has one. */
export function useIssueText(): (issue: Issue) => string {
  const t = useTranslations('admin');
  const locale = useLocale();
  const refusalText = ({ code, detail, translations }: NonNullable<Issue['refusal']>): string => {
    if (code === 'partner_away') return t('check.partnerAway');
    const worded = WORDED.find((one) => one === code);
    if (worded) return t(`problems.${worded}`);
    return inLanguage(translations, locale) ?? t('check.issues.refused', { value: detail });
  };
  return ({ code, value = '', item = '', question, noun = 'option', refusal }) => {
    const word = (form: 'many' | 'label' | 'inline'): string => t(`questions.nouns.${noun}.${form}`, { number: item });
    const issue = refusal
      ? refusalText(refusal)
      : t(`check.issues.${code}`, { value, item, many: word('many'), label: word('label'), inline: word('inline') });
    return question === undefined ? issue : t('check.questionIs', { number: question, issue });
  };
}

/** Returns a function that gives a field's error: the text of the first issue with one of the codes. */
export function useErrorOf(issues: readonly Issue[], question?: number): (...codes: IssueCode[]) => string | undefined {
  const textOf = useIssueText();
  return (...codes) => {
    const found = issues.find((issue) => issue.question === question && codes.includes(issue.code));
    return found && textOf({ ...found, question: undefined });
  };
}

interface IssueListProps {
  title: string;
  issues: Issue[];
  /** Leads to the step of an issue, and to its field. */
  onFix: (step: Step, field?: string) => void;
  /** The step on the screen. Its issues are links to their fields. */
  current: Step;
}

export function IssueList({ title, issues, current, onFix }: IssueListProps) {
  const t = useTranslations('admin');
  const textOf = useIssueText();
  return (
    <Notice tone="warning" title={title}>
      <ul className="issues">
        {issues.map((issue) => {
          const text = textOf(issue);
          return (
            <li key={text}>
              {issue.step === current && issue.field !== undefined ? (
                <button type="button" className="link-button" onClick={() => onFix(issue.step, issue.field)}>
                  {text}
                </button>
              ) : (
                <span>{text}</span>
              )}
              {issue.step !== current && (
                <Button
                  aria-label={t('check.fixIn', { step: t(`wizard.steps.${issue.step}`), issue: text })}
                  onClick={() => onFix(issue.step, issue.field)}
                >
                  {t('check.fix')}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </Notice>
  );
}
