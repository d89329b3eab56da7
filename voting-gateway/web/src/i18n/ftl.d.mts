import type { Pattern } from '@fluent/syntax';

export function fluentFiles(folder: string): string[];
export function patternsIn(files: string[]): Map<string, Pattern>;
