/** The filter with which a person searches near a town instead of their own position. */
import './browse_place.css';

import { useState } from 'react';

import { placesQuery } from '../api/places';
import { queryClient } from '../api/queries';
import type { Place } from '../api/types';
import { useTexts } from '../texts/language';
import { useAction } from '../ui/action';
import { PlaceField, placeName, useHasPlaces } from '../ui/forms/place_field';
import { ProblemNote } from '../ui/problem';
import type { AddressChanges } from './browse_address';
import { nearOf, withoutNear } from './filters';
import { useTypedText } from './typed_text';

interface PlaceFilterProps {
  /** The name of the chosen place. */
  value: string;
  onChange: (changes: AddressChanges) => void;
}

/** Shows nothing in a market without places. Enter takes the best suggestion. */
export default function PlaceFilter({ value, onChange }: PlaceFilterProps) {
  const t = useTexts();
  const [typed, setTyped] = useTypedText(value);
  const [isUnknown, setUnknown] = useState(false);
  const takeBest = useAction(async () => {
    const [best] = await queryClient.fetchQuery(placesQuery(typed.trim()));
    if (best) choose(best);
    else setUnknown(true);
  });
  if (!useHasPlaces()) return null;

  function choose(place: Place) {
    setTyped(placeName(place));
    onChange({ near: nearOf(place.coordinates), place: placeName(place), sort: 'distance' });
  }
  function type(text: string) {
    setTyped(text);
    setUnknown(false);
    if (!text && value) onChange(withoutNear);
  }
  /** With a marked suggestion, Enter chooses that one. */
  function onKeyDown({ key, target }: React.KeyboardEvent) {
    const isTyping = target instanceof HTMLInputElement && !target.hasAttribute('aria-activedescendant');
    if (key === 'Enter' && isTyping && typed.trim() && typed !== value) takeBest.run();
  }
  return (
    <div className="place-filter" onKeyDownCapture={onKeyDown}>
      <PlaceField value={typed} onType={type} onChoose={choose} />
      <ProblemNote error={takeBest.error}>{isUnknown ? t.place.unknown : undefined}</ProblemNote>
    </div>
  );
}
