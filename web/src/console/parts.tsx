import type { FormEvent } from 'react';

export const words = (name: string) => name.replaceAll('_', ' ');
export const utcTime = (at: string) => at.replace('T', ' ').replace('Z', ' UTC');

export function Alert({ error }: { error: Error | null }) {
  return (
    error?.message && (
      <p className="problem-note" role="alert">
        {error.message}
      </p>
    )
  );
}

/** Makes an `onSubmit` handler that passes the fields of the form by name. */
export const withFields = (submit: (fields: Record<string, string>) => void) => (event: FormEvent<HTMLFormElement>) => {
  event.preventDefault();
  submit(Object.fromEntries(new FormData(event.currentTarget)) as Record<string, string>);
};
