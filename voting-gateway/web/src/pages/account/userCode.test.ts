import { expect, it } from 'vitest';
import { userCode } from './userCode';

it('a device’s code is read however it is typed', () => {
  for (const text of ['#AB12-CD34', ' ab12 cd34 ', 'ＡＢ１２–cd34']) expect(userCode(text)).toBe('AB12-CD34');
  for (const text of ['', '#main', 'AB12-CD3', 'AB12-CD345', 'ÄB12-CD34']) expect(userCode(text)).toBeNull();
});
