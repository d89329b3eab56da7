/** The ballots and the rules of each question as files, where the ballots are public anyway. */
import { useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { isMixed } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import { api } from '../../api/client';
import { responseBody } from '../../api/http';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';
import { Notice } from '../../ui/Notice';
import { ProblemNotice } from '../../ui/problems';
import { saveFile } from '../../ui/saveFile';

const FILES = ['ballots', 'rules'] as const;

export function BallotFiles({ election }: { election: Election }): ReactNode {
  const t = useTranslations('result.files');
  const region = useRegion();
  const { id, sealing, contests } = election;
  const saving = useMutation({
    mutationFn: async ({ contest, file }: { contest: number; file: (typeof FILES)[number] }) => {
      const found = await responseBody(api.GET('/elections/{id}/ballot-file', { params: { path: { id }, query: { contest } } }));
      const extension = file === 'rules' ? 'rules.toml' : found.format;
      saveFile(
        new Blob([found[file]], { type: 'text/plain;charset=utf-8' }),
        `ballots-${id.slice(0, 8)}-${contest + 1}.${extension}`,
      );
      return { withdrawn: found.withdrawn, caveat: found.caveat };
    },
  });
  const withdrawn = saving.data?.withdrawn ?? [];
  const caveat = saving.data?.caveat;
  const readable = [...contests.entries()].filter(([, one]) => !sealing || isMixed({ sealing, contests: [one] }));
  if (election.phase !== 'published' || readable.length === 0) return null;
  return (
    <details className="more no-print">
      <summary>{t('title')}</summary>
      <div className="stack-tight">
        {readable.map(([contest, { title }]) => (
          <p key={contest} className="row">
            {FILES.map((file) => (
              <button key={file} type="button" className="link-button" onClick={() => saving.mutate({ contest, file })}>
                {t('of', { file: t(file), title })}
              </button>
            ))}
          </p>
        ))}
        {caveat !== undefined && (
          <Notice tone="warning" title={t('differs')} urgent>
            <p lang="en">{caveat}</p>
          </Notice>
        )}
        {withdrawn.length > 0 && (
          <Notice tone="warning" urgent>
            <p>{t('withdrawn', { names: formatList(withdrawn, region) })}</p>
          </Notice>
        )}
        {saving.error && <ProblemNotice error={saving.error} />}
        <p className="small muted">{t('hint')}</p>
      </div>
    </details>
  );
}
