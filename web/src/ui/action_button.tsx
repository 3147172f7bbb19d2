import type { ComponentProps } from 'react';

import { useAction } from './action';
import { Button } from './button';
import { ProblemNote } from './problem';

/** A button that runs an action and shows its refusal. */
export function ActionButton({ action, ...props }: ComponentProps<typeof Button> & { action: () => Promise<unknown> }) {
  const { run, isPending, error } = useAction(action);
  return (
    <>
      <Button {...props} onPress={() => run()} isPending={isPending} />
      <ProblemNote error={error} />
    </>
  );
}
