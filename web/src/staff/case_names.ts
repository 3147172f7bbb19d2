import type { Case } from '../api/types';
import { textOf, type Texts } from '../texts/language';

/** The common case of an author's copies targets the profile, but is not about it. */
export const kindName = (t: Texts['moderation'], { copies, target }: Case) =>
  copies > 0 ? t.copies({ count: copies }) : t.kinds[target.kind];

/** Replaces the names of built-in safeguards in a list of rules. The rules of staff have readable names already. */
export const readableRules = (t: Texts['moderation'], names: string) =>
  names.replace(/\bsafeguards\.(\w+)/g, (whole, name: string) => textOf(t.safeguards, name) ?? whole);
