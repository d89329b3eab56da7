import { screen } from '@testing-library/dom';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { show } from '../pages/ruled/testing';
import { ErrorBoundary } from './ErrorBoundary';
import { isGatewayUp, reloadWhenOnline } from './reload';

function Unloaded(): never {
  throw new TypeError('Failed to fetch dynamically imported module');
}

const answer = vi.fn<(url: string) => Promise<Response>>();

beforeEach(() => {
  answer.mockImplementation(async () => new Response());
  vi.stubGlobal('fetch', answer);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** A timer fires only after the page has had its answers. */
async function goOnline(): Promise<void> {
  dispatchEvent(new Event('online'));
  await new Promise((resolve) => setTimeout(resolve));
}

it.each([
  { mustStay: false, title: 'This page did not load', reloads: 1 },
  { mustStay: true, title: 'Sorry, there is a problem with this page', reloads: 0 },
])('reloads for a missing script only if nothing would be lost: $mustStay', async ({ mustStay, title, reloads }) => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined);
  await show(
    <ErrorBoundary mustStay={mustStay}>
      <Unloaded />
    </ErrorBoundary>,
  );
  await screen.findByRole('heading', { name: title });
  // The page starts to listen in an effect.
  await new Promise((resolve) => setTimeout(resolve));
  await vi.waitFor(async () => {
    await goOnline();
    expect(reload).toHaveBeenCalledTimes(reloads);
  });
});

it('puts off a reload for as long as the page objects to being left', async () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined);
  const object = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', object);
  onTestFinished(reloadWhenOnline());
  await goOnline();
  expect(reload).not.toHaveBeenCalled();
  removeEventListener('beforeunload', object);
  await goOnline();
  expect(reload).toHaveBeenCalledOnce();
});

it('does not reload while the gateway answers but scripts do not load', async () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined);
  answer.mockImplementation(async (url) =>
    url.endsWith('/version') ? new Response() : Promise.reject(new TypeError('Failed to fetch')),
  );
  onTestFinished(reloadWhenOnline());
  await goOnline();
  expect(reload).not.toHaveBeenCalled();
});

it('treats a script that an upgrade has removed as a reason to reload', async () => {
  answer.mockImplementation(async (url) => new Response(null, { status: url.endsWith('/version') ? 200 : 404 }));
  expect(await isGatewayUp()).toBe(true);
});
