/** Mounts the application. */
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from '../App';
import { followTranslation } from '../ui/translation';
import { watchHistory } from './leavePrompt';

export function start(): void {
  watchHistory();
  const container = document.getElementById('root');
  if (container === null) return;
  followTranslation(container);
  const root = createRoot(container);
  root.render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
  // A browser may keep a page that was left, and bring it back with Back. By then the tab may be somebody else's. So the page is
  // kept empty, and starts afresh as whoever is signed in then.
  addEventListener('pagehide', ({ persisted }) => persisted && root.unmount());
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}
