import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { useLocale, useTranslations } from 'use-intl';
import '../../styles/receipt.css';
import { sectionOf } from '../../i18n/catalogues';
import { LOCALES } from '../../preferences';
import { electionQuery } from '../../services/elections';
import { Button } from '../../ui/Button';
import { Loaded } from '../../ui/Loaded';
import { Page } from '../../ui/Page';
import { Sheets } from '../letters/Sheets';
import { cardPath, handOutLink } from './service';

interface OneLetterProps {
  election: string;
  label: string;
  /** The voter's own. */
  language: string | undefined;
}

/** One voter's letter, to print. Each time that it is opened, that is recorded. */
export default function OneLetter({ election: id, label, language }: OneLetterProps): ReactElement {
  const t = useTranslations();
  const fallback = useLocale();
  const { data: election } = useQuery(electionQuery(id));
  const query = useQuery({
    queryKey: ['one-letter', id, label],
    queryFn: async () => {
      const locale = LOCALES.find((known) => known === language) ?? fallback;
      const [link, texts] = await Promise.all([handOutLink(id, label, true), sectionOf('letter', locale)]);
      return { ...link, locale, texts };
    },
    // A refetch would be recorded as another letter.
    staleTime: 'static',
    gcTime: 0,
  });
  const to = query.data;
  return (
    <>
      <div className="no-print">
        <Page
          title={t('admin.letters.of', { name: to?.name || label })}
          back={{ to: cardPath(label, id), label: t('members.card.back') }}
        >
          <Loaded query={query}>
            {() => (
              <div className="stack">
                <div>
                  <Button variant="primary" onClick={() => print()}>
                    {t('admin.letters.print')}
                  </Button>
                </div>
                <p className="small muted">{t('members.card.letterHint')}</p>
              </div>
            )}
          </Loaded>
        </Page>
      </div>
      {election && to && <Sheets election={election} links={[to]} withBallots={election.paper !== undefined} />}
    </>
  );
}
