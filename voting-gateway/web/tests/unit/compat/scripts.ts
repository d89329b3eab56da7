/**
 * Finds the features in a built script that the oldest browsers lack.
 *
 * Minified code has no types. So a method of an unknown object counts only if its name is too new on everything that has it.
 */
import { type AnyNode, parse } from 'acorn';
import { full } from 'acorn-walk';
import { childrenOf, exists, isTooNew } from './data';

/** The last edition whose syntax they all know, except for regular expressions that look behind. */
const EDITION = 2020;
const BUILTINS = 'javascript.builtins';

/** The interfaces of the global objects. */
const INSTANCES: Record<string, string> = {
  crypto: 'Crypto',
  document: 'Document',
  history: 'History',
  location: 'Location',
  navigator: 'Navigator',
  performance: 'Performance',
};
const GLOBAL_OBJECTS = ['globalThis', 'self', 'window'];

/** The interfaces whose methods are looked for on unknown objects. The names of all others would mostly match by chance. */
const COMMON =
  /^(Abort\w+|Blob|Document|Element|Event|EventTarget|FormData|Headers|HTML(Button|Dialog|Form|Input|Select|TextArea)?Element|IDB(Database|Factory|ObjectStore|Transaction)|Node|Request|Response|URL\w*)$/;

/** Options of `Intl`'s constructors, by name. */
const OPTIONS = new Map(
  ['DateTimeFormat', 'NumberFormat'].flatMap((format) => {
    const made = `${BUILTINS}.Intl.${format}.${format}`;
    return [made, `${made}.options_parameter`].flatMap((parent) =>
      childrenOf(parent).map((child) => [child.replace(/^options_|_parameter$/g, ''), `${parent}.${child}`] as const),
    );
  }),
);

/** Static members are found by their owner's name, and a stack by its constructor. */
const FOUND_BY_OWNER =
  /\.(\w*DisposableStack|Atomics|BigInt|Error|FinalizationRegistry|Intl|JSON|Math|Object|Promise|Reflect|Symbol|Temporal)$/;

/** The features that a method's name may stand for. */
const METHODS = new Map<string, string[]>();
for (const owner of [
  ...childrenOf(BUILTINS).map((name) => `${BUILTINS}.${name}`),
  ...childrenOf('api').flatMap((name) => (COMMON.test(name) ? `api.${name}` : [])),
]) {
  if (FOUND_BY_OWNER.test(owner)) continue;
  for (const name of childrenOf(owner)) METHODS.set(name, [...(METHODS.get(name) ?? []), `${owner}.${name}`]);
}

function globalFeatures(name: string | undefined): string[] {
  if (name === undefined) return [];
  return [`${BUILTINS}.${name}`, `api.${name}`, `api.Window.${name}`].filter(exists).slice(0, 1);
}

/** Returns the name of the global that a node stands for, if it may be one. The minifier's own names are shorter. */
function globalName(node: AnyNode): string | undefined {
  if (node.type === 'Identifier') return node.name.length > 2 ? node.name : undefined;
  return node.type === 'MemberExpression' && GLOBAL_OBJECTS.includes(globalName(node.object) ?? '') ? memberName(node) : undefined;
}

const memberName = (node: AnyNode): string | undefined =>
  node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier' ? node.property.name : undefined;

function textOf(node: AnyNode | undefined): string {
  if (node?.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('');
  return node?.type === 'Literal' ? String(node.value) : '';
}

function* ofPattern(pattern: string, flags: string): Iterable<string> {
  if (/\(\?<[=!]/.test(pattern)) yield 'javascript.regular_expressions.lookbehind_assertion';
  if (/\(\?[ims-]+:/.test(pattern)) yield 'javascript.regular_expressions.modifier';
  if (flags.includes('d')) yield `${BUILTINS}.RegExp.hasIndices`;
  if (flags.includes('v')) yield `${BUILTINS}.RegExp.unicodeSets`;
}

function* ofOptions(callee: string | undefined, options: AnyNode | undefined): Iterable<string> {
  for (const option of options?.type === 'ObjectExpression' ? options.properties : []) {
    if (option.type !== 'Property' || option.key.type !== 'Identifier') continue;
    if (callee === 'Worker' && textOf(option.value) === 'module') yield 'api.Worker.Worker.ecmascript_modules';
    if (/Format$|^toLocale/.test(callee ?? '')) yield OPTIONS.get(option.key.name) ?? '';
  }
}

function* ofMethod(name: string, receiver: AnyNode): Iterable<string> {
  const isIterator =
    receiver.type === 'CallExpression' &&
    receiver.arguments.length === 0 &&
    /^(entries|keys|values)$/.test(memberName(receiver.callee) ?? '');
  if (isIterator) yield `${BUILTINS}.Iterator.${name}`;
  const meanings = METHODS.get(name) ?? [];
  const isStatic = globalFeatures(globalName(receiver)).length > 0;
  if (!isStatic && meanings.every((feature) => isTooNew(feature))) yield* meanings.slice(0, 1);
}

function* featuresOf(node: AnyNode): Iterable<string> {
  yield* globalFeatures(globalName(node));
  if (node.type === 'Literal' && node.regex) yield* ofPattern(node.regex.pattern, node.regex.flags);
  if (node.type === 'MemberExpression') {
    const [owner, name] = [globalName(node.object), memberName(node)];
    if (owner && name) yield* [`${BUILTINS}.${owner}.${name}`, `api.${owner}.${name}_static`, `api.${INSTANCES[owner]}.${name}`];
  }
  if (node.type === 'CallExpression' || node.type === 'NewExpression') {
    const [first, second] = node.arguments;
    const method = memberName(node.callee);
    if (globalName(node.callee) === 'RegExp') yield* ofPattern(textOf(first), textOf(second));
    yield* ofOptions(method ?? globalName(node.callee), second);
    if (method && node.callee.type === 'MemberExpression') yield* ofMethod(method, node.callee.object);
  }
}

/** Chrome before 91 crashes on a call that spreads its arguments within an optional chain. */
function refuseSpreadInChain(node: AnyNode): void {
  let link: AnyNode | undefined = node.type === 'ChainExpression' ? node.expression : undefined;
  while (link?.type === 'CallExpression' || link?.type === 'MemberExpression') {
    if (link.type === 'CallExpression' && link.arguments.some(({ type }) => type === 'SpreadElement')) {
      throw new SyntaxError(`an optional chain spreads its arguments at ${link.start}`);
    }
    link = link.type === 'CallExpression' ? link.callee : link.object;
  }
}

/** Firefox before 80 and Safari before 14.1 cannot parse `export * as`, although it is part of the edition. */
function refuseNamespaceExport(node: AnyNode): void {
  if (node.type === 'ExportAllDeclaration' && node.exported) throw new SyntaxError(`a namespace is exported at ${node.start}`);
}

/** Returns the features that are too new. Throws `SyntaxError` if the syntax is. */
export function tooNewInScript(code: string): Set<string> {
  const used = new Set<string>();
  full(parse(code, { ecmaVersion: EDITION, sourceType: 'module' }), (node) => {
    refuseSpreadInChain(node as AnyNode);
    refuseNamespaceExport(node as AnyNode);
    for (const feature of featuresOf(node as AnyNode)) used.add(feature);
  });
  return new Set([...used].filter((feature) => isTooNew(feature)));
}
