import { expect, it } from 'vitest';
import { inNameOrder, matchPhotos } from './photoMatching';

/** Returns each file's owner, with a question mark if it was only placed in order. A name with a star has a photo. */
function owners(files: string[], names: string[]): (string | null)[] {
  const matches = matchPhotos(
    files,
    names.map((name) => ({ name, hasPhoto: name.endsWith('*') })),
  );
  return matches.map(({ owner, isByName }) => (owner === null ? null : `${names[owner]}${isByName ? '' : '?'}`));
}

it.each([
  ['Lovelace, Ada (2).JPG', 'Ada Lovelace'],
  ['AdaLovelace.png', 'Ada Lovelace'],
  ['adalovelace.png', 'Ada Lovelace'],
  ['mueller_portrait.jpeg', 'Jörg Müller'],
  ['jorg.jpg', 'Jörg Müller'],
  ['Mu\u0308ller.heic', 'Jörg Müller'],
  ['bjork.jpg', 'Eva Bjørk'],
  ['b-lee.jpg', 'Ben Lee'],
  ['王芳.jpg', '王芳'],
])('%s shows %s', (file, name) => {
  expect(owners([file], ['Ann Lee', 'Ben Lee', 'Ada Lovelace', 'Jörg Müller', 'Eva Bjørk', '王芳'])).toEqual([name]);
});

it('does not find a name inside another', () => {
  expect(owners(['joanna.jpg'], ['Eve', 'Ann', 'Jo'])).toEqual(['Eve?']);
});

it('settles a shared surname by the other files, or says that it guessed', () => {
  expect(owners(['lee.jpg', 'ann-lee.jpg'], ['Eve', 'Ann Lee', 'Ben Lee'])).toEqual(['Ben Lee', 'Ann Lee']);
  expect(owners(['1.jpg', 'lee.jpg'], ['Ann Lee', 'Ben Lee'])).toEqual(['Ben Lee?', 'Ann Lee?']);
});

it('gives nobody the second photo of somebody else', () => {
  expect(owners(['ann-lee.jpg', 'ann-lee-2.jpg'], ['Ann Lee', 'Ben Lee'])).toEqual(['Ann Lee', null]);
});

it('hands out the rest in order to those who have none, and replaces a photo only by name', () => {
  expect(owners(['1.jpg', '2.jpg', 'ben.jpg', '3.jpg'], ['Ann*', 'Ben*', 'Cy', 'Di'])).toEqual(['Cy?', 'Di?', 'Ben*', null]);
  expect(inNameOrder([{ name: 'IMG_10.jpg' }, { name: 'IMG_9.jpg' }])[0]?.name).toBe('IMG_9.jpg');
});
