/** Compares the labels in a draft with those that its nominees have agreed to. */
import type { NominationList } from '../../nominations/service';
import { isOmitted } from '../../ruled/people';
import type { QuestionDraft } from '../model';

export interface LabelMismatch {
  /** `unseen` if they have a label that they did not agree to, and `lost` if they lack that of a seat which they stand for. */
  kind: 'unseen' | 'lost';
  name: string;
  /** Such as `gender=woman`. */
  label: string;
}

const has = (labels: string[], label: string): boolean => labels.some((one) => one.toLowerCase() === label.toLowerCase());

export function labelMismatches(
  { title, options }: Pick<QuestionDraft, 'title' | 'options'>,
  { posts, nominations }: Pick<NominationList, 'posts' | 'nominations'>,
): LabelMismatch[] {
  // Once nominations are closed, the question may have been retitled.
  const own = posts.find((post) => post.title === title.trim());
  const found: LabelMismatch[] = [];
  for (const option of options) {
    const name = option.name.trim();
    const admitted = nominations.filter((one) => one.status === 'admitted' && one.post !== undefined && one.name === name);
    const nomination = admitted.find(({ post }) => own === undefined || post === own.number);
    if (nomination === undefined) continue;
    const agreed = nomination.stands_for ?? [];
    const filled = Object.entries(option.labels ?? {}).filter(([, value]) => value.trim() !== '' && !isOmitted(value));
    const given = filled.map(([label, value]) => `${label}=${value.trim()}`);
    for (const label of given) if (!has(agreed, label)) found.push({ kind: 'unseen', name, label });
    for (const label of own?.reserved_for ?? [])
      if (has(agreed, label) && !has(given, label)) found.push({ kind: 'lost', name, label });
  }
  return found;
}
