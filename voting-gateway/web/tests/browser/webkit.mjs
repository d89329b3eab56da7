// WebKit, the engine of Safari, in its build for GTK. Playwright drives only its own build, so this speaks plain WebDriver.
import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { freePort } from './harness.mjs';
import { spawnChild, temporaryFolder } from './leftovers.mjs';

const POLL_MS = 100;
const PATIENCE_MS = 90_000;

/** Starts WebKit on a screen of its own, with one window. */
export async function startWebKit() {
  const screen = spawnChild('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const [display] = await once(screen.stdout, 'data');
  const port = await freePort();
  const env = { ...process.env, DISPLAY: `:${String(display).trim()}`, HOME: temporaryFolder('webkit'), LANGUAGE: 'en_GB' };
  const driver = spawnChild('WebKitWebDriver', [`--port=${port}`], { env, stdio: 'ignore' });
  await once(driver, 'spawn');

  const send = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
    return value;
  };
  const isListening = () => send('GET', '/status').catch(() => false);
  while (!(await isListening())) await pause(POLL_MS);
  const { sessionId } = await send('POST', '/session', { capabilities: { alwaysMatch: { timeouts: { implicit: PATIENCE_MS } } } });
  const command = (path, body = {}) => send('POST', `/session/${sessionId}${path}`, body);
  const find = async (path) => Object.values(await command('/element', { using: 'xpath', value: `//${path}` }))[0];
  return {
    goto: (url) => command('/url', { url }),
    /** Waits for the element at an XPath. */
    find,
    press: async (path) => command(`/element/${await find(path)}/click`),
    type: async (path, text) => command(`/element/${await find(path)}/value`, { text }),
    evaluate: (script, ...args) => command('/execute/sync', { script: `return (${script})(...arguments)`, args }),
    async close() {
      await send('DELETE', `/session/${sessionId}`);
      driver.kill();
      screen.kill();
    },
  };
}
