/** Somebody on a roll. The label is unique, and the name may be missing. */
export interface Person {
  label: string;
  name?: string;
}

export const nameOf = ({ name, label }: Person): string => name || label;

/** Tells namesakes apart. */
export const fullNameOf = ({ name, label }: Person): string => (name && name !== label ? `${name} (${label})` : label);
