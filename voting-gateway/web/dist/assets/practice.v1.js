// The gateway of a practice adds this script and its banner to the index page, so real voters never load it. It runs before the
// application, which therefore need not know that it is in a practice. The name carries a version because assets are cached for ever.
(() => {
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const base = new URL(script.src).pathname.replace(/\/assets\/[^/]*$/, '');
  const realBase = base.replace(/\/practice\/\w+$/, '');
  /** Every stored name begins with this. `pages/practice/leftovers.ts` removes them by it. */
  const prefix = `${base}:`;
  /** These settings belong to the person, and not to the practice. */
  const PREFERENCES = ['voting.theme', 'voting.locale'];
  const CHECK_EVERY_MS = 30000;

  /**
   * Returns a storage whose entries are in the tab's own, apart from those of the real gateway. They go with the tab.
   * @param {Storage} tab
   * @param {Storage} lasting
   */
  function ownStorage(tab, lasting) {
    /** @type {(key: string) => [Storage, string]} */
    const place = (key) => (PREFERENCES.includes(key) ? [lasting, key] : [tab, prefix + key]);
    /** @type {(method: string) => (key: string, value?: string) => unknown} */
    const call = (method) => (key, value) => {
      const [storage, name] = place(key);
      return storage[method](name, value);
    };
    const methods = { getItem: call('getItem'), setItem: call('setItem'), removeItem: call('removeItem') };
    return new Proxy(methods, {
      ownKeys: () => Object.keys(tab).flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : [])),
      getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
    });
  }

  function separateDatabases() {
    const { open } = IDBFactory.prototype;
    /** @type {typeof open} */
    IDBFactory.prototype.open = function (name, version) {
      return open.call(this, prefix + name, version);
    };
  }

  function separateStorage() {
    const value = ownStorage(sessionStorage, localStorage);
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { value });
    // A new tab has no hint that the organiser is signed in, so every tab tries the cookie.
    value.setItem(`voting.signed-in${base}`, '1');
  }

  function isOrganisersTab() {
    const isVoter = location.pathname.startsWith(`${base}/vote/`) || sessionStorage.getItem(`voting.link${base}`) !== null;
    return !isVoter && !/\/(screen|tablet)$/.test(location.pathname);
  }

  /** @param {boolean} hasLink */
  function showBanner(hasLink) {
    const banner = document.getElementById('practice');
    if (!banner) return;
    const lines = /** @type {HTMLElement[]} */ ([...banner.children]);
    const follow = () => {
      const shown = lines.find(({ lang }) => lang === document.documentElement.lang) || lines.find(({ lang }) => lang === 'en');
      for (const line of lines) line.hidden = line !== shown;
      for (const link of banner.querySelectorAll('a')) link.hidden = !hasLink;
      const label = shown?.firstChild?.textContent;
      if (label) banner.setAttribute('aria-label', label);
    };
    follow();
    new MutationObserver(follow).observe(document.documentElement, { attributeFilter: ['lang'] });
  }

  /** An open page would otherwise only show errors once the practice has ended. */
  async function leaveIfEnded() {
    const answer = document.hidden ? null : await fetch(`${base}/healthz`).catch(() => null);
    if (answer && answer.status === 404) location.replace(`${realBase}/app/practice#ended`);
  }

  if ('IDBFactory' in window) separateDatabases();
  let hasLink = false;
  try {
    separateStorage();
    hasLink = isOrganisersTab();
  } catch {
    // The browser refuses storage altogether, so nothing can collide.
  }
  document.addEventListener('DOMContentLoaded', () => showBanner(hasLink));
  document.addEventListener('visibilitychange', leaveIfEnded);
  setInterval(leaveIfEnded, CHECK_EVERY_MS);
})();
