import type { ReactNode } from 'react';
import { Checkbox } from 'react-aria-components/Checkbox';
import { CheckboxGroup, type CheckboxGroupProps } from 'react-aria-components/CheckboxGroup';
import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';

interface ChipChoicesProps extends CheckboxGroupProps {
  label: string;
  choices: { id: string; name: ReactNode }[];
}

/** Choices of which a person can take several. */
export function ChipChoices({ label, choices, ...props }: ChipChoicesProps) {
  return (
    <CheckboxGroup {...props} className="choices field">
      <Label>{label}</Label>
      <div>
        {choices.map(({ id, name }) => (
          <Checkbox key={id} value={id} className="react-aria-Checkbox chip">
            {name}
          </Checkbox>
        ))}
      </div>
      <FieldError />
    </CheckboxGroup>
  );
}
