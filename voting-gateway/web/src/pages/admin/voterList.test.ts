import { describe, expect, it } from 'vitest';
import { hasContent, NO_LIST } from './voterList';

describe('a list of voters', () => {
  it('waits once there is a text or a file', () => {
    expect(hasContent(NO_LIST)).toBe(false);
    expect(hasContent({ ...NO_LIST, text: ' \n' })).toBe(false);
    expect(hasContent({ ...NO_LIST, text: 'ada@example.com' })).toBe(true);
    expect(hasContent({ ...NO_LIST, file: new File([''], 'members.xlsx') })).toBe(true);
  });
});
