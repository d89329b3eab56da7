/** Names the voters whom a question's separate totals for groups may give away. It loads its own texts. */
import { useTranslations } from 'use-intl';
import type { Schemas } from 'voting-sdk/api/types';
import { Section } from '../../i18n/sections';
import { formatList } from '../../ui/format';
import { useRegion } from '../../ui/hooks';

type GroupDisclosure = Schemas['GroupDisclosure'];

interface GroupRisksProps {
  groups: GroupDisclosure[] | undefined;
  /** The election's questions. With several, each sentence names its own. */
  contests?: { title: string }[];
}

export function GroupRisks({ groups = [], contests = [] }: GroupRisksProps) {
  if (groups.length === 0) return null;
  return (
    <Section name="result">
      {groups.map((group) => (
        <Risk key={JSON.stringify(group)} group={group} title={contests.length > 1 ? contests[group.contest]?.title : undefined} />
      ))}
    </Section>
  );
}

function Risk({ group: { within, outside, cause, people = 0 }, title }: { group: GroupDisclosure; title: string | undefined }) {
  const t = useTranslations('result.groupRisk');
  const region = useRegion();
  const quoted = (names: string[]): string =>
    formatList(
      names.map((name) => t('quoted', { name })),
      region,
    );
  const place = outside.length === 0 ? 'within' : within.length === 0 ? 'outside' : 'both';
  const voters = t(place, { within: quoted(within), outside: quoted(outside) });
  const sentence = t(cause, { voters, count: people });
  return <p>{title === undefined ? sentence : t('inQuestion', { title, sentence })}</p>;
}
