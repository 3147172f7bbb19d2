/**
 * Finds the built-ins, browser APIs, HTML attributes and regular expressions in a script that the oldest browsers do
 * not know. It has no types, so it reports a method only if the browser knows that name on no object at all.
 */
import type { Identifier } from '@mdn/browser-compat-data/types';
import { parseAst } from 'vite';

import { type Gaps, mdn, noteGap, partOf } from './support.ts';

interface SyntaxNode {
  type: string;
  name?: string;
  value?: unknown;
  computed?: boolean;
  regex?: { pattern: string; flags: string };
  object?: SyntaxNode;
  property?: SyntaxNode;
  callee?: SyntaxNode;
  key?: SyntaxNode;
  id?: SyntaxNode;
  local?: SyntaxNode;
  arguments?: SyntaxNode[];
  properties?: SyntaxNode[];
}

const { builtins, regular_expressions: expressions } = mdn.javascript;
const instances: Record<string, string> = { document: 'Document', navigator: 'Navigator', crypto: 'Crypto' };
const windows = ['window', 'globalThis', 'self'];

// The methods of rarer interfaces have names such as `run` and `build`, which scripts use for their own.
const commonInterfaces =
  /^(HTML\w*Element|Element|Node|Document|Range|Selection|URL\w*|Blob|File|Request|Response|Headers|FormData|CanvasRenderingContext2D)$/;
const owners: Identifier[] = [
  ...Object.entries({ ...builtins, ...builtins?.Intl }).filter(([name]) => !name.endsWith('DisposableStack')),
  ...Object.entries(mdn.api).filter(([name]) => commonInterfaces.test(name)),
].map(([, owner]) => owner as Identifier);
const commonNames = new Set(owners.flatMap((owner) => Object.keys(owner)));
const allOwners = [...owners, ...Object.values(mdn.api)] as Identifier[];
const methodsNamed = (name: string): Identifier[] => allOwners.flatMap((owner) => partOf(owner, name) ?? []);

const globalNamed = (name: string): Identifier | undefined =>
  partOf(builtins, name) ?? partOf(mdn.api, instances[name] ?? name) ?? partOf(mdn.api.Window, name);

function nodesOf(node: unknown, found: SyntaxNode[] = []): SyntaxNode[] {
  if (typeof node !== 'object' || node === null) return found;
  if ('type' in node) found.push(node as SyntaxNode);
  for (const child of Object.values(node)) nodesOf(child, found);
  return found;
}

function checkPattern(gaps: Gaps, pattern: string, flags = ''): void {
  if (/\(\?<[=!]/.test(pattern)) noteGap(gaps, 'lookbehind', expressions?.lookbehind_assertion);
  if (/\(\?[ims-]+:/.test(pattern)) noteGap(gaps, 'modifier in a regular expression', expressions?.modifier);
  if (flags.includes('v')) noteGap(gaps, 'flag v', builtins?.RegExp?.unicodeSets);
}

/** The arguments are those of `jsx('tag', attributes)`. */
function checkAttributes(gaps: Gaps, [tag, attributes]: SyntaxNode[]): void {
  const element = typeof tag?.value === 'string' ? partOf(mdn.html.elements, tag.value) : undefined;
  noteGap(gaps, `<${tag?.value}>`, element);
  for (const { key } of (element && attributes?.properties) ?? []) {
    const name = key?.name?.toLowerCase() ?? '';
    noteGap(gaps, `attribute ${name}`, partOf(element, name) ?? partOf(mdn.html.global_attributes, name));
  }
}

export function findScriptGaps(code: string): Gaps {
  const gaps: Gaps = new Map();
  const nodes = nodesOf(parseAst(code));
  const declared = new Set(nodes.flatMap(({ id, local, key }) => [id?.name, local?.name, key?.name]));
  const calledNames = new Set<string>();
  const checkGlobal = (name: string) => declared.has(name) || noteGap(gaps, name, globalNamed(name));

  function checkMember({ object, property, computed }: SyntaxNode, isCalled: boolean): void {
    const [owner, name] = [object?.name ?? '', property?.name];
    if (computed || !name) return;
    const isGlobal = /^[A-Z]/.test(owner) || owner in instances;
    const type = isGlobal ? globalNamed(owner) : undefined;
    const member = partOf(type, `${name}_static`) ?? partOf(type, name);
    if (windows.includes(owner)) checkGlobal(name);
    else if (member) noteGap(gaps, `${owner}.${name}`, member);
    else if (isGlobal) checkGlobal(owner);
    if (isCalled && !member && commonNames.has(name) && !declared.has(name)) calledNames.add(name);
  }

  for (const node of nodes) {
    const { callee, arguments: given = [] } = node;
    if (node.regex) checkPattern(gaps, node.regex.pattern, node.regex.flags);
    if (node.type === 'MemberExpression') checkMember(node, false);
    if (callee?.type === 'MemberExpression') checkMember(callee, true);
    if (
      callee?.name &&
      (node.type === 'NewExpression' || partOf(mdn.api, callee.name) || partOf(mdn.api.Window, callee.name))
    )
      checkGlobal(callee.name);
    // Oxc turns a regular expression that it cannot lower into such a call, which fails only when it runs.
    if (callee?.name === 'RegExp') checkPattern(gaps, JSON.stringify(given[0] ?? ''), `${given[1]?.value ?? ''}`);
    if (callee?.name === 'FormData' && given.length > 1)
      noteGap(gaps, 'FormData with a submitter', mdn.api.FormData?.FormData?.submitter);
    if (/^jsxs?$/.test(callee?.name ?? callee?.property?.name ?? '')) checkAttributes(gaps, given);
  }
  for (const name of calledNames) noteGap(gaps, `.${name}()`, ...methodsNamed(name));
  return gaps;
}
