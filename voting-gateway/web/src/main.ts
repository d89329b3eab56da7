/**
 * The entry point. Round trips dominate on slow connections. So `index.html` names all common files, at most the six that browsers
 * fetch in parallel, and this file is small: it prefetches the first page's code, texts and data while the application is loading.
 */
import './styles/fonts.css';
import './styles/tokens.css';
import './styles/base.css';
import './styles/shell.css';
import './styles/controls.css';
import './styles/elections.css';
import './styles/vote.css';
import { prefetch } from './app/prefetch';
import { reloadWhenOnline } from './app/reload';
import { BASE } from './basePath';

// A gateway below a base path also serves its root. Add the base path for visitors who bypass the proxy.
if (!`${location.pathname}/`.startsWith(`${BASE}/`)) history.replaceState(history.state, '', BASE + location.pathname + location.search + location.hash);

const begun = prefetch(location.pathname.slice(BASE.length), location.hash);
import('./app/start').then(({ start }) => begun.then(start), () => reloadWhenOnline());
