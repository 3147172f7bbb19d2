/** Forms that send their fields to the API and show its refusals at the field that they concern. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { FieldError } from 'react-aria-components/FieldError';
import { Form as AriaForm } from 'react-aria-components/Form';
import { Input } from 'react-aria-components/Input';
import { Label } from 'react-aria-components/Label';
import { Text } from 'react-aria-components/Text';
import { TextArea } from 'react-aria-components/TextArea';
import { TextField, type TextFieldProps } from 'react-aria-components/TextField';

import { type FieldProblem, isWeakPassword, Problem } from '../../api/client';
import { currentLanguage, type Texts, useTexts } from '../../texts/language';
import { Button } from '../button';
import { ProblemNote } from '../problem';

/** Our own words for the field or the kind of problem. The API's English details serve for the others. */
function fieldText(t: Texts, field: string, problem: FieldProblem): string {
  if (isWeakPassword(problem)) return t.problems.weak_password;
  const { code, detail } = problem;
  const own = t.fieldProblems as Record<string, string>;
  if (own[field]) return own[field];
  if (currentLanguage() === 'en' && detail) return detail[0]!.toUpperCase() + detail.slice(1);
  return own[code] ?? t.fieldProblems.validation_failed;
}

/** The problems by field: "/price/amount" belongs to the field "price", "/fields/size" to "fields/size". */
function problemsByField(t: Texts, errors: FieldProblem[]): Record<string, string> {
  return Object.fromEntries(
    errors.map((one) => {
      const field = one.pointer.match(/^\/((?:fields\/)?[^/]*)/)?.[1] ?? '';
      return [field, fieldText(t, field, one)];
    }),
  );
}

interface FormProps {
  submit: string;
  /** The page has something more important to do than to send this form. */
  isSecondary?: boolean;
  /** Gets the fields by name. What it throws is shown in the form. */
  onSubmit: (values: Record<string, string>) => Promise<unknown>;
  /** Empties the form after it was sent. */
  resets?: boolean;
  /** Further buttons beside the one that submits. */
  actions?: ReactNode;
  label?: string;
  children: ReactNode;
}

export function Form({ submit, isSecondary, onSubmit, resets, actions, label, children }: FormProps) {
  const t = useTexts();
  const form = useRef<HTMLFormElement>(null);
  const [error, setError] = useState<Error | null>(null);
  const [isPending, setPending] = useState(false);
  const errors = error instanceof Problem ? error.errors : [];
  // React Aria marks corrected fields as invalid again whenever it gets a new object.
  const fieldProblems = useMemo(() => problemsByField(t, errors), [t, error]);

  useEffect(() => {
    if (error) form.current?.querySelector<HTMLElement>('[data-invalid] :is(input, textarea, button)')?.focus();
  }, [error]);

  async function send(event: React.FormEvent<HTMLFormElement>) {
    event.preventDefault();
    if (isPending) return;
    const { submitter } = event.nativeEvent as SubmitEvent;
    const values = Object.fromEntries(new FormData(event.currentTarget, submitter)) as Record<string, string>;
    setPending(true);
    setError(null);
    try {
      await onSubmit(values);
      if (resets) form.current?.reset();
    } catch (why) {
      setError(why as Error);
    } finally {
      setPending(false);
    }
  }
  return (
    <AriaForm ref={form} className="form" aria-label={label} onSubmit={send} validationErrors={fieldProblems}>
      {children}
      {error && errors.length === 0 && <ProblemNote error={error} />}
      <div className="buttons">
        <Button kind={isSecondary ? 'secondary' : 'primary'} type="submit" isPending={isPending}>
          {submit}
        </Button>
        {actions}
      </div>
    </AriaForm>
  );
}

interface FieldProps extends TextFieldProps {
  label: string;
  hint?: string;
  /** More than one makes it a field for running text. */
  rows?: number;
  placeholder?: string;
}

/**
 * React Aria checks a field again on `change`, which the browser sends when the focus leaves. An error would then
 * vanish between the press and the release of a button, and move the button away from the pointer.
 */
export function recheckWhileTyping({ currentTarget: input }: React.FormEvent<HTMLElement>) {
  if (input.getAttribute('aria-invalid') === 'true') input.dispatchEvent(new Event('change'));
}

export function Field({ label, hint, rows = 1, placeholder, ...props }: FieldProps) {
  return (
    <TextField {...props} className="field" onInput={recheckWhileTyping}>
      <Label>{label}</Label>
      {rows > 1 ? <TextArea rows={rows} placeholder={placeholder} /> : <Input placeholder={placeholder} />}
      {hint && <Text slot="description">{hint}</Text>}
      <FieldError />
    </TextField>
  );
}
