import { useOwnerTexts } from '../../texts/owner_texts';
import { Setting } from './fields';

const swatches = {
  green: '#0a6b45',
  teal: '#0b7285',
  blue: '#1d4ed8',
  violet: '#6d28d9',
  pink: '#be185d',
  orange: '#c2410c',
  black: '#1f2937',
};

export const isColour = (text: string) => /^#[0-9a-f]{6}$/.test(text);

/** Accepts a colour as design programs copy it: in capitals, or without the "#". */
function normalised(typed: string): string {
  const text = typed.trim().toLowerCase();
  return isColour(`#${text}`) ? `#${text}` : text;
}

/** The main colour, from the system's picker, as a code, or from a few proposals. */
export function ColourField({ value, onChange }: { value: string; onChange: (colour: string) => void }) {
  const t = useOwnerTexts().owner;
  return (
    <Setting pointer="/colour" label={t.parts.colour} hint={t.look.colourHint}>
      {(control) => (
        <div className="colour-field">
          <div className="colour-inputs">
            <input
              type="color"
              aria-label={t.look.pickColour}
              value={isColour(value) ? value : '#808080'}
              onChange={({ target }) => onChange(target.value)}
            />
            <input
              {...control}
              type="text"
              required
              pattern="#[0-9a-f]{6}"
              title={t.problems.colour}
              autoComplete="off"
              spellCheck={false}
              value={value}
              onChange={({ target }) => onChange(normalised(target.value))}
            />
          </div>
          <div className="swatches">
            {Object.entries(swatches).map(([name, colour]) => (
              <button
                key={name}
                type="button"
                style={{ background: colour }}
                aria-label={t.look.colours[name as keyof typeof swatches]}
                aria-pressed={colour === value}
                onClick={() => onChange(colour)}
              />
            ))}
          </div>
        </div>
      )}
    </Setting>
  );
}
