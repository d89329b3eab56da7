import { screen } from '@testing-library/dom';
import { afterEach, expect, it, vi } from 'vitest';
import { show } from '../pages/ruled/testing';
import { ErrorBoundary } from './ErrorBoundary';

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
