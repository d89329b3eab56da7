/** What a meeting has decided, item by item: by ballots, or by the chair's word. The minutes have the rest. */
import { useTranslations } from 'use-intl';
import { Section } from '../../../i18n/sections';
import { Summary } from '../../result/Verdict';
import type { Meeting, MeetingVote } from '../api';
import { type AgendaItem, type Amendment, type Decision, stands } from '../business';
import { Declared, SetAside } from '../Declared';
import { HeldResult } from '../HeldResult';
import { MarkedText } from '../MarkedText';
import { VoteResult } from '../VoteResult';

/** Enough of an amendment to see what it changes. */
const AMENDMENT_LETTERS = 400;

interface Outcomes {
  ballots: MeetingVote[];
  declared: Decision[];
}

function outcomesOf({ votes }: Meeting, matter: AgendaItem | Amendment): Outcomes {
  return {
    ballots: matter.votes.flatMap((id) => votes.filter((vote) => vote.id === id && (vote.phase === 'published' || vote.held))),
    // A casting vote on a ballot is part of the summary.
    declared: matter.decisions.filter((decision) => stands(decision) && decision.contest === undefined),
  };
}

function isDecided(meeting: Meeting, matter: AgendaItem | Amendment): boolean {
  const { ballots, declared } = outcomesOf(meeting, matter);
  return ballots.length + declared.length > 0;
}

export function Decisions({ meeting }: { meeting: Meeting }) {
  const t = useTranslations('minutes');
  const items = (meeting.agenda ?? []).filter((item) => [item, ...item.amendments].some((matter) => isDecided(meeting, matter)));
  if (items.length === 0) return null;
  return (
    <section className="stack" aria-labelledby="decisions">
      <h2 id="decisions">{t('decisions')}</h2>
      <ol className="stack">
        {items.map((item) => (
          <li key={item.id} className="card stack">
            <h3>{item.title}</h3>
            <Item meeting={meeting} item={item} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function Item({ meeting, item }: { meeting: Meeting; item: AgendaItem }) {
  const t = useTranslations('minutes');
  const isAmended = item.amendments.some((amendment) => isDecided(meeting, amendment));
  const wording = item.final_wording ?? outcomesOf(meeting, item).declared[0]?.wording;
  return (
    <>
      <Summaries of={item} />
      {item.amendments.map(
        (amendment, place) =>
          isDecided(meeting, amendment) && (
            <div key={amendment.id} className="stack-tight small">
              <h4 style={{ margin: 0 }}>{t('amendment', { number: place + 1 })}</h4>
              <MarkedText changes={amendment.changes} most={AMENDMENT_LETTERS} />
              <Summaries of={amendment} />
              <Outcome meeting={meeting} matter={amendment} />
            </div>
          ),
      )}
      {isAmended && <h4 style={{ margin: 0 }}>{t(item.final_wording === undefined ? 'motion' : 'amended')}</h4>}
      {wording && wording !== item.title && <p style={{ whiteSpace: 'pre-line' }}>{wording}</p>}
      {isDecided(meeting, item) ? <Outcome meeting={meeting} matter={item} /> : <p className="muted">{t('undecided')}</p>}
      <SetAside item={item} />
    </>
  );
}

/** What stands in the end, if it took more than one count or decision. */
function Summaries({ of: { outcomes = [] } }: { of: AgendaItem | Amendment }) {
  return outcomes
    .filter((outcome) => outcome.has_history)
    .map((outcome) => (
      <Section key={outcome.contest} name="result">
        {outcomes.length > 1 && <p className="vote-result-title">{outcome.title}</p>}
        <Summary outcome={outcome} />
      </Section>
    ));
}

function Outcome({ meeting, matter }: { meeting: Meeting; matter: AgendaItem | Amendment }) {
  const { ballots, declared } = outcomesOf(meeting, matter);
  return (
    <>
      {ballots.map((vote, place) => (
        <div key={vote.id} className="stack-tight">
          {place > 0 && <p className="muted">{vote.title}</p>}
          {vote.phase === 'published' ? (
            <VoteResult vote={vote.id} meeting={meeting} isBelowSummary />
          ) : (
            <HeldResult vote={vote} meeting={meeting} isBelowSummary />
          )}
        </div>
      ))}
      {declared.map((decision) => (
        <Declared key={decision.number} decision={decision} />
      ))}
    </>
  );
}
