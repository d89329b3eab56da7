// A test SMTP server that requires TLS and a password, and can reject recipients.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import { SMTPServer } from 'smtp-server';
import { temporaryFolder } from './leftovers.mjs';

export const USER = 'club';
export const PASSWORD = 'a password of the provider';
export const ACCESS_TOKEN = 'a token of the provider';

/** Text of a mail without its transfer encoding. */
function readable(raw) {
  const bytes = raw.replace(/=\r?\n/g, '').replace(/=([0-9A-F]{2})/g, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
  return Buffer.from(bytes, 'latin1').toString('utf8');
}

/**
 * Starts the server. `treat` gets a recipient and an attempt number from 1, and returns an SMTP error code, a code and a text,
 * or nothing to accept. `settings` is the matching `[mail]` configuration.
 */
export async function startMailServer(treat = () => undefined) {
  const { private: key, cert } = await generate([{ name: 'commonName', value: 'localhost' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [
      { name: 'basicConstraints', cA: false, critical: true },
      { name: 'subjectAltName', altNames: [{ type: 2, value: 'localhost' }] },
    ],
  });
  const taken = [];
  const waiting = new Set();
  const attempts = new Map();
  const server = new SMTPServer({
    secure: false,
    key,
    cert,
    authMethods: ['PLAIN', 'LOGIN', 'XOAUTH2'],
    onAuth: ({ method, username, password, accessToken }, session, answer) =>
      session.secure && username === USER && (password === PASSWORD || accessToken === ACCESS_TOKEN) ? answer(null, { user: method }) : answer(new Error('no')),
    onRcptTo: ({ address }, _, answer) => {
      const attempt = (attempts.get(address) ?? 0) + 1;
      attempts.set(address, attempt);
      const [code, words = code < 500 ? 'try again later' : 'no such user'] = [treat(address, attempt)].flat();
      answer(code ? Object.assign(new Error(words), { responseCode: code }) : null);
    },
    onData: (stream, session, answer) => {
      const parts = [];
      stream.on('data', (part) => parts.push(part));
      stream.on('end', () => {
        const raw = Buffer.concat(parts).toString('latin1');
        for (const { address } of session.envelope.rcptTo) taken.push({ to: address, raw, text: readable(raw), method: session.user });
        answer();
        for (const look of waiting) look();
      });
    },
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  const folder = temporaryFolder('mail');
  const file = (name, text) => (writeFileSync(join(folder, name), text, { mode: 0o600 }), join(folder, name));
  const settings = [
    '[mail]',
    'server = "localhost"',
    `port = ${server.server.address().port}`,
    'security = "starttls"',
    `user = "${USER}"`,
    `password_file = "${file('password', `${PASSWORD}\n`)}"`,
    `ca_file = "${file('ca.pem', cert)}"`,
    'sender = "Chess Club <votes@example.org>"',
    'per_minute = 60000',
    'retry_seconds = 1',
    `bounces = "${folder}/bounces"`,
    '',
  ].join('\n');
  return {
    settings,
    port: server.server.address().port,
    certificate: cert,
    bounces: join(folder, 'bounces'),
    taken,
    /** Waits until the accepted mails meet a condition. */
    until: (condition) =>
      new Promise((resolve) => {
        const look = () => condition(taken) && (waiting.delete(look), resolve(taken));
        waiting.add(look);
        look();
      }),
    stop: () => server.close(),
  };
}

/** The voting link in a mail. */
export const linkIn = (mail) => mail.text.match(/https?:\/\/[^\s"<>]+\/vote\/[0-9a-f]+#[0-9A-Z-]+/)[0];
