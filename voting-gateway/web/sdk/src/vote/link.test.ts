import { describe, expect, it } from 'vitest';
import { codeOfLink, parseLink, secretOfLink } from './link.js';

describe('a voting link', () => {
  it('has its code as it was written, also after a mail program', () => {
    expect(secretOfLink('#ABCDE%2DFGHJK-MNPQR-STVWX ')).toBe('ABCDE-FGHJK-MNPQR-STVWX');
    expect(codeOfLink('#ABCDE-FGHJK-MNPQR-STVWX')).toBe('ABCDE-FGHJK-MNPQR-STVWX');
    expect([secretOfLink(''), secretOfLink('#%'), codeOfLink('')]).toEqual(['', '', null]);
  });

  it('keeps a voter’s key from the server', () => {
    expect(codeOfLink('#0W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3GE1R70W3KR3V8')).toBeNull();
  });
});

it('a link survives mail programs', () => {
  const [electionId, secret] = ['03'.repeat(16), 'ABCDE-FGHJK-MNPQR-STVWX'];
  for (const hash of ['#', '%23', '%2523', '/#', '?utm_source=mail#', '#%23'])
    for (const hyphen of ['-', '%2D', '-\u200b', '-%C2%AD'])
      for (const after of ['', '.', ').', '%3E', '“,', ' \n', '?utm_source=mail', '&x=1.', '%']) {
        const link = `<https://example.org/vote/vote/${electionId}${hash}${secret.replaceAll('-', hyphen)}${after}`;
        expect(parseLink(link), link).toEqual({ electionId, secret });
      }
  expect(parseLink(`https://example.org/vote/${electionId}/nominations#${secret}.`)).toEqual({ electionId, secret });
  expect([parseLink(`/vote/${electionId}.`), parseLink(`/vote/${electionId}#.`), parseLink(secret)]).toEqual([null, null, null]);
});

it('does not take the long secret of a short link for a key', () => {
  const electionId = '7a'.repeat(16);
  const secret = `short._${'x'.repeat(200)}-.${electionId}`;
  expect(parseLink(`https://example.org/vote/${electionId}#${secret}`)).toEqual({ electionId, secret });
  expect(codeOfLink(`#${secret}`)).toBe(secret);
});
