/** Renders a page as GitHub does, and splits its text into sections for the search. */
import { renderMermaidSVG } from 'beautiful-mermaid';
import Slugger from 'github-slugger';
import highlighter from 'highlight.js/lib/common';
import MarkdownIt, { type Token } from 'markdown-it';

import { translateLink } from './addresses.ts';

export interface Section {
  level: number;
  anchor: string;
  heading: string;
  text: string;
}

export interface Page {
  /** The path of the Markdown file in the repository. */
  path: string;
  title: string;
  html: string;
  sections: Section[];
}

const markdown = new MarkdownIt({ html: true });
export const { escapeHtml } = markdown.utils;

/** Gives all transitions between the same two states one arrow, which keeps a state machine narrow. */
function mergeArrows(lines: string[]): string[] {
  const labels = new Map<string, Set<string>>();
  for (const line of lines) {
    const [arrow = '', ...label] = line.split(' : ');
    labels.set(arrow, new Set([...(labels.get(arrow) ?? []), ...label]));
  }
  return [...labels].map(([arrow, names]) => (names.size > 0 ? `${arrow} : ${[...names].join('<br>')}` : arrow));
}

function renderDiagram(source: string): string {
  const lines = source.trim().split('\n');
  if (lines.length < 2) return '';
  const diagram = source.startsWith('stateDiagram') ? mergeArrows(lines).join('\n') : source;
  const svg = renderMermaidSVG(diagram, { muted: '#444444', padding: 12 })
    .replace(/@import .*/g, '') // a font from another host
    .replace(/\s+/g, ' ');
  const picture = `data:image/svg+xml,${svg.replace(/[%#'&]/g, (one) => `%${one.charCodeAt(0).toString(16)}`)}`;
  return `<div class="diagram" tabindex="0"><img alt="Diagram" src='${picture}'></div>\n`;
}

// An element that scrolls sideways needs `tabindex`, so that the keyboard can scroll it.
markdown.renderer.rules.table_open = () => '<table tabindex="0">';
markdown.renderer.rules.fence = (tokens, index) => {
  const { info: language, content } = tokens[index]!;
  if (language === 'mermaid') return renderDiagram(content);
  const code = highlighter.getLanguage(language)
    ? highlighter.highlight(content, { language }).value
    : escapeHtml(content);
  return `<pre tabindex="0"><code>${code}</code></pre>\n`;
};

function plainText(token: Token): string {
  if (token.type === 'inline') return token.children!.map(plainText).join('');
  if (token.type === 'softbreak') return ' ';
  return ['text', 'code_inline', 'fence'].includes(token.type) && token.info !== 'mermaid' ? token.content : '';
}

function translateLinks(path: string, tokens: Token[]): void {
  for (const token of tokens.flatMap((block) => block.children ?? [])) {
    for (const name of ['href', 'src']) {
      const target = token.attrGet(name);
      if (target) token.attrSet(name, translateLink(path, `${target}`));
    }
  }
}

export function renderPage(path: string, source: string): Page {
  const tokens = markdown.parse(source, {});
  translateLinks(path, tokens);
  const slugger = new Slugger();
  const sections: Section[] = [];
  for (const [index, token] of tokens.entries()) {
    const text = plainText(token);
    const previous = tokens[index - 1];
    const section = sections.at(-1);
    if (previous?.type === 'heading_open') {
      const anchor = slugger.slug(text);
      previous.attrSet('id', anchor);
      sections.push({ level: previous.markup.length, anchor, heading: text, text: '' });
    } else if (section && text) {
      section.text += `${text} `;
    }
  }
  const html = markdown.renderer.render(tokens, markdown.options, {});
  return { path, title: sections[0]?.heading ?? path, html, sections };
}
