/** Turns the Fluent messages of mails and minutes into ICU messages during the build, so that no page loads a second library. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Expression, Pattern, Placeable, SelectExpression } from '@fluent/syntax';
import { fluentFiles, patternsIn } from './ftl.ts';

const PLURAL_FORMS = ['zero', 'one', 'two', 'few', 'many', 'other'];

/** Returns a message in ICU's syntax, if the language has it. */
export type Messages = (id: string) => string | undefined;

/** Reads one language's folder. */
export const readMessages = (folder: string): Messages => messagesIn(fluentFiles(folder));

/** Returns a language's own name, as plain text. */
export function languageName(folder: string): string | undefined {
  const file = join(folder, 'language.ftl');
  return existsSync(file) ? messagesIn([file])('language-name')?.replaceAll("''", "'") : undefined;
}

function messagesIn(files: string[]): Messages {
  const patterns = patternsIn(files);
  return (id) => {
    const pattern = patterns.get(id);
    try {
      return pattern && fromPattern(pattern, false);
    } catch (cause) {
      throw new Error(`pages cannot use the Fluent message ${id}`, { cause });
    }
  };
}

function fromPattern({ elements }: Pattern, isInPlural: boolean): string {
  let message = '';
  // Neighbouring texts are quoted together, because ICU reads two quotes in a row as an apostrophe.
  let text = '';
  for (const element of elements) {
    if (element.type === 'TextElement') {
      text += element.value;
    } else if (element.expression.type === 'StringLiteral') {
      text += element.expression.parse().value;
    } else {
      message += quoted(text, isInPlural) + fromExpression(element.expression);
      text = '';
    }
  }
  return message + quoted(text, isInPlural);
}

function quoted(text: string, isInPlural: boolean): string {
  const special = isInPlural ? /[{}<#][{}<#']*/g : /[{}<][{}<']*/g;
  return text.replaceAll("'", "''").replace(special, "'$&'");
}

function fromExpression(expression: Expression | Placeable): string {
  if (expression.type === 'VariableReference') return `{${expression.id.name}}`;
  if (expression.type === 'SelectExpression') return fromPlural(expression);
  throw new Error(`a ${expression.type} has no counterpart in ICU`);
}

function fromPlural({ selector, variants }: SelectExpression): string {
  if (selector.type !== 'VariableReference') throw new Error('only a variable can select');
  const forms = new Map<string, string>();
  for (const variant of variants) {
    const { key } = variant;
    if (key.type === 'Identifier' && !PLURAL_FORMS.includes(key.name)) throw new Error(`${key.name} is no plural form`);
    const message = fromPattern(variant.value, true);
    forms.set(key.type === 'Identifier' ? key.name : `=${key.value}`, message);
    // ICU's default is always called `other`.
    if (variant.default && !forms.has('other')) forms.set('other', message);
  }
  const cases = [...forms].map(([form, message]) => `${form} {${message}}`);
  return `{${selector.id.name}, plural, ${cases.join(' ')}}`;
}
