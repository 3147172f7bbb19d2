import type { CSSProperties } from 'react';
import { Button } from 'react-aria-components/Button';
import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';
import { ListBox, ListBoxItem } from 'react-aria-components/ListBox';
import { Popover } from 'react-aria-components/Popover';
import { Select as AriaSelect, SelectValue } from 'react-aria-components/Select';

import { Icon } from '../icons';

export interface Choice {
  id: string;
  name: string;
  /** The number of its ancestors in a tree, by which it is indented. */
  depth?: number;
}

interface SelectProps {
  label: string;
  name: string;
  choices: Choice[];
  placeholder?: string;
  defaultValue?: string;
  value?: string | null;
  onChange?: (id: string) => void;
  isRequired?: boolean;
  autoFocus?: boolean;
}

export function Select({ label, choices, onChange, ...props }: SelectProps) {
  return (
    <AriaSelect {...props} onChange={(id) => id !== null && onChange?.(`${id}`)} className="field select">
      <Label>{label}</Label>
      <Button className="button secondary">
        <SelectValue />
        <Icon name="down" />
      </Button>
      <FieldError />
      <Popover className="popover">
        <ListBox items={choices}>
          {(choice) => (
            <ListBoxItem
              className={choice.depth ? 'child' : ''}
              style={{ '--depth': choice.depth } as CSSProperties}
              textValue={choice.name}
            >
              {choice.name}
            </ListBoxItem>
          )}
        </ListBox>
      </Popover>
    </AriaSelect>
  );
}
