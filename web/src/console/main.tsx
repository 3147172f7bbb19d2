/** The operator's console. The part of the address after `#` names its page. */
import '../styles/tokens.css';
import '../styles/base.css';
import './console.css';

import { QueryClientProvider } from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';
import { createRoot } from 'react-dom/client';

import { useAction } from '../ui/action';
import { Button } from '../ui/button';
import { call, queryClient, TokenNeeded, useAdmin } from './admin';
import { Cluster } from './cluster';
import { Entity } from './entity';
import { Alert, withFields } from './parts';
import { Sandbox } from './sandbox';

const tabs = { cluster: 'Cluster', sandbox: 'Sandbox' };

function watchAddress(listener: () => void) {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

function TokenForm({ error }: { error: Error }) {
  const submit = withFields(({ token = '' }) => {
    sessionStorage.setItem('admin_token', token);
    void queryClient.resetQueries();
  });
  return (
    <form className="fields" onSubmit={submit}>
      <h1>Sign in</h1>
      <Alert error={error} />
      <label>
        Admin token <input name="token" type="password" pattern="[ -~]+" required autoFocus />
      </label>
      <Button kind="primary" type="submit">
        Continue
      </Button>
    </form>
  );
}

async function inspect(typed: string) {
  let id = typed;
  if (typed.includes('@')) {
    const [account] = (await call<{ data: { id: string }[] }>(`/admin/users?email=${encodeURIComponent(typed)}`)).data;
    if (!account) throw new Error('No account has this email address.');
    id = account.id;
  }
  location.hash = `entities/${id}`;
}

function Console() {
  // Only word characters pass, because the parts go into the paths of requests.
  const [page = 'cluster', id, version] = useSyncExternalStore(watchAddress, () => location.hash).match(/\w+/g) ?? [];
  const access = useAdmin('/healthz');
  const search = useAction(inspect);

  function content() {
    if (access.isPending) return null;
    if (access.error instanceof TokenNeeded) return <TokenForm error={access.error} />;
    if (page === 'entities' && id) return <Entity key={id} id={id} asOf={Number(version ?? 0)} />;
    return page === 'sandbox' ? <Sandbox /> : <Cluster />;
  }

  return (
    <>
      <header>
        <strong>Resale Hub console</strong>
        <nav className="tabs">
          {Object.entries(tabs).map(([name, title]) => (
            <a key={name} href={`#${name}`} aria-current={name === page ? 'page' : undefined}>
              {title}
            </a>
          ))}
          <a href="/manual/operate/console.html" target="_blank">
            Guide
          </a>
        </nav>
        <form role="search" onSubmit={withFields(({ entity = '' }) => search.run(entity.trim()))}>
          <input name="entity" aria-label="Id of an entity" placeholder="Any id, or an email address" required />
          <Button type="submit">Inspect</Button>
        </form>
      </header>
      <main>
        <Alert error={search.error} />
        {content()}
      </main>
    </>
  );
}

createRoot(document.getElementById('root')!).render(
  <QueryClientProvider client={queryClient}>
    <Console />
  </QueryClientProvider>,
);
