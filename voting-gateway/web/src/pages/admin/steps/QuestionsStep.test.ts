import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, createElement, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { IntlProvider } from 'use-intl';
import { expect, it, onTestFinished, vi } from 'vitest';
import { catalogueOf, sectionOf } from '../../../i18n/catalogues';
import { newDraft, toApi } from '../draft';
import { type QuestionsState, QuestionsStep } from './QuestionsStep';

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

// The generated tables as they would be after a method was added in Rust.
vi.mock('voting-sdk/api/counting', async (load) => {
  const tables = await load<typeof import('voting-sdk/api/counting')>();
  return {
    ...tables,
    METHODS: [...tables.METHODS, 'novel'],
    TITLES: { ...tables.TITLES, novel: 'Novel count' },
    DESCRIPTIONS: { ...tables.DESCRIPTIONS, novel: 'A voter ranks options in a new way.' },
    FACTS: { ...tables.FACTS, novel: tables.FACTS.borda },
    SETTINGS: { ...tables.SETTINGS, novel: tables.SETTINGS.borda },
  };
});

const client = new QueryClient();

/** The step, and the method that it would send to the API. */
function Wizard() {
  const [draft, setDraft] = useState(() => newDraft('UTC', 0));
  const changeQuestion: QuestionsState['changeQuestion'] = (_, changes) => setDraft({ ...draft, questions: draft.questions.map((one) => ({ ...one, ...changes(one) })) });
  const state = { draft, issues: [], change: vi.fn(), changeQuestion };
  const step = createElement(QuestionsStep, { state, opened: { place: 0, open: vi.fn(), show: vi.fn() }, isSeen: false });
  return createElement('div', { 'data-method': toApi(draft).contests?.[0]?.method }, createElement(QueryClientProvider, { client }, step));
}

it.each(['en', 'de'] as const)('a method without translations can be chosen, and shows its generated texts: %s', async (locale) => {
  const messages = { ...(await catalogueOf(locale)), admin: await sectionOf('admin', locale) };
  const onError = vi.fn();
  const box = document.createElement('div');
  const root = createRoot(box);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () => root.render(createElement(IntlProvider, { locale, messages, onError, timeZone: 'UTC', children: createElement(Wizard) })));
  await act(() => vi.dynamicImportSettled());
  const more = [...box.querySelectorAll('button')].find((button) => button.textContent === messages.admin.questions.moreKinds);
  await act(async () => more?.click());

  for (const [method, title, hint] of [
    ['novel', 'Novel count', 'A voter ranks options in a new way.'],
    ['schulze', messages.methods.schulze, messages.admin.questions.explain.schulze],
  ] as const) {
    const option = box.querySelector(`option[value="${method}"]`);
    expect(option?.textContent).toBe(title);
    const select = option?.closest('select') as HTMLSelectElement;
    select.value = method;
    await act(async () => select.dispatchEvent(new Event('change', { bubbles: true })));
    expect(box.firstElementChild?.getAttribute('data-method')).toBe(method);
    expect(box.textContent).toContain(hint);
  }
  expect(onError).not.toHaveBeenCalled();
});
