/** The groups of voters that a question's conditions name. */
import { EVERYONE } from '../audience';
import type { AudienceDraft, QuestionDraft } from '../model';
import { groupNames } from './document';

/** Returns a group for each name. One whose members are not chosen yet is not restricted. */
export const groupsOf = ({ rules, groups }: Pick<QuestionDraft, 'rules' | 'groups'>): AudienceDraft[] =>
  groupNames(rules).map((name) => groups.find((group) => group.name === name) ?? { ...EVERYONE, name });
