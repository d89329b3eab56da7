import { DESCRIPTIONS } from 'voting-sdk/api/counting';
import { type MethodText, useMethodText } from '../../i18n/methods';

/** Returns a function that explains a method in one sentence. The translations are in the `admin` section. */
export const useMethodHint = (): MethodText => useMethodText('admin.questions.explain', DESCRIPTIONS);
