/** Every word that voters will read on a ballot, in rows that can each be changed. It needs the `admin` texts. */
import { type ReactNode, Suspense, useId } from 'react';
import { useTranslations } from 'use-intl';
import { type CurrentContest, currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import '../../styles/vote.css';
import './words/words.css';
import { Ruled } from '../elections/Extras';
import { hasOwnBallot } from '../elections/ownRules';
import { RuleLines } from '../elections/RuleLines';
import { Attachments } from '../files';
import { useRule } from '../vote/words';
import { contestField } from './fieldPath';
import { asShown } from './kinds';
import { nounOf, useNoun } from './nouns';
import { languageName, untranslated } from './translations';
import { Choices } from './words/Choices';
import { type Ballot, ChangeButton, Row, Text, Translated, WordsContext } from './words/parts';

interface BallotWordsProps {
  /** An election, or `ballotOf` a draft. */
  ballot: Ballot & Partial<Pick<Election, 'withdrawals'>>;
  /** Leads to a field, given as the API's path. Without it, nothing can be changed. */
  onChange?: (field: string) => void;
  /** Adds something below the text with this path, such as `title` or `contests[0].options[1].name`. */
  below?: (field: string) => ReactNode;
  /** Says who may answer a question. A draft has a rule for that, where an election has only a group's name. */
  termsOf?: (place: number) => ReactNode;
  /** Reads a question's own rules back. */
  rulesOf?: (place: number) => ReactNode;
}

export function BallotWords({ ballot, onChange, below, termsOf, rulesOf }: BallotWordsProps) {
  const t = useTranslations('admin.words');
  const { title, description, languages } = ballot;
  const contests = currentContests({ withdrawals: [], ...ballot });
  return (
    <WordsContext value={{ ballot, onChange, below }}>
      <div className="card words">
        <dl>
          <Row label={t('title')} field="title">
            <Text field="title" text={title} pick={(texts) => texts.title} />
          </Row>
          {description && (
            <Row label={t('description')} field="description">
              <Text field="description" text={description} pick={(texts) => texts.description} />
            </Row>
          )}
          {languages && (
            <Row label={t('translations')} field="languages">
              {languages.translations.map((texts) => (
                <p key={texts.language}>
                  {t('translated', { language: languageName(texts.language), count: untranslated(ballot, texts) })}
                </p>
              ))}
            </Row>
          )}
        </dl>
        {contests.map((contest, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a question is known by its place.
          <QuestionWords key={place} contest={contest} place={place} terms={termsOf?.(place)} rules={rulesOf?.(place)} />
        ))}
      </div>
    </WordsContext>
  );
}

function QuestionWords({
  contest,
  place,
  terms,
  rules,
}: {
  contest: CurrentContest;
  place: number;
  terms: ReactNode;
  rules: ReactNode;
}) {
  const t = useTranslations('admin');
  const noun = useNoun(nounOf(contest));
  const heading = useId();
  const { title, text, attachments, motion, audience, by_head: isByHead } = contest;
  const number = place + 1;
  const at = (name: string) => ({ field: contestField(place, name), number });
  const who = terms ?? [audience && `${audience.name}.`, isByHead && t('statutes.audience.byHeadWords')].filter(Boolean).join(' ');
  return (
    <section className="words-question" aria-labelledby={heading}>
      <div className="words-head">
        <div>
          <h2 id={heading} className="h3">
            {number}. {title || t('words.missing')}
          </h2>
          <Translated field={contestField(place, 'title')} pick={(texts) => texts.contests?.[place]?.title} />
        </div>
        <ChangeButton {...at('title')} what={t('words.title')} />
      </div>
      <dl>
        {text && (
          <Row {...at('text')} label={t(motion ? 'words.wording' : 'words.text')}>
            <Text field={contestField(place, 'text')} text={text} pick={(texts) => texts.contests?.[place]?.text} />
          </Row>
        )}
        {attachments?.length ? (
          <Row {...at('attachments')} label={t('words.papers')}>
            <Attachments list={attachments} />
          </Row>
        ) : null}
        {who && (
          <Row {...at('audience')} label={t('words.terms')}>
            {who}
          </Row>
        )}
        <Row {...at(contest.seats > 1 ? 'seats' : 'counting')} label={t('words.instructions')}>
          <Instructions contest={contest} />
        </Row>
        {rules && (
          <Row {...at('rules')} label={t('ruleList.title')}>
            {rules}
          </Row>
        )}
        {/* The answers to a motion are always the same. */}
        <Row {...(motion ? {} : at('options'))} label={noun('title')}>
          <Choices contest={contest} place={place} />
        </Row>
      </dl>
    </section>
  );
}

function Instructions({ contest }: { contest: CurrentContest }) {
  const t = useTranslations('vote');
  const shown = asShown(contest);
  // Nominations may bring any number of candidates, so a limit holds however few there are now.
  const rule = useRule(shown, contest.nominated && contest.max > 0 ? Number.POSITIVE_INFINITY : undefined);
  return (
    <div className="words-rules">
      <Suspense>
        <p>
          {hasOwnBallot(contest) ? <Ruled part="instruction" contest={shown} usual={rule} /> : rule}{' '}
          {contest.order === 'drawn' && t('drawn')}
        </p>
      </Suspense>{' '}
      <RuleLines contest={contest} withMethod />
    </div>
  );
}
