/** Fields for one value of the settings. Each shows the server's objection to the value at its JSON pointer. */
import { type ComponentProps, type ReactNode, useEffect, useId } from 'react';
import { useLocation } from 'react-router';

import { isWithin } from './document';
import { useProblem, useWantedPointer } from './draft';

export interface SettingProps<Value> {
  pointer: string;
  label: string;
  hint?: string;
  value: Value;
  onChange: (value: Value) => void;
}

interface FrameProps extends Pick<SettingProps<never>, 'pointer' | 'label' | 'hint'> {
  /** Shown at the other end of the label's line. */
  beside?: ReactNode;
  /** Gets the attributes that connect the control with its label, hint and problem. */
  children: (control: { id: string; 'aria-describedby': string; 'aria-invalid': boolean }) => ReactNode;
}

/** A field takes the focus once for each navigation, not again when a moved entry gets its pointer. */
let focusedVisit: string | undefined;

export function Setting({ pointer, label, hint, beside, children }: FrameProps) {
  const id = useId();
  const problem = useProblem(pointer);
  const isWanted = isWithin(useWantedPointer() ?? '', pointer);
  const visit = useLocation().key;
  useEffect(() => {
    if (!isWanted || visit === focusedVisit) return;
    // A frame later, because a navigation moves the focus to the heading and scrolls to the top.
    const frame = requestAnimationFrame(() => {
      focusedVisit = visit;
      const control = document.getElementById(id);
      control?.focus({ preventScroll: true });
      control?.scrollIntoView({ block: 'center' });
    });
    return () => cancelAnimationFrame(frame);
  }, [id, isWanted, visit]);
  return (
    <div className="field setting" data-invalid={problem && true}>
      <div className="setting-label">
        <label htmlFor={id}>{label}</label>
        {beside}
      </div>
      {children({ id, 'aria-describedby': `${id}-notes`, 'aria-invalid': !!problem })}
      <div id={`${id}-notes`}>
        {problem && <p className="setting-problem">{problem}</p>}
        {hint && <p className="setting-hint">{hint}</p>}
      </div>
    </div>
  );
}

type InputOptions = 'maxLength' | 'placeholder' | 'inputMode' | 'autoFocus' | 'required' | 'lang';

interface TextProps extends SettingProps<string>, Pick<ComponentProps<'input'>, InputOptions> {
  /** More than one makes it a field for running text. */
  rows?: number;
  beside?: ReactNode;
}

export function TextSetting({ pointer, label, hint, beside, onChange, rows = 1, ...input }: TextProps) {
  const report = (event: { target: { value: string } }) => onChange(event.target.value);
  return (
    <Setting pointer={pointer} label={label} hint={hint} beside={beside}>
      {(control) =>
        rows > 1 ? (
          <textarea {...control} {...input} rows={rows} onChange={report} />
        ) : (
          <input {...control} {...input} autoComplete="off" onChange={report} />
        )
      }
    </Setting>
  );
}

interface ChoiceProps<Id> extends SettingProps<Id> {
  choices: { id: Id; name: string }[];
}

/** A native select: it has hundreds of countries or time zones, which phones show best in their own way. */
export function ChoiceSetting<Id extends string>({ value, onChange, choices, ...frame }: ChoiceProps<Id>) {
  return (
    <Setting {...frame}>
      {(control) => (
        <select {...control} value={value} onChange={(event) => onChange(event.target.value as Id)}>
          {choices.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      )}
    </Setting>
  );
}
