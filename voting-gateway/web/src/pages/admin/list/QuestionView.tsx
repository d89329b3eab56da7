/** One question about a list. */
import type { ReactElement } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../../ui/Button';
import { Columns, Sheets } from './Columns';
import { type Choosing, withRemedy } from './choices';
import { FindingText } from './Findings';
import { ProblemRows } from './ProblemRows';
import { ProblemText } from './ProblemText';
import { OF_CHOICES, OF_COLUMNS, type Question } from './questions';
import { StatusQuestion } from './Statuses';
import type { Finding } from './upload';
import type { PreviewState } from './useListPreview';
import type { Asking } from './useQuestions';

/** Findings for which the list is usually right as it is read. */
const RARELY_MENDED = ['hidden_rows', 'struck_rows', 'vacant_rows', 'weights_unread', 'weights_not_votes', 'address_column'];

interface QuestionViewProps extends Choosing {
  question: Question;
  state: PreviewState<unknown>;
}

export function QuestionView({ question, state, ...choosing }: QuestionViewProps): ReactElement {
  const { asking } = state;
  switch (question.kind) {
    case 'encoding':
      return <EncodingQuestion readings={question.readings} asking={asking} {...choosing} />;
    case 'statuses':
      return <StatusQuestion column={question.column} values={question.values} choices={choosing.choices} asking={asking} />;
    case 'finding':
      return <FindingQuestion finding={question.finding} asking={asking} {...choosing} />;
    case 'list':
      return <ListProblems problems={question.problems} {...choosing} />;
    case 'rows':
      return <ProblemRows state={state} {...choosing} />;
  }
}

function FindingQuestion({ finding, asking, reading, choices }: Choosing & { finding: Finding; asking: Asking }): ReactElement {
  const t = useTranslations('admin.import');
  const { code, value, count, remedy } = finding;
  // A newer gateway may find things that this page has no words for.
  const text = (part: 'asks' | 'remedies' | 'declines'): string => {
    const key = `${part}.${code}` as 'asks.other';
    return t(t.has(key) ? key : `${part}.other`, { value, count } as never);
  };
  const mend = { label: text('remedies'), choices: remedy ? withRemedy(choices, remedy) : reading.choices };
  const leave = { label: text('declines'), choices };
  return (
    <>
      <h3 className="h3">{text('asks')}</h3>
      <p>
        <FindingText finding={finding} />
      </p>
      <div className="row">
        {(RARELY_MENDED.includes(code) ? [leave, mend] : [mend, leave]).map((option, at) => (
          <Button
            key={option.label}
            variant={at === 0 ? 'primary' : 'secondary'}
            busy={asking.isWaiting}
            onClick={() => asking.answer(option.choices)}
          >
            {option.label}
          </Button>
        ))}
      </div>
    </>
  );
}

function EncodingQuestion({ readings, asking, choices }: Choosing & { readings: Finding[]; asking: Asking }): ReactElement {
  const t = useTranslations('admin.import.spelling');
  return (
    <>
      <h3 className="h3">{t('title')}</h3>
      <p>{t('body')}</p>
      <div className="row">
        {readings.map(({ value, other: encoding }) => (
          <Button key={encoding} busy={asking.isWaiting} onClick={() => asking.answer({ ...choices, encoding })}>
            {value}
          </Button>
        ))}
      </div>
    </>
  );
}

function ListProblems({ problems, ...choosing }: Choosing & Pick<Question & { kind: 'list' }, 'problems'>): ReactElement {
  const t = useTranslations('admin.import');
  const has = (codes: string[]): boolean => problems.some(({ code }) => codes.includes(code));
  return (
    <>
      <h3 className="h3">{t('notReady')}</h3>
      {problems.map((problem) => (
        <p key={`${problem.code} ${problem.value}`}>
          <ProblemText problem={problem} />
        </p>
      ))}
      {has(OF_CHOICES) ? (
        <div>
          <Button variant="primary" onClick={() => choosing.onChoices(choosing.reading.choices)}>
            {t('remedies.choices_unused')}
          </Button>
        </div>
      ) : (
        has(OF_COLUMNS) && (
          <>
            <Sheets {...choosing} />
            <Columns {...choosing} />
          </>
        )
      )}
    </>
  );
}
