import { afterEach, expect, it, vi } from 'vitest';
import { despiteUpgrade, isOutdated, reloadAfterUpgrade } from './upgrade';

const missing = new TypeError('Failed to fetch dynamically imported module: /assets/casting-12345678.js');
const gatewayIs = (isUp: boolean) =>
  vi.stubGlobal('fetch', () => (isUp ? Promise.resolve(new Response('{}')) : Promise.reject(new TypeError('Failed to fetch'))));

afterEach(() => void vi.unstubAllGlobals());

it('takes a missing script for an upgrade only if the gateway answers and the script stays missing', async () => {
  gatewayIs(false);
  await expect(despiteUpgrade(() => Promise.reject(missing), vi.fn())).rejects.toBe(missing);
  gatewayIs(true);
  await expect(despiteUpgrade(vi.fn().mockRejectedValueOnce(missing).mockResolvedValue('signed'), vi.fn())).resolves.toBe('signed');
  expect(isOutdated()).toBe(false);

  const onOutdated = vi.fn();
  await expect(despiteUpgrade(() => Promise.reject(missing), onOutdated)).rejects.toMatchObject({ code: 'outdated' });
  await vi.waitFor(() => expect(onOutdated).toHaveBeenCalledOnce());
  expect(isOutdated()).toBe(true);
});

it('reloads once, and not in a loop', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => undefined);
  reloadAfterUpgrade();
  reloadAfterUpgrade();
  expect(reload).toHaveBeenCalledOnce();
});
