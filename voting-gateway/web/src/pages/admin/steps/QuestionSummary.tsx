import { useTranslations } from 'use-intl';
import { useMethodTitle } from '../../../i18n/methods';
import { needsMoreThanMost, RuleLines } from '../../elections/RuleLines';
import { contestOf, optionsOf } from '../draft';
import type { QuestionDraft } from '../model';
import { AudienceWords, hasOwnTerms } from './AudienceWords';

/** All that a question holds, for the last step. `voters` is the size of its audience, if that is known. */
export function QuestionSummary({ question, voters }: { question: QuestionDraft; voters?: number }) {
  const t = useTranslations('admin');
  const titleOf = useMethodTitle();
  const contest = contestOf(question);
  const options = optionsOf(question);
  const { motion, text, attachments, reopen, method } = contest;
  const names = [...options.map(({ name }) => name), ...(motion ? [t('statutes.motion.abstain')] : [])];
  const kind = motion ? t('questions.kinds.formalMotion.name') : !needsMoreThanMost(contest) && titleOf(method);
  const having = (part: 'photo' | 'statement'): string =>
    options.flatMap((option) => (option[part] ? [option.name] : [])).join(', ');
  const lines = [
    contest.order === 'drawn' && `${t('questions.order')}: ${t('questions.orders.drawn')}`,
    reopen !== undefined && t('statutes.summary.reopen', { name: options[reopen]?.name ?? '' }),
    text && t('statutes.summary.text', { count: text.split(/\s+/).length }),
    attachments && t('statutes.summary.attachments', { names: attachments.map(({ name }) => name).join(', ') }),
    having('photo') && t('statutes.summary.photos', { names: having('photo') }),
    having('statement') && t('statutes.summary.statements', { names: having('statement') }),
  ];
  return (
    <div>
      <p>{[question.title, kind, names.join(', ')].filter(Boolean).join(' · ')}</p>
      <RuleLines contest={contest} />
      <div className="small">
        {lines.map((line) => line && <p key={line}>{line}</p>)}
        {hasOwnTerms(question) && <AudienceWords question={question} voters={voters} />}
      </div>
    </div>
  );
}
