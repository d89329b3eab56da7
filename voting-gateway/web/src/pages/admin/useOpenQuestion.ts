import { useEffect, useState } from 'react';
import { focusField, useWantedField } from './fieldPath';
import { placeOf } from './refusal';

/** An object, so that the same field can be asked for twice. */
export interface WantedField {
  field: string;
}

/** The one question that the editor shows unfolded. */
export interface OpenQuestion {
  place: number;
  /** The field that was last shown, until another question is unfolded. */
  wanted?: WantedField;
  open: (place: number) => void;
  /** Unfolds the question that a field belongs to, if any, and focuses the field. */
  show: (field: string) => void;
}

/** Also shows the field that the page's address names. Call it outside `Page`, whose own effect focuses the heading. */
export function useOpenQuestion(count: number): OpenQuestion {
  const inAddress = useWantedField();
  const [followed, setFollowed] = useState<string | null>(null);
  const [place, setPlace] = useState(0);
  const [wanted, setWanted] = useState<WantedField>();
  const open = (at: number): void => {
    setPlace(at);
    setWanted(undefined);
  };
  const show = (field: string): void => {
    const { question } = placeOf(field);
    if (question !== null) open(question - 1);
    setWanted({ field });
  };
  if (inAddress !== followed) {
    setFollowed(inAddress);
    if (inAddress === null) setWanted(undefined);
    else show(inAddress);
  }
  useEffect(() => {
    if (wanted) focusField(wanted.field);
  }, [wanted]);
  return { place: Math.max(0, Math.min(place, count - 1)), wanted, open, show };
}
