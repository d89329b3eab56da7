/** API calls for the organisation's profile and logo. */
import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { showAppearance } from '../../app/organisation';
import type { Appearance } from '../../appearance';
import { preparePicture } from '../files/service';

export type Profile = Schemas['OrganisationProfile'];

/** Fetches what is stored, and makes this page look like it. */
async function refresh(): Promise<Appearance> {
  const appearance = await responseBody(api.GET('/organisation/appearance'));
  showAppearance(appearance);
  return appearance;
}

/** Never cached, because a form that starts from an old profile would write it back. */
export const appearanceQuery = queryOptions({ queryKey: ['organisation'], queryFn: refresh, gcTime: 0 });

export async function saveProfile(body: Profile): Promise<Profile> {
  await responseBody(api.PUT('/organisation', { body }));
  return (await refresh()).profile;
}

export async function saveLogo(file: File): Promise<void> {
  const picture = await preparePicture(file, 'logo');
  const headers = { 'content-type': 'application/octet-stream' };
  // The generated type of a binary body is a string, so the serialiser supplies the file.
  await responseBody(api.PUT('/organisation/logo', { headers, body: '', bodySerializer: () => picture }));
  await refresh();
}

export async function removeLogo(): Promise<void> {
  await responseBody(api.DELETE('/organisation/logo'));
  await refresh();
}
