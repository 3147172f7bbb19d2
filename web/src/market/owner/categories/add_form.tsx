import { type ReactNode, useState } from 'react';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { Button } from '../../../ui/button';
import { Icon } from '../../../ui/icons';
import { TextSetting } from '../fields';

interface AddProps {
  label: string;
  hint?: string;
  placeholder?: string;
  /** More than one makes room for a list. */
  rows?: number;
  onAdd: (text: string) => void;
  /** Further fields, before the button. */
  children?: ReactNode;
}

/** Asks for the name of an entry before the entry exists, because its id is made from the name and never changes. */
export function AddForm({ onAdd, children, ...field }: AddProps) {
  const t = useOwnerTexts().editors;
  const [text, setText] = useState('');
  function submit(event: React.FormEvent) {
    event.preventDefault();
    if (text.trim()) onAdd(text.trim());
    setText('');
  }
  return (
    <form className={`add-form ${field.rows ? 'list' : ''}`} aria-label={field.label} onSubmit={submit}>
      <TextSetting {...field} pointer="/new" required value={text} onChange={setText} />
      {children}
      <Button type="submit">
        <Icon name="plus" />
        {t.add}
      </Button>
    </form>
  );
}
