/** Asks the user to resolve an ambiguity in a file. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button } from '../../ui/Button';
import { FieldError } from '../../ui/Field';
import { ChoiceField, SelectField, TextArea } from '../admin/fields';
import { BEST, columnName, type CountOptions, type Refusal } from './protocol';
import { CheckList, namesAt, placesOf } from './CheckList';
import { MethodField } from './RulesForm';

interface QuestionProps {
  refusal: Refusal;
  options: CountOptions;
  onAnswer: (answer: CountOptions) => void;
}

/** The current answer; null while it is incomplete. */
type Draft = CountOptions | null;

export function Question({ refusal, options, onAnswer }: QuestionProps) {
  const t = useTranslations('count');
  const [draft, setDraft] = useState<Draft>(null);
  const [isMissing, setMissing] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const { setting, line, what, weights, advice } = refusal;
  if (setting === null) return null;
  return (
    <form
      className="card stack"
      aria-labelledby="question"
      onSubmit={(event) => {
        event.preventDefault();
        if (draft) onAnswer(draft);
        setMissing(draft === null);
      }}
    >
      <h2 id="question" className="h3 outcome" ref={heading} tabIndex={-1}>
        {weights.length > 0 ? t('weights.question') : t(`questions.${setting}`)}
      </h2>
      <p className="muted">
        <span lang="en">
          {line !== null && t('line', { line })} {what} {setting === 'weight-column' && advice?.kind === 'text' && advice.text}
        </span>
      </p>
      {weights.length > 0 ? <Weights refusal={refusal} options={options} onDraft={setDraft} /> : <Answer refusal={refusal} options={options} onDraft={setDraft} />}
      {isMissing && !draft && <FieldError id="question-missing" text={t('missing')} />}
      <div>
        <Button type="submit" variant="primary">
          {t('goOn')}
        </Button>
      </div>
    </form>
  );
}

interface AnswerProps {
  refusal: Refusal;
  options: CountOptions;
  onDraft: (draft: Draft) => void;
}

function Answer({ refusal, options, onDraft }: AnswerProps) {
  switch (refusal.setting) {
    case 'method':
      return <Method onDraft={onDraft} />;
    case 'candidates':
      return <Candidates refusal={refusal} options={options} onDraft={onDraft} />;
    case 'candidate-columns':
    case 'rank-columns':
      return <Columns refusal={refusal} onDraft={onDraft} />;
    case 'weight-column':
      return <SingleChoice refusal={refusal} onChoose={(place) => onDraft(place === null ? null : { weight_column: columnName(refusal.choices, place) })} />;
    case 'best':
      return <Best onDraft={onDraft} />;
    case 'for':
      return <SingleChoice refusal={refusal} onChoose={(place) => onDraft(place === null ? null : { in_favour: refusal.choices[place] })} />;
    case 'sheet':
    case 'contest': {
      const { setting } = refusal;
      return <SingleChoice refusal={refusal} onChoose={(place) => onDraft(place === null ? null : { [setting]: refusal.choices[place] })} />;
    }
    default:
      return null;
  }
}

const ONE_VOTE_EACH = 'none';

/** Asks whether a column has the voters' weights. If none does, the file's own question follows. */
function Weights({ refusal, options, onDraft }: AnswerProps) {
  const t = useTranslations('count');
  const [place, setPlace] = useState('');
  const withoutWeights = useCallback((draft: Draft) => onDraft(draft && { ...draft, weight_column: undefined, is_weighted: false }), [onDraft]);
  return (
    <>
      <SelectField
        label={t('settings.weight-column')}
        value={place}
        options={[
          { value: '', label: t('pick') },
          ...refusal.weights.map((name, at) => ({ value: String(at), label: name })),
          { value: ONE_VOTE_EACH, label: t('weights.none') },
        ]}
        onChange={(chosen) => {
          setPlace(chosen);
          const hasColumn = chosen !== '' && chosen !== ONE_VOTE_EACH;
          onDraft(hasColumn ? { weight_column: refusal.weights[Number(chosen)], is_weighted: true, rank_columns: [], candidate_columns: [] } : null);
        }}
      />
      {place === ONE_VOTE_EACH && <Answer refusal={refusal} options={options} onDraft={withoutWeights} />}
    </>
  );
}

function Method({ onDraft }: Pick<AnswerProps, 'onDraft'>) {
  const [method, setMethod] = useState<CountOptions['method']>();
  return (
    <MethodField
      value={method}
      onChange={(chosen) => {
        setMethod(chosen);
        onDraft({ method: chosen });
      }}
    />
  );
}

function Best({ onDraft }: Pick<AnswerProps, 'onDraft'>) {
  const t = useTranslations('count');
  const [best, setBest] = useState<(typeof BEST)[number] | ''>('');
  return (
    <SelectField
      label={t('settings.best')}
      value={best}
      options={[{ value: '' as const, label: t('pick') }, ...BEST.map((value) => ({ value, label: t(`choices.best.${value}`) }))]}
      onChange={(chosen) => {
        setBest(chosen);
        onDraft(chosen === '' ? null : { best: chosen });
      }}
    />
  );
}

/** Selects one of the file's sheets, contests, columns or answers. */
function SingleChoice({ refusal: { setting, choices }, onChoose }: { refusal: Refusal; onChoose: (place: number | null) => void }) {
  const t = useTranslations('count');
  const [place, setPlace] = useState('');
  return (
    <SelectField
      label={t(`settings.${setting ?? 'sheet'}`)}
      value={place}
      options={[{ value: '', label: t('pick') }, ...choices.map((name, at) => ({ value: String(at), label: name || t('column', { number: at + 1 }) }))]}
      onChange={(chosen) => {
        setPlace(chosen);
        onChoose(chosen === '' ? null : Number(chosen));
      }}
    />
  );
}

/** Asks for the candidates: ticked among the file's names, or typed. */
function Candidates({ refusal: { choices, usual }, options, onDraft }: AnswerProps) {
  const t = useTranslations('count');
  const [text, setText] = useState((options.candidates ?? []).join('\n'));
  const [ticked, setTicked] = useState(() => placesOf(usual, choices));
  useEffect(() => {
    if (usual.length > 0) onDraft({ candidates: usual });
  }, [usual, onDraft]);
  if (choices.length > 0) {
    return (
      <CheckList
        legend={t('settings.candidates')}
        names={choices}
        ticked={ticked}
        onChange={(places) => {
          setTicked(places);
          onDraft(places.length > 0 ? { candidates: namesAt(places, choices) } : null);
        }}
      />
    );
  }
  return (
    <TextArea
      label={t('settings.candidates')}
      hint={t('candidatesHint')}
      rows={6}
      value={text}
      onChange={(written) => {
        setText(written);
        const names = written.split('\n').map((name) => name.trim()).filter(Boolean);
        onDraft(names.length > 0 ? { candidates: names } : null);
      }}
    />
  );
}

/** Asks which columns hold the votes, and whether they represent candidates or ranks. */
function Columns({ refusal: { setting, choices }, onDraft }: Omit<AnswerProps, 'options'>) {
  const t = useTranslations('count');
  const [meaning, setMeaning] = useState<'candidates' | 'ranks'>(setting === 'rank-columns' ? 'ranks' : 'candidates');
  /** Column indices, in rank order. */
  const [chosen, setChosen] = useState<number[]>([]);
  const names = choices.map((name, at) => name || t('column', { number: at + 1 }));
  const choose = (kind: typeof meaning, places: number[]): void => {
    setMeaning(kind);
    setChosen(places);
    const columns = places.map((place) => columnName(choices, place));
    const answer = kind === 'ranks' ? { rank_columns: columns, candidate_columns: [] } : { candidate_columns: columns, rank_columns: [] };
    onDraft(places.length > 0 ? answer : null);
  };
  return (
    <>
      <ChoiceField
        legend={t('meaning')}
        value={meaning}
        choices={(setting === 'rank-columns' ? (['ranks', 'candidates'] as const) : (['candidates', 'ranks'] as const)).map((value) => ({ value, name: t(`meanings.${value}.name`), hint: t(`meanings.${value}.hint`) }))}
        onChange={(kind) => choose(kind, chosen)}
      />
      {meaning === 'candidates' ? (
        <CheckList legend={t('settings.candidate-columns')} names={names} ticked={chosen} onChange={(places) => choose(meaning, places)} />
      ) : (
        <fieldset className="stack-tight">
          <legend className="field-legend">{t('settings.rank-columns')}</legend>
          {/* Offer one more rank while columns remain. */}
          {Array.from({ length: Math.min(chosen.length + 1, names.length) }, (_, rank) => (
            <SelectField
              key={rank}
              label={t('choice', { rank: rank + 1 })}
              value={String(chosen[rank] ?? '')}
              options={[
                { value: '', label: t(rank === 0 ? 'pick' : 'none') },
                ...names.map((name, at) => ({ value: String(at), label: name })).filter(({ value }) => !chosen.slice(0, rank).includes(Number(value))),
              ]}
              onChange={(value) => {
                const before = chosen.slice(0, rank);
                const behind = chosen.slice(rank + 1).filter((place) => String(place) !== value);
                choose(meaning, value === '' ? before : [...before, Number(value), ...behind]);
              }}
            />
          ))}
        </fieldset>
      )}
    </>
  );
}
