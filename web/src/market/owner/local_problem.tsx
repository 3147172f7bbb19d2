import { type ReactNode, useContext } from 'react';

import { Problems } from './draft';

interface LocalProblemProps {
  pointer: string;
  text: string | undefined;
  children: ReactNode;
}

/** Makes the fields in it show a mistake that the page finds itself, before the draft is saved. */
export function LocalProblem({ pointer, text, children }: LocalProblemProps) {
  const others = useContext(Problems);
  return <Problems value={text ? [{ pointer, text }, ...others] : others}>{children}</Problems>;
}
