/** Chooses the language of an election's mails, for voters who have none on the roll. The server says which there are. */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useTranslations } from 'use-intl';
import { Loaded } from '../../ui/Loaded';
import { AdminProblem } from '../admin/AdminProblem';
import { SelectField } from '../admin/fields';
import { languageQuery, setLanguage } from './service';

export function LanguageField({ id, onChange }: { id: string; onChange: () => void }) {
  const t = useTranslations('mail.write');
  const queries = useQueryClient();
  const query = useQuery(languageQuery(id));
  const saving = useMutation({
    mutationFn: (language: string) => setLanguage(id, language),
    onSuccess: async (saved) => {
      queries.setQueryData(languageQuery(id).queryKey, saved);
      onChange();
      await queries.invalidateQueries({ queryKey: ['mailings', id] });
    },
  });
  return (
    <Loaded query={query}>
      {({ language, offered }) => (
        <>
          <SelectField
            label={t('language')}
            value={saving.isPending ? saving.variables : language}
            options={offered.map(({ tag, name, is_model_translated: isByModel }) => ({
              value: tag,
              label: isByModel ? t('modelTranslated', { name }) : name,
            }))}
            onChange={(tag) => saving.mutate(tag)}
          />
          {saving.error && <AdminProblem error={saving.error} />}
        </>
      )}
    </Loaded>
  );
}
