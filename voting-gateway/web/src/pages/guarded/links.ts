/**
 * Links to the test of the seal at a partner. `page` is the address of the partner's page about the election, from
 * `GET /elections/ID/partner`, which ends in `#pass=…` if only members may see it.
 */
import { encodeSealTest, type SealTest } from 'voting-sdk/vote/sealed/sealTest';

/** Returns the address at which the partner opens a saved test. */
export const partnerCheckPage = (page: string): string => page.replace(/(#|$)/, '/check$1');

/** Returns the link that has the partner's page check a test. Save `pathOfTest` in files instead, which every checker reads. */
export function partnerTestLink(page: string, test: SealTest): string {
  const [address, pass] = partnerCheckPage(page).split('#');
  return `${address}#${encodeSealTest(test)}${pass ? `&${pass}` : ''}`;
}

/** Returns the pass that such a link brings. */
export const passIn = (link: string): string | undefined => /[#&]pass=([\w-]+)/.exec(link)?.[1];
