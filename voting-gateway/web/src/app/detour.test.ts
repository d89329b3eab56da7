import { expect, it } from 'vitest';
import { detour, START_PAGE, wayBack } from './detour';

const loginFor = (back: string) => new URL(detour('/app/login', back), 'https://vote.example');

it.each(['/app/admin', '/app/elections/0a/vote?question=2', '/app/device#AB12-CD34'])('leads back to %s', (back) => {
  expect(wayBack(loginFor(back))).toBe(back);
});

it.each(['', 'https://other.example/app/', '//other.example', '/app/..//other.example', '/app/%2e%2e/x', '/app/\\x', '/app/login', '/app/signed-in?code=1'])('does not lead to “%s”', (back) => {
  expect(wayBack(loginFor(back))).toBe(START_PAGE);
});

it('keeps a device’s code out of the query, and passes no other fragment on', () => {
  expect(loginFor('/app/device#AB12-CD34').search).not.toContain('AB12');
  expect(wayBack(loginFor('/app/password#token'))).toBe('/app/password');
});
