/** Prepares the window before the application loads, and clears up after each test. */
import 'fake-indexeddb/auto';
import { configure } from '@testing-library/dom';
import type { Window } from 'happy-dom';
import { afterEach, expect, inject } from 'vitest';

(window as unknown as Window).happyDOM.setURL(inject('gateway').url);
Object.defineProperties(navigator, {
  language: { value: 'en-GB', configurable: true },
  languages: { value: ['en-GB'], configurable: true },
});
// happy-dom has this property, but no locks behind it.
Reflect.deleteProperty(Navigator.prototype, 'locks');
// happy-dom loads no fonts, but the projector waits for them.
Object.defineProperty(document, 'fonts', { value: new EventTarget(), configurable: true });
// The kit has a cheaper check of visibility.
configure({ defaultHidden: true });

const { reset } = await import('./app');
afterEach(() => expect(reset(), 'errors of the page').toEqual([]));
