/** The root component: providers, the dialogs for signing in and confirming, and the router. */
import { QueryClientProvider } from '@tanstack/react-query';
import { Suspense, useEffect, useRef } from 'react';
import { Redirect, Route, Router, Switch, useLocation } from 'wouter';
import { ConfirmDialog } from './app/ConfirmDialog';
import { ErrorBoundary } from './app/ErrorBoundary';
import { Guard } from './app/Guard';
import { aroundNav } from './app/leavePrompt';
import { LiveProvider } from './app/live';
import { usePreloadedPrompts } from './app/Prompt';
import { queries } from './app/queries';
import { ReLogin } from './app/ReLogin';
import { Shell } from './app/Shell';
import { Languages } from './i18n';
import { NotFound } from './pages/NotFound';
import { BASE } from './basePath';
import { routes } from './routes';
import { forgetDrafts } from './services/drafts';
import { useSession } from './session';
import { Skeleton } from './ui/Skeleton';

/** Clears cached queries when the user changes, and refetches them after a sign-in. */
function useQueriesFollowSession(): void {
  const state = useSession();
  const { status } = state;
  const user = status === 'signedIn' || status === 'expired' ? state.account.id : status;
  const before = useRef({ who: user, status });
  useEffect(() => {
    const earlier = before.current;
    before.current = { who: user, status };
    // No query runs while the session is starting.
    if (earlier.status === 'starting' || (earlier.who === user && earlier.status === status)) return;
    if (earlier.who !== user) {
      queries.clear();
      if (earlier.status !== 'anonymous') forgetDrafts();
    }
    if (status === 'signedIn') void queries.invalidateQueries();
  }, [user, status]);
}

function Pages() {
  const [location] = useLocation();
  const { status } = useSession();
  useQueriesFollowSession();
  usePreloadedPrompts();
  if (status === 'starting') return <Skeleton />;
  return (
    <ErrorBoundary key={location}>
      <Suspense fallback={<Skeleton />}>
        <Switch>
          {routes.map(({ path, access, page: Page }) => (
            <Route key={path} path={path}>
              <Guard access={access}>
                <Page />
              </Guard>
            </Route>
          ))}
          <Route path="/">
            <Redirect to="/app/elections" replace />
          </Route>
          <Route path="/app">
            <Redirect to="/app/elections" replace />
          </Route>
          <Route>
            <NotFound />
          </Route>
        </Switch>
      </Suspense>
    </ErrorBoundary>
  );
}

export function App() {
  return (
    <Languages>
      <QueryClientProvider client={queries}>
        <LiveProvider>
          <Router base={BASE} aroundNav={aroundNav}>
            <Shell>
              <Pages />
            </Shell>
            <ReLogin />
            <ConfirmDialog />
          </Router>
        </LiveProvider>
      </QueryClientProvider>
    </Languages>
  );
}
