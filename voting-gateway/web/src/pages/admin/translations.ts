/**
 * A draft's translations. They are kept by the original text, so they follow a question or an option when it moves, and a text that
 * is reworded loses its outdated translation.
 */
import { LANGUAGES } from 'virtual:texts';
import type { Election, NewElection } from 'voting-sdk/api/types';
import type { LanguagesDraft } from './model';

interface Texts {
  title?: string;
  description?: string;
  contests?: { title?: string; text?: string | null; options?: { name: string; description?: string }[] }[];
}

/** Lists all texts of an election or a translation, in an order that depends only on its shape. */
const textsOf = ({ title, description, contests = [] }: Texts): string[] =>
  [
    title,
    description,
    ...contests.flatMap(({ title, text, options = [] }) => [title, text, ...options.flatMap((one) => [one.name, one.description])]),
  ].map((text) => text ?? '');

/** Returns the texts that can be translated, each once. */
export const originalsOf = (election: Texts): string[] => [...new Set(textsOf(election))].filter((text) => text !== '');

/** Counts the texts that a translation leaves in the original language. */
export function untranslated(election: Texts, translation: Texts): number {
  const translated = textsOf(translation);
  return new Set(textsOf(election).filter((text, at) => text !== '' && !translated[at])).size;
}

/** Returns a language's name in that language. */
export const languageName = (language: string): string => LANGUAGES[language] ?? language;

export function languagesFrom(election: Election): LanguagesDraft | null {
  if (!election.languages) return null;
  const originals = textsOf(election);
  const translations = election.languages.translations.map((translation) => {
    const pairs = textsOf(translation).map((text, at): [string, string] => [originals[at] ?? '', text]);
    return { language: translation.language, texts: new Map(pairs.filter(([, text]) => text !== '')) };
  });
  return { original: election.languages.original, translations };
}

/** Leaves out the languages in which nothing is translated, so that they do not raise the election's format. */
export function languagesToApi(languages: LanguagesDraft | null, election: Texts): NewElection['languages'] {
  const translations = (languages?.translations ?? []).map(({ language, texts }) => {
    const translate = (text?: string | null): string => (text && texts.get(text)?.trim()) || '';
    const contests = (election.contests ?? []).map(({ title, text, options = [] }) => ({
      title: translate(title),
      text: translate(text),
      options: options.map(({ name, description }) => ({ name: translate(name), description: translate(description) })),
    }));
    return { language, title: translate(election.title), description: translate(election.description), contests };
  });
  const used = translations.filter((translation) => originalsOf(translation).length > 0);
  used.sort((one, other) => (one.language < other.language ? -1 : 1));
  return languages && used.length > 0 ? { original: languages.original, translations: used } : undefined;
}
