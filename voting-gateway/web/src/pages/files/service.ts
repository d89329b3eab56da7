/** Files named by their hash: candidates' photos and statements, and the PDFs of a question. */
import { queryOptions } from '@tanstack/react-query';
import { overNetwork } from 'voting-sdk/api/http';
import { MAX_PDF_BYTES, MAX_PHOTO_BYTES, MAX_STATEMENT_BYTES } from 'voting-sdk/api/limits';
import { Problem, problemOf } from 'voting-sdk/api/problem';
import type { Schemas } from 'voting-sdk/api/types';
import { hex } from 'voting-sdk/ballot/codec';
import { sha256 as digestOf } from 'voting-sdk/ballot/hash';
import { api, sendAuthenticated } from '../../api/client';
import { responseBody, send } from '../../api/http';
import { HOME } from '../../basePath';
import type { PictureUse } from './convert';

export type FileKind = Schemas['FileKind'];
export type StoredFile = Schemas['StoredFile'];
export type Attachment = Schemas['AttachmentModel'];

/** The gateway's limits on an upload. Checking them here saves sending a large file in vain. */
export const MAX_BYTES: Record<FileKind, number> = { photo: MAX_PHOTO_BYTES, pdf: MAX_PDF_BYTES, statement: MAX_STATEMENT_BYTES };

/** What to offer in a picker. Given these types, an iPhone hands over its HEIC photos as JPEG. */
export const PICTURE_TYPES = 'image/jpeg,image/png,image/webp,image/svg+xml,image/avif,image/gif,.heic,.heif';

/** Returns a picture in a format that the gateway reads. */
export async function preparePicture(file: Blob, use: PictureUse): Promise<Blob> {
  if (file.size > MAX_BYTES.photo) throw new Problem({ code: 'body_too_large', status: 413 });
  // Voters load this module, and never upload.
  return (await import('./convert')).converted(file, use);
}

/** Stores a file. A photo is converted and re-encoded, so the hash is not that of `file`. */
export async function upload(file: Blob, kind: FileKind): Promise<StoredFile> {
  if (file.size > MAX_BYTES[kind]) throw new Problem({ code: 'body_too_large', status: 413 });
  const contents = kind === 'photo' ? await preparePicture(file, 'photo') : file;
  const headers = { 'content-type': 'application/octet-stream' };
  // The generated type of a binary body is a string, so the serialiser supplies the file.
  return responseBody(
    api.POST('/files', { params: { query: { kind } }, headers, body: '', bodySerializer: () => contents }),
  ) as Promise<StoredFile>;
}

export const addressOf = (sha256: string): string => `${HOME}/files/${encodeURIComponent(sha256)}`;

/** Has no timeout, because a PDF may take minutes on a slow connection. */
const sendSlowly = overNetwork((request) => send(request, true));

/** Downloads a file. Throws the problem `file_mismatch` unless it has this hash. */
export async function fetchChecked(sha256: string): Promise<Uint8Array<ArrayBuffer>> {
  // Files are cached for ever, so a damaged copy has to be replaced.
  for (const cache of ['default', 'reload'] as const) {
    const response = await sendAuthenticated(new Request(addressOf(sha256), { cache }), sendSlowly);
    if (!response.ok) throw problemOf(response, await response.json().catch(() => null));
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (hex(await digestOf(bytes)) === sha256) return bytes;
  }
  throw new Problem({ code: 'file_mismatch', status: 200 });
}

export const fileQuery = (sha256: string) =>
  queryOptions({ queryKey: ['file', sha256], queryFn: () => fetchChecked(sha256), staleTime: Number.POSITIVE_INFINITY });
