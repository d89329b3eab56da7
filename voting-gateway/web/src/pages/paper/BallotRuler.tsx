/** Lays out an election's questions once, out of sight, to learn how much of them fits on a sheet. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { currentContests } from 'voting-sdk/api/elections';
import type { Election } from 'voting-sdk/api/types';
import { Heading, Lead, Options, SHEET, SHEET_HEIGHT, Title, useChoices, Wording } from './BallotParts';
import { intoSheets, type Part, piecesOf, type QuestionHeights } from './sheets';

/** Divides the paper with these questions, given by their indices, into sheets. */
export type Divide = (contests: number[]) => Part[][];

const heightsOf = (within: Element, selector: string): number[] =>
  [...within.querySelectorAll(selector)].map((part) => part.getBoundingClientRect().height);

function measure(ruler: HTMLElement): { room: number; questions: QuestionHeights[] } {
  const [heading = 0] = heightsOf(ruler, 'header');
  const questions = [...ruler.querySelectorAll('section')].map((section) => ({
    title: heightsOf(section, 'h3')[0] ?? 0,
    pieces: heightsOf(section, '[data-pieces] > p'),
    lead: heightsOf(section, '[data-lead]')[0] ?? 0,
    options: heightsOf(section, '[data-options] li'),
    columns: Number(section.dataset.columns),
  }));
  return { room: (heightsOf(ruler, '[data-sheet]')[0] ?? 0) - heading, questions };
}

/** It measures the longest form of each part, so that all papers with the same questions are divided alike. */
export function BallotRuler({ election, children }: { election: Election; children: (divide: Divide) => ReactNode }) {
  const t = useTranslations('paper.ballot');
  const choicesOf = useChoices();
  const ruler = useRef<HTMLDivElement>(null);
  const [measures, setMeasures] = useState<ReturnType<typeof measure>>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: other questions may be as high in all, which no observer would report.
  useLayoutEffect(() => {
    const element = ruler.current;
    if (!element) return;
    const update = (): void => {
      const next = measure(element);
      setMeasures((last) => (JSON.stringify(last) === JSON.stringify(next) ? last : next));
    };
    update();
    // A font that arrives late, or another language, breaks the lines elsewhere.
    const observer = new ResizeObserver(update);
    observer.observe(element);
    return () => observer.disconnect();
  }, [election]);
  const divided = new Map<string, Part[][]>();
  const divide: Divide = (contests) => {
    const questions = contests.flatMap((contest) => measures?.questions[contest] ?? []);
    const sheets = divided.get(contests.join()) ?? intoSheets(questions, measures?.room ?? 0);
    divided.set(contests.join(), sheets);
    return sheets;
  };
  return (
    <>
      <div aria-hidden style={{ position: 'absolute', width: 0, height: 0, overflow: 'hidden', visibility: 'hidden' }}>
        <div ref={ruler} style={SHEET}>
          <div data-sheet style={{ height: SHEET_HEIGHT }} />
          <Heading election={election} weight={t('weightBlank')} sheet={1} sheets={2} />
          {currentContests(election).map((contest, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a question is known by its index.
            <section key={index} data-columns={choicesOf(contest).columns}>
              <Title contest={contest} isContinued />
              <div data-pieces>
                {piecesOf(contest.text).map((piece, at) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: pieces can be equal.
                  <Wording key={at} text={piece} />
                ))}
              </div>
              <div data-lead>
                <Lead id={election.id} contest={contest} isWeighted />
              </div>
              <div data-options>
                <Options {...choicesOf(contest)} />
              </div>
            </section>
          ))}
        </div>
      </div>
      {measures && children(divide)}
    </>
  );
}
