/** An election names its partner as a trustee: `Partner: NAME (ADDRESS)`. This mirrors `PartnerName::of` in the API's crate. */
import { SERVER_TRUSTEE } from './secrecy.js';

export interface Partner {
  name: string;
  url: string;
  key: string;
}

interface Held {
  threshold: number;
  trustees: readonly { name: string; key: string }[];
}

const NAME = /^Partner: (.+) \((https?:\/\/[\w.~:/[\]%-]+)\)$/s;

/** Returns the partner: the second of two trustees, who are both needed, after the server. A draft has a placeholder for its key. */
export function partnerOf(sealing: Held | null | undefined): Partner | undefined {
  const [server, other, third] = sealing?.threshold === 2 ? sealing.trustees : [];
  const [, name, url] = (server?.name === SERVER_TRUSTEE && !third && other && NAME.exec(other.name)) || [];
  return other && name && url ? { name, url, key: other.key } : undefined;
}
