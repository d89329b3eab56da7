import { useMutation } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { problemFrom } from 'voting-sdk/api/problem';
import { getBundle } from '../services/results';
import { Button } from '../ui/Button';
import { Icon } from '../ui/Icon';
import { ProblemNotice } from '../ui/problems';
import { saveFile } from '../ui/saveFile';

/** Downloads a bundle that is not public yet. A plain link could not send the access token. `whenHidden` words a refusal. */
export function BundleButton({ id, whenHidden }: { id: string; whenHidden?: string }) {
  const t = useTranslations('board');
  const loading = useMutation({ mutationFn: () => getBundle(id), onSuccess: (bundle) => saveFile(bundle, `election-${id}.bundle`) });
  return (
    <>
      <Button busy={loading.isPending} onClick={() => loading.mutate()}>
        <Icon name="download" />
        {t(loading.isPending ? 'bundleBusy' : 'bundle')}
      </Button>
      {loading.error &&
        (whenHidden && problemFrom(loading.error).code === 'results_hidden' ? (
          <p role="alert">{whenHidden}</p>
        ) : (
          <ProblemNotice error={loading.error} urgent />
        ))}
    </>
  );
}
