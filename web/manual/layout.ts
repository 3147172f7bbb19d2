/** The HTML around a page. The program's content security policy forbids inline scripts. */
import { indexPath, linkTo } from './addresses.ts';
import { escapeHtml, type Page } from './markdown.ts';
import { type Part, renderNavigation } from './navigation.ts';

const referencePath = 'docs/api/reference.md';

export interface Site {
  parts: Part[];
  /** The addresses of the bundled script and style sheet. */
  script: string;
  styles: string;
  /** A static site has copies of the OpenAPI documents. In the program, the viewer requests the listener's own. */
  isStatic: boolean;
}

function renderOutline({ path, sections }: Page): string {
  const links = sections
    .filter(({ level }) => level === 2)
    .map(({ anchor, heading }) => `<a href="#${anchor}">${escapeHtml(heading)}</a>`);
  if (links.length < 2 || path === indexPath) return '';
  return `<nav class="outline" aria-label="On this page"><span>On this page</span>${links.join('\n')}</nav>`;
}

function renderViewer({ isStatic }: Site): string {
  const choice = '<p><a href="?public">Public listener</a> · <a href="?admin">Admin listener</a></p>';
  return `<div class="viewer"${isStatic ? ' data-static' : ''}>${isStatic ? choice : ''}
<p role="status">The reference is loading.</p>
<form hidden><label>Admin token <input type="password" pattern="[ -~]+" required></label> <button>Continue</button></form>
<div class="operations" hidden><label>Filter the operations <input type="search"></label><div></div></div>
<div class="operation" hidden><a href="#">All operations</a><p>This operation needs a bearer token.</p><div></div></div>
</div>`;
}

export function renderLayout(site: Site, page: Page): string {
  const link = (address: string) => linkTo(page.path, address);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(page.title)} · Resale Hub manual</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${link(site.styles)}">
<script type="module" src="${link(site.script)}"></script>
</head>
<body>
<header class="top">
<a class="home" href="${link('index.html')}">Resale Hub manual</a>
<a class="to-contents" href="#_contents">Contents</a>
<div role="search">
<input type="search" aria-label="Search the manual" placeholder="Search the manual">
<div class="results" hidden><p role="status"></p><ol></ol></div>
</div>
</header>
<div class="columns">
<main>
<article${page.path === indexPath ? ' class="index"' : ''}>${page.html}</article>
${page.path === referencePath ? renderViewer(site) : ''}
</main>
${renderOutline(page)}
<nav id="_contents" aria-label="Contents">
${renderNavigation(site.parts, page.path)}
<a class="licences" href="${link('licences.txt')}">Licences of search and viewer</a>
</nav>
</div>
</body>
</html>
`;
}
