import { expect, it } from 'vitest';
import { extractStyles } from './frame';

it('takes styles out of a report, and nothing out of its words', () => {
  const page = '<head><style>\np { color: red; }</style></head><p style="width:9%">a &lt;style&gt; style=&quot;x&quot;</p><i style="--c:#123">b</i>';
  expect(extractStyles(page)).toEqual({
    css: '\np { color: red; }',
    markup: '<head></head><p data-style="width:9%">a &lt;style&gt; style=&quot;x&quot;</p><i data-style="--c:#123">b</i>',
  });
});
