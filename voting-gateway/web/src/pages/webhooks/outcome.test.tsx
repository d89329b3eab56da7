import { screen } from '@testing-library/dom';
import { it } from 'vitest';
import { Problem } from 'voting-sdk/api/problem';
import { show } from '../ruled/testing';
import { type Sending, SendResult } from './outcome';

it('shows a refusal in German, although the page has none of the organisers’ texts', async () => {
  const de = 'Diesen Webhook gibt es nicht mehr.';
  const error: Error = new Problem({
    code: 'unknown_webhook',
    status: 404,
    detail: 'no webhook has this id',
    translations: { de },
  });
  await show(<SendResult sending={{ error } as Sending} />, ['webhooks'], 'de');
  await screen.findByText(de);
});
