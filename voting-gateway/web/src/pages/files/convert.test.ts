import { expect, it } from 'vitest';
import { converted, formatToConvert } from './convert';

it.each([
  ['\0\0\0\x18ftypheic', 'heic'],
  ['\0\0\0\x18ftypmif1', 'heic'],
  ['\0\0\0\x18ftypavif', 'other'],
  ['GIF89a', 'other'],
  ['\uFEFF<?xml version="1.0"?>\n<!-- Logo -->\n<svg>', 'svg'],
  ['RIFF\0\0\0\0WEBP<svg>', undefined],
])('knows %j by its contents, whatever its name', async (start, format) => {
  expect(await formatToConvert(new File([start], 'ann.jpg', { type: 'image/jpeg' }))).toBe(format);
});

it('leaves a JPEG as it is', async () => {
  const jpeg = new Blob([new Uint8Array([0xff, 0xd8, 0xff])]);
  expect(await converted(jpeg, 'photo')).toBe(jpeg);
});
