/** The settings of count methods. */
import { PAPER_SETTINGS, SETTINGS } from '../../api/counting';
import type { Contest, Method } from '../../api/types';

type Values = (typeof SETTINGS)[Method];
type Every<T> = T extends unknown ? keyof T : never;
export type SettingName = Every<Values>;
/** Setting values, spelled as on the command line. An omitted setting has its default. */
export type SaidSettings = Partial<Record<SettingName, string>>;

/** The choices for a numeric setting. */
const NUMBERS = ['0', '1', '2', '3'];

/**
 * Returns a method's settings and their choices, except those that take names. Unless `onPaper`, it also omits paper-only
 * settings and those with a single value.
 */
export function settingsOf(method: Method, onPaper: boolean): [SettingName, string[]][] {
  const settings = Object.entries(SETTINGS[method]) as [SettingName, readonly string[]][];
  return settings
    .filter(([name, values]) => !values.includes('NAMES') && (onPaper || (values.length > 1 && !PAPER_SETTINGS.some((other) => other === name))))
    .map(([name, values]) => [name, values.flatMap((value) => (value === 'N' ? NUMBERS : [value]))]);
}

/** Keeps only the settings that apply to a method. */
export const fitting = (method: Method, said: SaidSettings, onPaper: boolean): SaidSettings =>
  Object.fromEntries(settingsOf(method, onPaper).flatMap(([name, values]) => (values.includes(said[name] ?? '') ? [[name, said[name]]] : [])));

/** The settings in the API's form. */
type Told = Pick<Contest, 'unranked' | 'earlier_stages'>;

export const settingsFrom = ({ unranked, earlier_stages: stages }: Told): SaidSettings => ({
  ...(unranked && { unranked }),
  ...(stages && { 'earlier-stages': stages }),
});

export const settingsToApi = ({ unranked, 'earlier-stages': stages }: SaidSettings): Told =>
  ({ ...(unranked && { unranked }), ...(stages && { earlier_stages: stages }) }) as Told;
