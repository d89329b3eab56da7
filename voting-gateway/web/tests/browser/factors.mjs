// Second factors for tests: Chromium's virtual authenticator, and one-time codes computed without the gateway's library.
import { createHmac } from 'node:crypto';

/** Gives a page an authenticator that verifies its user. It holds `credentials` from another one, if given. */
export async function plugIn(page, credentials = []) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const { authenticatorId } = await devtools.send('WebAuthn.addVirtualAuthenticator', { options });
  const send = (command, values) => devtools.send(`WebAuthn.${command}`, { authenticatorId, ...values });
  const hold = async (others) => {
    await send('clearCredentials');
    for (const credential of others) await send('addCredential', { credential });
  };
  await hold(credentials);
  return { hold, credentials: async () => (await send('getCredentials')).credentials };
}

/** Turns passkey autofill off, because the virtual authenticator accepts every suggestion at once. */
export const withoutAutofill = (context) =>
  context.addInitScript(() => {
    if (window.PublicKeyCredential) PublicKeyCredential.isConditionalMediationAvailable = async () => false;
  });

/** Returns the one-time code of a key in base 32 at a time (RFC 6238). */
export function oneTimeCode(key, at = Date.now()) {
  const bits = key.replaceAll(' ', '').replace(/./g, (letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'));
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(at / 30_000)));
  const hash = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)))).update(step).digest();
  return String((hash.readUInt32BE(hash.at(-1) & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}
