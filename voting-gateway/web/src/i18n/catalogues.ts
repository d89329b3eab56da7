/** Loads the base catalogue of a language on demand. */
import type { Locale } from '../preferences';
import type { Catalogue } from '.';

const CATALOGUES: Record<Locale, () => Promise<Catalogue>> = {
  en: async () => (await import('./en')).en,
  de: async () => (await import('./de')).de,
};

export const catalogueOf = (locale: Locale): Promise<Catalogue> => CATALOGUES[locale]();
