/** Loads the texts of a language on demand. */
import { load } from 'virtual:texts';
import type { Locale } from '../preferences';
import type { Catalogue, SectionName, Sections } from './messages';

/** The page of a voting link holds the texts of the browser's language. */
export async function catalogueOf(locale: Locale): Promise<Catalogue> {
  const held = document.getElementById(`texts-${locale}`)?.textContent;
  return held ? JSON.parse(held) : ((await load(locale)).default as Catalogue);
}

export const sectionOf = async <Name extends SectionName>(name: Name, locale: Locale): Promise<Sections[Name]> =>
  (await load(`${name}.${locale}`)).default as Sections[Name];
