/** Divides a ballot paper into sheets. Browsers cannot number the sheets of one paper among many, so the page breaks them itself. */

/** The measured heights of a question's parts. */
export interface QuestionHeights {
  /** Its title, which every sheet of the question repeats. */
  title: number;
  /** The pieces of its text. */
  pieces: number[];
  /** How to answer it. This stands above its options on every sheet. */
  lead: number;
  options: number[];
  columns: number;
}

/** From the first index up to, but without, the second. */
export type Range = [number, number];

/** What one sheet has of a question. */
export interface Part {
  /** The question's place in the list that was divided. */
  question: number;
  isContinued: boolean;
  pieces: Range;
  options: Range;
}

/** About a sixth of a sheet. */
const PIECE = /[^\n]{0,800}\n|[^\n]{1,800}(?: |$)|[^\n]{1,800}/gu;

/** Cuts a text where a sheet may end: after a line, or within a long one after a word. The pieces add up to the text. */
export const piecesOf = (text = ''): string[] => text.match(PIECE) ?? [];

const sum = (heights: number[]): number => heights.reduce((all, one) => all + one, 0);

/** Options run down one column and then down the next. A row is as high as its highest option. */
function heightOfList(options: number[], columns: number): number {
  const rows = Math.ceil(options.length / columns);
  return sum(Array.from({ length: rows }, (_, row) => Math.max(...options.slice(row).filter((_, at) => at % rows === 0))));
}

/** Returns the parts on each sheet, none of which is empty. A question or a list that fits one sheet is not divided. */
export function intoSheets(questions: QuestionHeights[], room: number): Part[][] {
  let sheet: Part[] = [];
  let left = room;
  const sheets = [sheet];
  const turn = (): void => {
    if (sheet.length === 0) return;
    [sheet, left] = [[], room];
    sheets.push(sheet);
  };
  questions.forEach(({ title, pieces, lead, options, columns }, question) => {
    let hasBegun = false;
    const isHere = (): boolean => sheet.at(-1)?.question === question;
    const fits = (height: number): boolean => height + (isHere() ? 0 : title) <= left;
    const put = (kind: 'pieces' | 'options', [from, to]: Range, height: number): void => {
      const part: Part = (isHere() && sheet.at(-1)) || { question, isContinued: hasBegun, pieces: [0, 0], options: [0, 0] };
      if (!isHere()) {
        sheet.push(part);
        left -= title;
      }
      part[kind] = [part[kind][1] > 0 ? part[kind][0] : from, to];
      left -= height;
      hasBegun = true;
    };
    const list = (from: number, to: number): number => lead + heightOfList(options.slice(from, to), columns);
    const keepTogether = (height: number): void => {
      if (!fits(height) && title + height <= room) turn();
    };

    keepTogether(sum(pieces) + list(0, options.length));
    pieces.forEach((height, at) => {
      if (!fits(height)) turn();
      put('pieces', [at, at + 1], height);
    });
    keepTogether(list(0, options.length));
    for (let from = 0; from < options.length;) {
      if (from > 0 || !fits(list(from, from + 1))) turn();
      let to = from + 1;
      while (to < options.length && fits(list(from, to + 1))) to += 1;
      put('options', [from, to], list(from, to));
      from = to;
    }
  });
  return sheets;
}
