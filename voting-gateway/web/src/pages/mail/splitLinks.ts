interface Part {
  text: string;
  isLink: boolean;
}

/** Splits a text into links and plain parts. */
export const splitLinks = (text: string): Part[] =>
  text
    .split(/(https?:\/\/[^\s<>"]+[^\s<>".,;:!?)])/)
    .map((part, place) => ({ text: part, isLink: place % 2 === 1 }))
    .filter((part) => part.text !== '');
