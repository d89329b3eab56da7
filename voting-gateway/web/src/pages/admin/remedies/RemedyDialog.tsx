import type { Election } from 'voting-sdk/api/types';
import { CorrectDialog } from './CorrectDialog';
import { ReplaceDialog } from './ReplaceDialog';

export type Remedy = 'correct' | 'replace';

export default function RemedyDialog({ remedy, ...props }: { remedy: Remedy; election: Election; onLeave: () => void }) {
  return remedy === 'correct' ? <CorrectDialog {...props} /> : <ReplaceDialog {...props} />;
}
