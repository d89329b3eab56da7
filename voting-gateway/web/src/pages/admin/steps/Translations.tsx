import { LANGUAGES } from 'virtual:texts';
import { useLocale, useTranslations } from 'use-intl';
import { Field } from '../../../ui/Field';
import { toApi } from '../draft';
import { CheckField, Fold, SelectField, TextArea } from '../fields';
import type { LanguagesDraft } from '../model';
import { languageName, originalsOf } from '../translations';
import type { DraftState } from '../useDraft';

type Translation = LanguagesDraft['translations'][number];

/** A longer text gets a field of several lines. */
const LINE_LENGTH = 80;

/** Offers the election's own texts in further languages. */
export function Translations({ state: { draft, change } }: { state: DraftState }) {
  const t = useTranslations('admin.translations');
  const locale = useLocale();
  const { original, translations } = draft.languages ?? { original: locale, translations: [] };
  const known = [...new Set([...Object.keys(LANGUAGES), original, ...translations.map(({ language }) => language)])];
  const without = (language: string): Translation[] => translations.filter((other) => other.language !== language);
  const set = (next: Translation[]): void => change({ languages: { original, translations: next } });
  return (
    <Fold id="languages" title={t('title')} isUsed={false} isEager>
      <p>{t('hint')}</p>
      <SelectField
        label={t('original')}
        value={original}
        options={known.map((value) => ({ value, label: languageName(value) }))}
        onChange={(language) => change({ languages: { original: language, translations: without(language) } })}
      />
      {known
        .filter((language) => language !== original)
        .map((language) => {
          const own = translations.find((other) => other.language === language);
          return (
            <div key={language} className="stack">
              <CheckField
                label={languageName(language)}
                checked={own !== undefined}
                onChange={(isOn) => set(isOn ? [...translations, { language, texts: new Map() }] : without(language))}
              />
              {own && (
                <Texts originals={originalsOf(toApi(draft))} own={own} onChange={(next) => set([...without(language), next])} />
              )}
            </div>
          );
        })}
    </Fold>
  );
}

function Texts({ originals, own, onChange }: { originals: string[]; own: Translation; onChange: (next: Translation) => void }) {
  const { language, texts } = own;
  return (
    <fieldset className="card stack" aria-label={languageName(language)}>
      {originals.map((original) => {
        const value = texts.get(original) ?? '';
        const set = (text: string): void => onChange({ language, texts: new Map(texts).set(original, text) });
        return original.length > LINE_LENGTH || original.includes('\n') ? (
          <TextArea key={original} label={original} rows={3} value={value} onChange={set} />
        ) : (
          <Field key={original} label={original} lang={language} value={value} onChange={(event) => set(event.target.value)} />
        );
      })}
    </fieldset>
  );
}
