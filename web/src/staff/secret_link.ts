import { useLocation, useParams } from 'react-router-dom';

/** The parameters of a request for the page's entity, with the secret that the link of an e-mail has after `#`. */
export function useSecretLink() {
  const { id = '' } = useParams();
  return { path: { id }, query: { secret: useLocation().hash.slice(1) } };
}
