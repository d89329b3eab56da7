/**
 * The entry point. Round trips dominate on slow connections. So the page names all the files that it can, at most the six that browsers
 * fetch in parallel, and this file is small: it fetches the first page's data, and whatever else is missing, while the application is loading.
 */
import './compat/pagePolyfills';
import './styles/fonts.css';
import './styles/tokens.css';
import './styles/base.css';
import './styles/shell.css';
import './styles/controls.css';
import './styles/elections.css';
import './styles/vote.css';
import './styles/receipt.css';
import { repairLink } from 'voting-sdk/vote/link';
import { prefetch } from './app/prefetch';
import { reloadWhenOnline } from './app/reload';
import { applyColours, served } from './appearance';
import { BASE } from './basePath';
import { chosenLocale, chosenTheme } from './preferences';

document.documentElement.dataset.theme = chosenTheme();
document.documentElement.lang = chosenLocale();
applyColours(served);

// A gateway below a base path also serves its root. Add the base path for visitors who bypass the proxy.
if (!`${location.pathname}/`.startsWith(`${BASE}/`)) history.replaceState(history.state, '', BASE + location.pathname + location.search + location.hash);

// Mail programs damage voting links.
if (location.pathname.startsWith(`${BASE}/vote/`)) history.replaceState(history.state, '', repairLink(location.pathname + location.search + location.hash));

// Flex containers got their `gap` in the same Safari as `inset`, and only the latter can be asked for.
if (!CSS.supports('inset', '0')) void import('./compat/flexGap').then(({ imitateFlexGap }) => imitateFlexGap());

const begun = prefetch(location.pathname.slice(BASE.length), location.hash);
import('./app/start').then(({ start }) => begun.then(start), () => reloadWhenOnline());
