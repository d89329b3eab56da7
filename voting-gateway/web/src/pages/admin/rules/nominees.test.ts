import { expect, it } from 'vitest';
import type { Nomination, NominationPost } from '../../nominations/service';
import { newOption } from '../draft';
import { labelMismatches } from './nominees';

const WOMAN = 'gender=woman';
const posts = [{ number: 1, title: 'Board', seats: 2, candidates: [], reserved_for: [WOMAN] }] satisfies NominationPost[];

function mismatches(gender: string, agreed?: string[], name = 'Ada') {
  const options = [{ ...newOption(), name, labels: { gender } }];
  const nominations = [{ post: 1, name: 'Ada', status: 'admitted', stands_for: agreed } as Nomination];
  return labelMismatches({ title: 'Board', options }, { posts, nominations });
}

it('finds a label that a nominee did not agree to, and one that they have lost', () => {
  expect(mismatches('woman')).toEqual([{ kind: 'unseen', name: 'Ada', label: WOMAN }]);
  expect(mismatches('', [WOMAN])).toEqual([{ kind: 'lost', name: 'Ada', label: WOMAN }]);
});

it('says nothing of an agreed label, a blank, or a candidate who was not nominated', () => {
  expect([mismatches('Woman', [WOMAN]), mismatches(' '), mismatches('woman', undefined, 'Bea')]).toEqual([[], [], []]);
});

it('says nothing of a value that is not published', () => {
  expect(mismatches('≠ man')).toEqual([]);
});
