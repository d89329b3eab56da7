import { expect, it } from 'vitest';
import { parseSealTest, pathOfTest } from './sealTest.js';

/** The Rust client writes the same link in `client/src/voter/seal_test.rs`. */
const WRITTEN =
  'https://vote.example.org/app/check-seal#Afv7-_v7-_v7-_v7-_v7-_v7-_v7AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgIDAwMDAwMDAwMDAwMDAwMDBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQEAAAABAAAAAQEAAAABAA';

it('reads a link as it was written, and refuses a part of it', () => {
  const plain = {
    election: '03'.repeat(16),
    context: '04'.repeat(32),
    voter: '05'.repeat(32),
    sequence: 1,
    selections: [{ marks: [1] }],
  };
  const test = { hash: 'fb'.repeat(20), seed: '02'.repeat(32), plain };
  expect(`https://vote.example.org${pathOfTest(test)}`).toBe(WRITTEN);
  expect(parseSealTest(`${WRITTEN.slice(0, 70)}\r\n${WRITTEN.slice(70)}\n`)).toEqual(test);
  for (let length = 0; length < WRITTEN.length; length += 1)
    expect(() => parseSealTest(WRITTEN.slice(0, length))).toThrow(expect.objectContaining({ code: 'invalid_link' }));
});
