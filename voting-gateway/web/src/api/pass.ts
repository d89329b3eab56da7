/** The pass that shows a members-only election without a session. A link brings it, and the election's other pages reuse it. */
import { scopedName } from '../basePath';
import { browserStorage } from '../storage';

const electionInAddress = (): string | undefined => /[0-9a-f]{32}/.exec(location.pathname)?.[0];

/** Trustees' proofs of their keys, by election. They are never stored. */
const proofs = new Map<string | undefined, string>();

/** Makes this page's requests those of a trustee, who gets a meeting's bundle even while the figures of a vote are held back. */
export const presentProof = (proof: string): void => void proofs.set(electionInAddress(), proof);

/** Returns the pass of the election in the page's address. The code in a trustee's link serves as one. */
export function currentPass(): string | null {
  const key = scopedName(`voting.pass.${electionInAddress()}`);
  const [, pass] = /(?:#pass=|\/trustee\/\w+#)([\w-]{22,})$/.exec(location.href) ?? [];
  if (pass) browserStorage.set(key, pass);
  return proofs.get(electionInAddress()) ?? browserStorage.get(key);
}
