/** The way in for pages that show any election. Those without a partner load nothing more. */
import { lazy, type ReactNode } from 'react';
import { partnerOf } from 'voting-sdk/api/partner';
import type { Election } from 'voting-sdk/api/types';
import { withTexts } from '../../i18n/sections';
import type { PartnerNoteProps } from './PartnerNote';

const Note = lazy(() => withTexts('partner', () => import('./PartnerNote')));

type Props = { election: Pick<Election, 'id' | 'meeting' | 'sealing'> } & Pick<PartnerNoteProps, 'parts' | 'votes'>;

export function PartnerNote(props: Props): ReactNode {
  const partner = partnerOf(props.election.sealing);
  return partner && <Note {...props} name={partner.name} />;
}
