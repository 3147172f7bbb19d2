/** The ground that a statement of reasons names. */
import { useToolTexts } from '../texts/tool_texts';
import { Field } from '../ui/forms/form';
import { OneOf } from '../ui/next_step';

export interface Ground {
  ground: 'terms' | 'law';
  reference: string;
}
export const firstGround: Ground = { ground: 'terms', reference: '' };
export const groundInBody = ({ ground, reference }: Ground) => ({ ground, reference: reference.trim() || undefined });

export function GroundFields({ value, onChange }: { value: Ground; onChange: (next: Ground) => void }) {
  const t = useToolTexts().caseDesk;
  return (
    <>
      <OneOf
        name="ground"
        label={t.ground}
        choices={t.grounds}
        value={value.ground}
        onChange={(ground) => onChange({ ...value, ground: ground as Ground['ground'] })}
      />
      <Field
        name="reference"
        label={t.references[value.ground]}
        maxLength={200}
        isRequired={value.ground === 'law'}
        value={value.reference}
        onChange={(reference) => onChange({ ...value, reference })}
      />
    </>
  );
}
