/** Reads a voting link. Its fragment is an access code, or a key that no server may receive. */
import { isKey } from '../ballot/input.js';

function decodeOnce(text: string): string {
  return text.replace(/(%[0-9a-f]{2})+/gi, (encoded) => {
    try {
      return decodeURIComponent(encoded);
    } catch {
      return '\ufffd';
    }
  });
}

/** Decodes what may have been encoded twice, and drops the invisible places to break a line. */
const decode = (text: string): string => decodeOnce(decodeOnce(text)).replace(/[\u00ad\u200b]/g, '');

/** Returns a part of a link without parameters after it, and without punctuation around it. */
const bare = (part: string): string => /[0-9a-z]([^?&]*[0-9a-z])?/i.exec(part.split(/[?&]/)[0] ?? '')?.[0] ?? '';

/** Returns the secret in a link's fragment. */
export const secretOfLink = (hash: string): string => bare(decode(hash));

/** The access code of a link; null where there is none. */
export function codeOfLink(hash: string): string | null {
  const secret = secretOfLink(hash);
  return secret === '' || isKey(secret) ? null : secret;
}

/**
 * Undoes what mail programs do to a voting link. They encode the `#` and the hyphens, add tracking parameters, and take the
 * punctuation after a link for part of it. `client/src/link.rs` does the same.
 */
export function repairLink(text: string): string {
  const [, start, rest = ''] = /^(.*\/vote\/)(.*)$/s.exec(text) ?? [];
  if (start === undefined) return text;
  const [election = '', ...fragment] = decode(rest).split('#');
  const secret = bare(fragment.join('#'));
  return start + bare(election) + (secret && `#${secret}`);
}

/** Splits a whole voting link, also that of a call for nominations. Returns null for any other text. */
export function parseLink(text: string): { electionId: string; secret: string } | null {
  const [, electionId, secret] = /\/vote\/([0-9a-f]+)(?:\/nominations)?#(.+)$/.exec(repairLink(text)) ?? [];
  return electionId === undefined || secret === undefined ? null : { electionId, secret };
}
