/** The entry point. It is small, so that prefetching starts while the application bundle is still loading. */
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
