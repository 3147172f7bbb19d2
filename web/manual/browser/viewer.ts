/**
 * The API reference. Swagger UI needs many seconds for the whole OpenAPI document, so it gets only the operation that
 * the address names after `#`. It sends no request to the API.
 */
import scriptAddress from 'swagger-ui-dist/swagger-ui-bundle.js?url';
import stylesAddress from 'swagger-ui-dist/swagger-ui.css?url';

import { element } from './element';
import { type ApiDocument, documentOf, needsToken, operationsOf, renderOperations } from './operations';

declare const SwaggerUIBundle: (options: object) => void;

function loadElement(tag: 'script' | 'link', properties: object): Promise<unknown> {
  return new Promise((onload, onerror) =>
    document.head.append(Object.assign(element(tag), properties, { onload, onerror })),
  );
}

function renderWithSwagger(spec: ApiDocument): HTMLElement {
  const domNode = element('div');
  const hidden = () => null;
  SwaggerUIBundle({
    spec,
    domNode,
    plugins: [{ components: { InfoContainer: hidden, authorizeOperationBtn: hidden } }],
    defaultModelsExpandDepth: -1,
    docExpansion: 'full',
    showExtensions: true,
    supportedSubmitMethods: [],
    validatorUrl: null,
  });
  return domNode;
}

function showDocument(api: ApiDocument, viewer: HTMLElement): void {
  const list = viewer.querySelector<HTMLElement>('.operations')!;
  const single = viewer.querySelector<HTMLElement>('.operation')!;
  const filter = list.querySelector('input')!;
  const showList = () => list.querySelector('div')!.replaceChildren(...renderOperations(api, filter.value));

  function followAddress() {
    const operation = operationsOf(api).find(({ operationId }) => location.hash === `#${operationId}`);
    list.hidden = !!operation;
    single.hidden = !operation;
    if (!operation) return;
    single.querySelector('div')!.replaceChildren(renderWithSwagger(documentOf(api, operation)));
    single.querySelector('p')!.hidden = !needsToken(operation);
    single.querySelector('a')!.focus();
  }

  document.documentElement.classList.toggle('dark-mode', matchMedia('(prefers-color-scheme: dark)').matches);
  filter.addEventListener('input', showList);
  addEventListener('hashchange', followAddress);
  showList();
  followAddress();
}

export function startViewer(viewer: HTMLElement): void {
  // Otherwise Swagger UI's scrolling library takes over links to anchors, and no `hashchange` follows.
  Object.assign(window, { noZensmooth: true });
  const status = viewer.querySelector('[role=status]')!;
  const form = viewer.querySelector('form')!;
  const copy = location.search === '?admin' ? 'openapi-admin.json' : 'openapi.json';
  const address = 'static' in viewer.dataset ? copy : '/v1/openapi.json';

  /** Returns the text of the status line. */
  async function load(token: string): Promise<string> {
    const response = await fetch(address, { headers: token ? { Authorization: `Bearer ${token}` } : {} });
    form.hidden = response.status !== 401;
    if (response.status === 401) return token ? 'The token is wrong.' : 'This listener needs the admin token.';
    if (!response.ok) throw new Error(response.statusText);
    await Promise.all([
      loadElement('script', { src: scriptAddress }),
      loadElement('link', { rel: 'stylesheet', href: stylesAddress }),
    ]);
    showDocument(await response.json(), viewer);
    return '';
  }

  async function show(token = '') {
    status.textContent = await load(token).catch(() => 'The reference could not be loaded. Reload the page to retry.');
  }

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void show(form.querySelector('input')!.value);
  });
  void show();
}
