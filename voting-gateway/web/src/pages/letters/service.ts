/** Fetches an election's voting links, for printing letters. */
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import type { VotingLink } from 'voting-sdk/api/types';
import { sectionOf } from '../../i18n/catalogues';
import type { Sections } from '../../i18n/messages';
import { LOCALES, type Locale } from '../../preferences';

/** A voter's link, with the texts of their letter. */
export interface Addressee extends VotingLink {
  locale: Locale;
  texts: Sections['letter'];
}

/** Returns everybody who has a link. Those whose language is unknown or has no texts get `fallback`. */
export async function getAddressees(id: string, fallback: Locale): Promise<Addressee[]> {
  const [links, languages] = await Promise.all([getLinks(id), getLanguages(id)]);
  const localeOf = ({ label }: VotingLink): Locale => LOCALES.find((locale) => locale === languages.get(label)) ?? fallback;
  return Promise.all(links.map(async (link) => ({ ...link, locale: localeOf(link), texts: await sectionOf('letter', localeOf(link)) })));
}

async function getLanguages(id: string): Promise<Map<string, string | undefined>> {
  const languages = new Map<string, string | undefined>();
  let after: string | undefined;
  do {
    const page = await responseBody(api.GET('/elections/{id}/voters', { params: { path: { id }, query: { after } } }));
    for (const { label, language } of page.voters) languages.set(label, language);
    after = page.next;
  } while (after !== undefined);
  return languages;
}

/** Returns all links, sorted by name. */
export async function getLinks(id: string): Promise<VotingLink[]> {
  const links: VotingLink[] = [];
  let after: string | undefined;
  do {
    const page = await responseBody(api.GET('/elections/{id}/links', { params: { path: { id }, query: { after } } }));
    links.push(...page.links);
    after = page.next;
  } while (after !== undefined);
  return links.sort((one, other) => one.name.localeCompare(other.name));
}

/** Whether e-mail cannot reach a voter. */
export const needsLetter = (link: VotingLink): boolean => link.email === undefined || link.undeliverable === true;
