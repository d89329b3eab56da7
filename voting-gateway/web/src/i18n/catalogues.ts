/** Loads the base catalogue of a language on demand. */
import type { Locale } from '../preferences';
import type en from './en';

/** The texts that every page has. */
export type Catalogue = typeof en;

const CATALOGUES = { en: () => import('./en'), de: () => import('./de') };

export const catalogueOf = async (locale: Locale): Promise<Catalogue> => (await CATALOGUES[locale]()).default;
