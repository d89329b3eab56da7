/** Lists the passed checks and, once certified, the sums. */
import { useTranslations } from 'use-intl';
import { partnerOf } from 'voting-sdk/api/partner';
import { isCancelled, isOver } from 'voting-sdk/api/phases';
import { Scale } from 'voting-sdk/api/scale';
import { SERVER_TRUSTEE } from 'voting-sdk/api/secrecy';
import type { Election } from 'voting-sdk/api/types';
import type { AuditSummary, CopySummary, LedgerSummary } from 'voting-sdk/audit/everything';
import { formOf } from 'voting-sdk/ballot/form';
import { cells } from 'voting-sdk/bylaws/cells';
import { formatDecimal, formatNumber } from '../../ui/format';
import { Icon } from '../../ui/Icon';
import { Notice } from '../../ui/Notice';
import { useRegion } from '../../ui/hooks';
import { Operators } from '../check/Operators';
import { answerIn } from '../elections/useTranslated';
import { WeakThreshold } from '../sealed/WeakThreshold';
import { CountFindings } from './CountFindings';
import { Breaches, Incidents } from './History';
import { PaperFindings } from './PaperFindings';
import { ProceedingFindings } from './ProceedingFindings';
import type { PartnerCopy } from './verification';
import { Fingerprint, MeetingFindings, VoteFacts } from './VoteFindings';

interface FindingsProps {
  election: Election;
  verified: AuditSummary | CopySummary;
  seconds: number;
  /** Present if this server is only the election's partner. */
  copy?: PartnerCopy;
}

export function Findings({ election, verified, seconds, copy }: FindingsProps) {
  const t = useTranslations('verify');
  const locale = useRegion();
  const { ledger } = verified;
  if (ledger === null && 'meeting' in election) {
    return (
      <Notice tone="info" title={t('heldBack.title')}>
        <p role="status">{t('heldBack.body')}</p>
      </Notice>
    );
  }
  const scale = Scale.of(election);
  return (
    <>
      {ledger?.breaches && <Breaches breaches={ledger.breaches} />}
      <Notice tone={ledger?.lacksCounter ? 'warning' : 'success'} title={titleOf(ledger, t)}>
        <p role="status">{t('took', { seconds: formatNumber(Math.round(seconds * 10) / 10, locale) })}</p>
        {ledger === null && <p>{t('hashesOnly.body')}</p>}
        {ledger?.lacksCounter && <p>{t('count.noCounter.body')}</p>}
      </Notice>
      {(ledger || !election.sealing) && <p>{secrecyOf(election, ledger, t)}</p>}
      {election.sealing && <WeakThreshold {...election.sealing} />}
      <ul className="verify-found stack-tight">
        {sentences(election, verified, t).map((sentence, at) => (
          <li key={at}>
            <Icon name="check" />
            <span>{sentence}</span>
          </li>
        ))}
      </ul>
      <dl className="facts small">
        <Fingerprint term={t('count.network')} digest={verified.genesis} />
        {ledger?.count?.report && <Fingerprint term={t('count.report')} digest={ledger.count.report} />}
      </dl>
      {copy ? <p>{t('copy.operator', { home: copy.home })}</p> : <Operators />}
      {ledger && <p>{rollOf(ledger, copy, t)}</p>}
      {ledger?.struck && !isCancelled(ledger.phase) && <p>{t(ledger.struck.isFinal ? 'rules.rollFinal' : 'rules.mayStrike')}</p>}
      <Incidents incidents={ledger?.incidents} />
      {ledger?.attendance && <p>{t('attendance', { ...ledger.attendance })}</p>}
      {ledger?.votes && <MeetingFindings votes={ledger.votes} scale={scale} hasBoards={!copy} />}
      {ledger?.proceedings && <ProceedingFindings proceedings={ledger.proceedings} />}
      {ledger?.vote && <VoteFacts vote={ledger.vote} scale={scale} isAtHome={!copy} />}
      {ledger?.paper && !isCancelled(ledger.phase) && <PaperFindings election={election} paper={ledger.paper} />}
      {ledger?.count && !isCancelled(ledger.phase) && <CountFindings id={election.id} count={ledger.count} translatedFor={copy ? undefined : election.id} />}
      {ledger?.totals && <Totals election={election} totals={ledger.totals} withheld={withheldIn(ledger)} />}
      {ledger && scale.decimals > 0 && <p className="small muted">{t('units', { one: scale.one })}</p>}
      {ledger && election.weight_decimals_unknown && <p className="small muted">{t('unitsUnknown')}</p>}
    </>
  );
}

type Translator = ReturnType<typeof useTranslations<'verify'>>;

function titleOf(ledger: LedgerSummary | null, t: Translator): string {
  if (ledger === null) return t('hashesOnly.title');
  if (ledger.lacksCounter) return t('count.noCounter.title');
  return t(ledger.totals || ledger.phase === 'published' ? 'holds' : 'holdsBefore');
}

/** Says who could get a key. A bundle does not show the roll that a partner has pinned, so that part is the partner's word. */
function rollOf({ isFrozen, phase }: LedgerSummary, copy: PartnerCopy | undefined, t: Translator): string {
  if (isFrozen) return t('frozen');
  const over = String(isOver(phase) || isCancelled(phase));
  if (!copy) return t('notFrozen', { over });
  const { home, rollCheckedBy: partner } = copy;
  return partner ? t('copy.pinned', { over, home, partner }) : t('copy.notFrozen', { over, home });
}

/** Says who could read ballots. The ledger has confirmed the election's trustees. Only an open election can do without it. */
function secrecyOf({ sealing }: Election, ledger: LedgerSummary | null, t: Translator): string {
  const level = ledger?.secrecy ?? 'open';
  const partner = level === 'guarded' && partnerOf(sealing);
  if (partner) return t(ledger?.votes ? 'secrecy.meeting.partner' : 'secrecy.partner', { name: partner.name });
  const withServer = level === 'guarded' && sealing?.trustees.some(({ name }) => name === SERVER_TRUSTEE);
  const threshold = sealing?.threshold ?? 0;
  return [
    ledger?.votes ? t(`secrecy.meeting.${level}`, { threshold }) : t(`secrecy.${ledger?.vote && level === 'open' ? 'byName' : level}`, { threshold }),
    ...(withServer ? [t('secrecy.server')] : []),
    ...(ledger?.sharedKey ? [t('secrecy.sharedKey')] : []),
  ].join(' ');
}

function sentences({ contests, sealing }: Election, verified: FindingsProps['verified'], t: Translator): string[] {
  const { ledger } = verified;
  const hasBoard = 'signers' in verified;
  const board = hasBoard ? [t('found.board', { signers: verified.signers.length, all: verified.authorities, count: verified.onBoard })] : [];
  if (ledger === null) return board;
  const { blocks, voters, ballots, counted, sealed, tests, parts, totals, compared, mixes, secrecy, audiences = [], paper } = ledger;
  if (ledger.votes) {
    const recounted = ledger.votes.filter(({ count }) => count.isRecounted).length;
    const meeting = [t('found.meeting', { blocks }), t('found.members', { count: voters }), t('found.votes', { count: ledger.votes.length })];
    return recounted > 0 ? [...meeting, t('found.votesRecounted', { count: recounted })] : meeting;
  }
  const isRecounted = (ledger.count ?? ledger.vote?.count)?.isRecounted;
  const history = [...board, t(hasBoard ? 'found.ledger' : 'copy.ledger', { blocks })];
  if (isCancelled(ledger.phase)) return [...history, t('found.cancelled')];
  const isMixed = sealed && contests.some(({ method }) => formOf(method) === 'ranking');
  // Speaking of trustees would make a key that the server holds look guarded, and two servers look like people.
  const decryption =
    secrecy === 'guarded' && !isMixed && !partnerOf(sealing) ? t('found.parts', { count: parts }) : t('found.decrypted', { done: String(parts >= (sealing?.threshold ?? 1)) });
  return [
    ...history,
    ledger.vote ? t('found.entitled') : t('found.voters', { count: voters }),
    t('found.ballots', { count: ballots }),
    ...(ballots > 0 && !paper?.isAlone ? [t('found.counted', { count: counted, replaced: ballots - counted - (paper?.replaced ?? 0) - (ledger.struck?.ballots ?? 0) })] : []),
    ...(ledger.attendance?.byProxy && !ledger.vote ? [t('found.byProxy', { count: ledger.attendance.byProxy })] : []),
    ...audiences.map(({ contest, isWithheld, ...counts }) => t(isWithheld ? 'found.withheld' : 'found.audience', { title: contests[contest]?.title ?? '', ...counts })),
    ...(sealed && ballots > 0 ? [t(isMixed ? 'found.sealsMixed' : 'found.seals')] : []),
    ...(tests > 0 ? [t('found.tests', { count: tests })] : []),
    ...mixes.map(({ contest, mixers }) => t('found.mixes', { title: contests[contest]?.title ?? '', mixes: mixers.length })),
    ...sumsAdded(ledger, isMixed, t),
    ...(sealed && ledger.phase !== 'open' && !paper?.isAlone ? [decryption] : []),
    // A bundle has only the digest of a vote's report, which takes a recount to compare.
    ...(totals && (isRecounted || !ledger.vote) ? [t('found.result')] : []),
    ...(isRecounted ? [t('found.recounted')] : []),
    ...(totals && hasBoard ? [compared ? t('found.compared', { recounted: String(isRecounted) }) : t('found.notCompared')] : []),
    ...(totals && !hasBoard && compared ? [t('copy.compared', { recounted: String(isRecounted) })] : []),
  ];
}

/** Says what went into the totals. Online ballots that stay sealed did not. */
function sumsAdded({ ballots, totals, paper }: LedgerSummary, isMixed: boolean, t: Translator): string[] {
  if (paper?.isAlone) return totals ? [t('found.sumsOfPaper')] : [];
  if (ballots === 0 || (isMixed && !totals)) return [];
  if (!totals || !paper?.counted) return [t('found.sums')];
  return [t(paper.unopened ? 'found.sumsPartly' : 'found.sumsWithPaper')];
}

/** Returns the questions that have no totals to show. The tellers' figures are public even where they decide nothing. */
function withheldIn({ count, vote }: LedgerSummary): number[] {
  const questions = (count ?? vote?.count)?.questions ?? [];
  return questions.flatMap(({ contest, isWithheld, unopened }) => (isWithheld && !unopened ? contest : []));
}

function Totals({ election, totals, withheld }: { election: Election; totals: NonNullable<LedgerSummary['totals']>; withheld: number[] }) {
  const t = useTranslations('verify');
  const locale = useRegion();
  const answers = useTranslations('vote');
  const votes = (at: number, units = 0): string => formatDecimal(Scale.of(election, election.contests[at]).text(units), locale);
  const decrypted = [...election.contests.entries()].filter(([at]) => !withheld.includes(at));
  return (
    <>
      {decrypted.map(([at, contest]) => (
        <table key={at} className="table verify-sums">
          <caption>
            {t('totals')}: {contest.title}
          </caption>
          <thead>
            <tr>
              <th scope="col">{t('option')}</th>
              <th scope="col" className="number">
                {t(formOf(contest.method) === 'ranking' ? 'firstPreferences' : 'sum')}
              </th>
            </tr>
          </thead>
          <tbody>
            {cells(contest, [t('rules.yes'), t('rules.no')]).options.map(({ name }, option) => (
              <tr key={option}>
                <th scope="row">{contest.motion ? answerIn(answers, name) : name}</th>
                <td className="number">{votes(at, totals[at]?.options[option])}</td>
              </tr>
            ))}
            {contest.allow_blank && (
              <tr>
                <th scope="row">{t(contest.motion ? 'abstentions' : 'blank')}</th>
                <td className="number">{votes(at, totals[at]?.blank)}</td>
              </tr>
            )}
            {!!totals[at]?.invalid && (
              <tr>
                <th scope="row">{t('invalid')}</th>
                <td className="number">{votes(at, totals[at].invalid)}</td>
              </tr>
            )}
          </tbody>
        </table>
      ))}
    </>
  );
}
