/** The operator's console. The part of the address after `#` names its page. */
import '../styles/tokens.css';
import '../styles/base.css';
import './console.css';

import { QueryClientProvider } from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';
import { createRoot } from 'react-dom/client';

import { Button } from '../ui/button';
import { queryClient, TokenNeeded, useAdmin } from './admin';
import { Cluster } from './cluster';
import { DisputeList, DisputePage } from './disputes';
import { Entity } from './entity';
import { Alert, withFields } from './parts';
import { Sandbox } from './sandbox';

const tabs = { cluster: 'Cluster', disputes: 'Disputes', sandbox: 'Sandbox' };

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

function Console() {
  // Only word characters pass, because the parts go into the paths of requests.
  const [page = 'cluster', id, version] = useSyncExternalStore(watchAddress, () => location.hash).match(/\w+/g) ?? [];
  const access = useAdmin('/healthz');

  function content() {
    if (access.isPending) return null;
    if (access.error instanceof TokenNeeded) return <TokenForm error={access.error} />;
    if (page === 'entities' && id) return <Entity key={id} id={id} asOf={Number(version ?? 0)} />;
    if (page === 'disputes') return id ? <DisputePage key={id} id={id} /> : <DisputeList />;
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
        </nav>
        <form role="search" onSubmit={withFields(({ entity = '' }) => (location.hash = `entities/${entity.trim()}`))}>
          <input name="entity" aria-label="Id of an entity" placeholder="Id of an order, listing, user…" required />
          <Button type="submit">Inspect</Button>
        </form>
      </header>
      <main>{content()}</main>
    </>
  );
}

createRoot(document.getElementById('root')!).render(
  <QueryClientProvider client={queryClient}>
    <Console />
  </QueryClientProvider>,
);
