import { Fragment, useEffect, useRef } from 'react';
import { useTranslations } from 'use-intl';
import { announce } from '../../ui/announcer';
import { Button } from '../../ui/Button';
import { Icon } from '../../ui/Icon';
import { mayShareRanks } from 'voting-sdk/ballot/form';
import { DOUBLE_TAP_MS } from './doubleTap';
import { Candidate } from '../elections/Extras';
import type { OptionsProps } from './optionsProps';
import { OptionWords } from './OptionWords';
import { append, move, numChosen, place, placesOf, rankOf, share, unrank, type Draft } from './selection';

/**
 * The voter ranks options by pressing them in order. The options do not move, so that the next press hits its target. An
 * editable list below shows the ranking.
 */
export function RankOptions({ contest, draft, onChange, isHidden }: OptionsProps) {
  const t = useTranslations('vote.rank');
  const box = useRef<HTMLOListElement>(null);
  const focusAfter = useRef('');
  const pressed = useRef({ option: -1, at: 0 });
  const isFull = numChosen(contest, draft) >= contest.max;
  const next = draft.ranking.length + 1;
  const nameOf = (option: number): string => contest.options[option]?.name ?? '';

  // Moving a row loses the focus, so restore it.
  useEffect(() => {
    box.current?.querySelector<HTMLElement>(`[data-focus="${focusAfter.current}"]`)?.focus();
    focusAfter.current = '';
  });

  const change = (changed: Draft, option: number, focus = ''): void => {
    if (changed === draft) return;
    focusAfter.current = focus;
    onChange(changed);
    const rank = rankOf(changed, option);
    announce(rank > 0 ? t('said', { name: nameOf(option), rank, count: changed.ranking.length }) : t('saidUnranked', { name: nameOf(option) }));
  };

  /** A second press takes an option out again, unless it is the other half of a double tap. */
  const press = (option: number): void => {
    const now = performance.now();
    const isDouble = pressed.current.option === option && now - pressed.current.at < DOUBLE_TAP_MS;
    pressed.current = { option, at: now };
    if (!isDouble) change(rankOf(draft, option) > 0 ? unrank(draft, option) : append(contest, draft, option), option);
  };

  const choose = (option: number, value: string): void => {
    const [kind, number] = value.split(':');
    change((kind === 'own' ? place : share)(draft, option, Number(number)), option, `select-${option}`);
  };

  return (
    <>
      <ul className="options">
        {placesOf(contest).map((option) => {
          const rank = rankOf(draft, option);
          return (
            <li key={option} hidden={isHidden(option)}>
              <Candidate contest={contest} option={option}>
                <button
                  type="button"
                  className={rank > 0 ? 'option is-ranked' : 'option'}
                  disabled={contest.withdrawn.includes(option) || (isFull && rank === 0)}
                  onClick={() => press(option)}
                >
                  <span className="rank-number" aria-hidden="true">
                    {rank > 0 && rank}
                  </span>
                  <span className="option-words">
                    <OptionWords contest={contest} option={option}>
                      <span className="visually-hidden">{rank > 0 ? t('take', { rank }) : t('add', { rank: next })} </span>
                    </OptionWords>
                  </span>
                </button>
              </Candidate>
            </li>
          );
        })}
      </ul>
      {draft.ranking.flat().length > 1 && (
        <div className="stack-tight">
          <h2 className="h3">{t('yours')}</h2>
          <ol className="ranked" ref={box}>
            {draft.ranking.flatMap((tier, index) =>
              tier.map((option) => (
                <li key={option} className="ranked-line">
                  <span className="option-words">
                    {index + 1}. <span className="option-name">{nameOf(option)}</span>
                    {tier.length > 1 && <span className="option-note">{t('sharedNote')}</span>}
                  </span>
                  <select
                    className="select"
                    aria-label={t('rankOf', { name: nameOf(option) })}
                    data-focus={`select-${option}`}
                    value={tier.length > 1 ? `with:${tier.find((other) => other !== option)}` : `own:${index + 1}`}
                    onChange={(event) => choose(option, event.target.value)}
                  >
                    {/* Best first, because each arrow key chooses the next one at once. */}
                    {[...unrank(draft, option).ranking, []].map(([other], at) => (
                      <Fragment key={at}>
                        <option value={`own:${at + 1}`}>{at + 1}</option>
                        {other !== undefined && mayShareRanks(contest.method) && (
                          <option value={`with:${other}`}>{t('with', { rank: at + 1, name: nameOf(other) })}</option>
                        )}
                      </Fragment>
                    ))}
                  </select>
                  <Button
                    className="button-icon"
                    data-focus={`up-${option}`}
                    aria-label={t('up', { name: nameOf(option) })}
                    aria-disabled={index === 0 && tier.length === 1}
                    onClick={() => change(move(draft, option, -1), option, `up-${option}`)}
                  >
                    <Icon name="up" />
                  </Button>
                  <Button
                    className="button-icon"
                    data-focus={`down-${option}`}
                    aria-label={t('down', { name: nameOf(option) })}
                    aria-disabled={index + 1 === draft.ranking.length && tier.length === 1}
                    onClick={() => change(move(draft, option, 1), option, `down-${option}`)}
                  >
                    <Icon name="down" />
                  </Button>
                </li>
              )),
            )}
          </ol>
        </div>
      )}
    </>
  );
}
