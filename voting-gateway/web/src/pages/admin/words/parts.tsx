/** The rows and texts of `BallotWords`. */
import { createContext, type ReactNode, useContext } from 'react';
import { useTranslations } from 'use-intl';
import type { Election } from 'voting-sdk/api/types';
import { linked } from '../../elections/Extras';
import { languageName } from '../translations';

export type Ballot = Pick<Election, 'title' | 'description' | 'contests' | 'languages'>;
type Translation = NonNullable<Ballot['languages']>['translations'][number];

interface Words {
  ballot?: Ballot;
  onChange?: (field: string) => void;
  below?: (field: string) => ReactNode;
}

export const WordsContext = createContext<Words>({});

interface Changeable {
  field?: string;
  /** The number of the question that it belongs to. */
  number?: number;
}

export function ChangeButton({ field, number, what }: Changeable & { what: string }) {
  const t = useTranslations('admin.words');
  const { onChange } = useContext(WordsContext);
  if (!onChange || field === undefined) return null;
  const label = number === undefined ? t('changeOf', { what }) : t('changeIn', { number, what });
  return (
    <button type="button" className="link-button small" aria-label={label} onClick={() => onChange(field)}>
      {t('change')}
    </button>
  );
}

export function Row({ label, children, ...changeable }: Changeable & { label: string; children: ReactNode }) {
  return (
    <div className="words-row">
      <dt>{label}</dt>
      <dd>
        <div className="words-value">{children}</div>
        <ChangeButton {...changeable} what={label} />
      </dd>
    </div>
  );
}

interface TranslatedProps {
  field: string;
  /** Finds the text in a translation. */
  pick: (texts: Translation) => string | null | undefined;
}

/** What follows a text: whatever the page adds, and its translations. */
export function Translated({ field, pick }: TranslatedProps) {
  const { ballot, below } = useContext(WordsContext);
  return (
    <>
      {below?.(field)}
      {ballot?.languages?.translations.map(
        (texts) =>
          pick(texts) && (
            <p key={texts.language} className="words-text small muted" lang={texts.language}>
              {languageName(texts.language)}: {pick(texts)}
            </p>
          ),
      )}
    </>
  );
}

/** A whole text, with its line breaks, links and translations. */
export function Text({ text, ...translated }: TranslatedProps & { text: string }) {
  const t = useTranslations('admin.words');
  return (
    <>
      {text ? <p className="words-text">{linked(text)}</p> : <p className="muted">{t('missing')}</p>}
      <Translated {...translated} />
    </>
  );
}
