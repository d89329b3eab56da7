import { useTranslations } from 'use-intl';
import { byColumn, isRestricted } from '../audience';
import type { AudienceDraft, QuestionDraft } from '../model';

interface AudienceWordsProps {
  question: Pick<QuestionDraft, 'audience'> & { isByHead?: boolean };
  voters?: number;
}

/** Whether there is more to say than that everyone may answer with their weight. */
export const hasOwnTerms = ({ audience, isByHead }: QuestionDraft): boolean => isRestricted(audience) || isByHead;

/** Returns who is in an audience, with a full stop. */
export function useAudienceWords({ groups, except }: AudienceDraft): string {
  const t = useTranslations('admin');
  const columns = byColumn(groups).map(
    ([column, values]) => `${column}: ${values.map((value) => value || t('fill.noValue')).join(t('statutes.audience.or'))}`,
  );
  const who = columns.join('; ') || t('statutes.audience.everyone');
  return t('statutes.audience.words', { who, except: except.length });
}

/** Says who may answer a question, and whether it is counted by head. `voters` is their number, if it is known. */
export function AudienceWords({ question: { audience, isByHead }, voters }: AudienceWordsProps) {
  const t = useTranslations('admin');
  const words = useAudienceWords(audience);
  return (
    <p className="check-words">
      {words}
      {voters !== undefined && <strong> {t('statutes.audience.size', { count: voters })}</strong>}
      {isByHead && ` ${t('statutes.audience.byHeadWords')}`}
    </p>
  );
}
