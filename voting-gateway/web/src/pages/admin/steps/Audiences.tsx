/** Chooses who may answer each question. It belongs to the voters' step, because it needs the roll. */
import { useId, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Notice } from '../../../ui/Notice';
import { AudienceWarnings } from '../AudienceWarnings';
import { type Audience, isRestricted } from '../audience';
import { audienceIssues } from '../checklist';
import { contestField, useWantedField } from '../fieldPath';
import { Fold, SelectField } from '../fields';
import { useErrorOf, useIssueText } from '../IssueList';
import type { AudienceDraft, QuestionDraft } from '../model';
import { countedByHead } from '../rules/controls';
import type { RollFacts } from '../sealable';
import { useAudiences } from '../useAudiences';
import type { DraftState } from '../useDraft';
import { AudienceRule } from './AudienceRule';
import { AudienceWords, hasOwnTerms } from './AudienceWords';

interface AudiencesProps {
  id: string;
  state: DraftState;
  roll: RollFacts;
}

export function Audiences(props: AudiencesProps) {
  const t = useTranslations('admin.statutes.audience');
  const { questions } = props.state.draft;
  const counted = useAudiences(props.state);
  const wanted = useWantedField();
  const isWanted = (place: number): boolean => wanted?.startsWith(contestField(place, 'audience')) === true;
  const isUsed = questions.some((question, place) => hasOwnTerms(question) || isWanted(place));
  return (
    <Fold title={t(props.roll.isWeighted ? 'titleWeighted' : 'title')} isUsed={isUsed}>
      <div className="card checklist">
        {questions.map((question, place) => (
          <QuestionAudience
            key={question.key}
            {...props}
            question={question}
            place={place}
            counted={counted?.find(({ contest }) => contest === place)}
            isWanted={isWanted(place)}
          />
        ))}
      </div>
    </Fold>
  );
}

interface QuestionAudienceProps extends AudiencesProps {
  question: QuestionDraft;
  place: number;
  counted: Audience | undefined;
  isWanted: boolean;
}

function QuestionAudience({ counted, isWanted, ...props }: QuestionAudienceProps) {
  const t = useTranslations('admin.statutes.audience');
  const { question, place, state, roll } = props;
  const heading = useId();
  const textOf = useIssueText();
  const [isOpen, setIsOpen] = useState(isWanted);
  if (!isOpen && state.issues.some(({ step, question: number }) => step === 'voters' && number === place + 1)) setIsOpen(true);
  const toggle = async (): Promise<void> => {
    // The gateway counts an audience once it is saved. The wizard shows a failure.
    if (isOpen) await state.save().catch(() => undefined);
    setIsOpen(!isOpen);
  };
  const issues = counted && roll.onRoll > 0 ? audienceIssues(state.draft, [counted]) : [];
  return (
    <section
      id={contestField(place, 'audience')}
      className={isOpen ? 'check-line stack' : 'check-line spread'}
      aria-labelledby={heading}
    >
      <div className="audience-words" aria-live="polite">
        <h2 id={heading} className="check-step check-words">
          {place + 1}. {question.title}
        </h2>
        <AudienceWords question={question} voters={isRestricted(question.audience) ? counted?.voters : roll.onRoll} />
        {!isOpen && !counted && isRestricted(question.audience) && state.issues.length > 0 && (
          <p className="muted small">{t('uncounted')}</p>
        )}
        {issues.map((issue) => (
          <Notice key={issue.code} tone="danger">
            {textOf({ ...issue, question: undefined })}
          </Notice>
        ))}
        {counted && <AudienceWarnings audiences={[counted]} isOpen={state.draft.secrecy === 'open'} />}
      </div>
      {isOpen && <AudienceFields {...props} />}
      <div>
        <Button
          variant={isOpen ? 'primary' : 'secondary'}
          busy={state.busy}
          aria-describedby={heading}
          onClick={() => void toggle()}
        >
          {t(isOpen ? 'done' : 'change')}
        </Button>
      </div>
    </section>
  );
}

function AudienceFields({ id, state, roll, question, place }: Omit<QuestionAudienceProps, 'counted' | 'isWanted'>) {
  const t = useTranslations('admin.statutes.audience');
  const errorOf = useErrorOf(state.issues, place + 1);
  const { key, audience, isByHead } = question;
  const set = (changes: Partial<AudienceDraft>): void =>
    state.changeQuestion(key, (now) => ({ audience: { ...now.audience, ...changes } }));
  return (
    <>
      <AudienceRule
        id={contestField(place, 'audience')}
        election={id}
        hasRoll={roll.onRoll > 0}
        audience={audience}
        nameError={errorOf('longAudience', 'sameAudience')}
        onChange={set}
      />
      {(roll.isWeighted || isByHead) && (
        <SelectField
          id={contestField(place, 'by_head')}
          label={t('counted')}
          value={isByHead ? 'head' : 'weight'}
          options={(['weight', 'head'] as const).map((value) => ({ value, label: t(`countedBy.${value}`) }))}
          onChange={(by) => state.changeQuestion(key, (now) => (by === 'head' ? countedByHead(now) : { isByHead: false }))}
        />
      )}
    </>
  );
}
