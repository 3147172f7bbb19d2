/** Finds what the oldest browsers do not know in a lowered style sheet, outside of `@supports`. */
import type { Identifier } from '@mdn/browser-compat-data/types';
import { type Container, type Declaration, parse } from 'postcss';

import { type Gaps, mdn, noteGap, partOf } from './support.ts';

const { properties, selectors, types, 'at-rules': atRules } = mdn.css;

/** Returns the features with this name, down to those of a type's kinds, such as `color.color-mix`. */
const typesNamed = (name: string, parent = types, depth = 3): (Identifier | undefined)[] =>
  depth === 0 || !parent
    ? []
    : [
        partOf(parent, name),
        ...Object.values(parent).flatMap((child) => typesNamed(name, child as Identifier, depth - 1)),
      ];

const namesIn = (text: string, pattern: RegExp): Set<string> =>
  new Set([...text.replace(/"[^"]*"|'[^']*'|url\([^)]*\)/g, '').matchAll(pattern)].map((match) => match[1]!));

function checkDeclaration(gaps: Gaps, { prop, value }: Declaration): void {
  const property = partOf(properties, prop);
  if (!prop.startsWith('-')) noteGap(gaps, prop, property);
  if (!gaps.has(prop) && !prop.startsWith('-'))
    for (const word of namesIn(value, /(?:^|[ ,(])([a-z][a-z-]*)(?=$|[ ,)])/g))
      noteGap(gaps, `${prop}: ${word}`, partOf(property, word));
  for (const name of namesIn(value, /([\w-]+)\(/g)) if (name !== 'var') noteGap(gaps, `${name}()`, ...typesNamed(name));
  for (const unit of namesIn(value, /(?:^|[ ,(*/])-?[\d.]+([a-z]+)/g))
    noteGap(gaps, `unit ${unit}`, partOf(types?.length, unit.startsWith('cq') ? 'container_query_length_units' : unit));
  if (/\(from /.test(value)) noteGap(gaps, 'relative colour', types?.color?.rgb?.relative_syntax);
}

function checkChildren(gaps: Gaps, parent: Container): void {
  for (const node of parent.nodes ?? []) {
    if (node.type === 'decl') checkDeclaration(gaps, node);
    if (node.type === 'rule') {
      for (const name of namesIn(node.selector, /:([a-z][a-z-]*)/g)) noteGap(gaps, `:${name}`, partOf(selectors, name));
      checkChildren(gaps, node);
    }
    if (node.type === 'atrule' && node.name !== 'supports') {
      const rule = partOf(atRules, node.name);
      noteGap(gaps, `@${node.name}`, rule);
      for (const name of namesIn(node.params, /\(([a-z-]+)/g))
        noteGap(gaps, `@${node.name} (${name})`, partOf(rule, name));
      checkChildren(gaps, node);
    }
  }
}

export function findStyleGaps(css: string): Gaps {
  const gaps: Gaps = new Map();
  checkChildren(gaps, parse(css));
  return gaps;
}
