export const ROOT: string;
export function compiled(): Record<string, string>;
