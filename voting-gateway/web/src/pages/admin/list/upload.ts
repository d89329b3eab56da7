/** A list as the gateway takes it. */
import type { Schemas } from 'voting-sdk/api/types';
import type { VoterList } from '../voterList';

export type Upload = Schemas['ListUpload'];
export type Reading = Schemas['ListReading'];
export type Finding = Schemas['ListFinding'];
export type Row = Schemas['ListRow'];

const UPLOAD_TYPE = 'application/vnd.voting.list+json';

/** Each file is read once, so the import takes exactly what the preview showed, even if the file has changed since. */
const encoded = new WeakMap<Blob, Promise<string>>();

export async function uploadOf({ file, text, choices }: VoterList, window?: Schemas['RowWindow']): Promise<Upload> {
  const blob = file ?? new Blob([text]);
  const contents = encoded.get(blob) ?? base64(blob);
  encoded.set(blob, contents);
  // The generated type takes a field with a default for a required one.
  return { file: await contents, choices: choices as Upload['choices'], window };
}

/** The headers and body of a request with a list. */
export const uploadRequest = (body: Upload) => ({ headers: { 'content-type': UPLOAD_TYPE }, body });

export const base64 = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^data:[^,]*,?/, ''));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
