import { useMutation } from '@tanstack/react-query';

import { holdPage } from '../api/prompts';

/** An action of a button: `run` starts it, `isPending` lasts until it ends, `error` is why it was refused. */
export function useAction<Input = void, Output = unknown>(action: (input: Input) => Promise<Output>) {
  const { mutate, isPending, error, variables, reset } = useMutation({
    mutationFn: async (input: Input) => {
      const release = holdPage();
      try {
        return await action(input);
      } finally {
        release();
      }
    },
    networkMode: 'always',
  });
  return { run: mutate, isPending, error, input: variables, reset };
}
