import { useIsMutating } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { toast } from '../../ui/toasts';

/** Whether a photo or a document is on its way. Uploads are the mutations that are given files. */
export const useIsUploading = (): boolean =>
  useIsMutating({ predicate: ({ state }) => [state.variables].flat().some((given) => given instanceof File) }) > 0;

/** Returns a function that runs an action, or asks the user to wait. Closing a question would lose a file that is on its way. */
export function useUnlessUploading(): (action: () => void) => void {
  const t = useTranslations('admin.wizard');
  const isUploading = useIsUploading();
  return (action) => (isUploading ? toast(t('uploading')) : action());
}
