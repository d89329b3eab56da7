import { screen } from '@testing-library/dom';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { show } from '../pages/ruled/testing';
import { ErrorBoundary } from './ErrorBoundary';
import { reloadWhenOnline } from './reload';

function Unloaded(): never {
  throw new TypeError('Failed to fetch dynamically imported module');
}

afterEach(() => void vi.restoreAllMocks());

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
  await vi.waitFor(() => {
    dispatchEvent(new Event('online'));
    expect(reload).toHaveBeenCalledTimes(reloads);
  });
});

it('puts off a reload for as long as the page objects to being left', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined);
  const object = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', object);
  onTestFinished(reloadWhenOnline());
  dispatchEvent(new Event('online'));
  expect(reload).not.toHaveBeenCalled();
  removeEventListener('beforeunload', object);
  dispatchEvent(new Event('online'));
  expect(reload).toHaveBeenCalledOnce();
});
