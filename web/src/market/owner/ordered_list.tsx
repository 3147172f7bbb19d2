import { type ReactNode, useRef, useState } from 'react';

import { useOwnerTexts } from '../../texts/owner_texts';
import { Button } from '../../ui/button';
import { OwnerIcon } from './icons';

interface ListProps<Item> {
  items: Item[];
  onChange: (items: Item[]) => void;
  /** For the item's heading and the names of its buttons. */
  nameOf: (item: Item, index: number) => string;
  canRemove?: (item: Item) => boolean;
  /** Shows each item in one row with its buttons, without a heading. */
  isCompact?: boolean;
  children: (item: Item, index: number) => ReactNode;
}

/** A list whose items can be moved and removed. The caller appends new ones. */
export function OrderedList<Item>({ items, onChange, nameOf, canRemove, isCompact, children }: ListProps<Item>) {
  const t = useOwnerTexts().owner.fields;
  const list = useRef<HTMLOListElement>(null);
  // Items have no ids, but the focus and the state of their fields must move with them.
  const [known, setKnown] = useState({ keys: [] as number[], unused: 0 });
  const keys = items.map((_, index) => known.keys[index] ?? known.unused + index);

  function rearrange(rearranged: <Entry>(entries: Entry[]) => Entry[]) {
    setKnown({ keys: rearranged(keys), unused: known.unused + items.length });
    onChange(rearranged(items));
  }
  function move(from: number, to: number) {
    if (to in items) rearrange((entries) => entries.with(from, entries[to]!).with(to, entries[from]!));
  }
  function remove(index: number) {
    list.current?.focus({ preventScroll: true });
    rearrange((entries) => entries.toSpliced(index, 1));
  }

  return (
    <ol ref={list} tabIndex={-1} className={`ordered-list ${isCompact ? 'compact' : ''}`}>
      {items.map((item, index) => {
        const name = nameOf(item, index);
        const moveButton = (icon: 'up' | 'down', label: string, to: number) => (
          // A disabled button would lose the focus when the item reaches an end.
          <Button kind="round" aria-label={label} aria-disabled={!(to in items)} onPress={() => move(index, to)}>
            <OwnerIcon name={icon} />
          </Button>
        );
        return (
          <li key={keys[index]}>
            {!isCompact && <strong className="item-name">{name}</strong>}
            <div className="item-fields" role="group" aria-label={name}>
              {children(item, index)}
            </div>
            <div className="item-buttons">
              {moveButton('up', t.moveUp({ name }), index - 1)}
              {moveButton('down', t.moveDown({ name }), index + 1)}
              {canRemove?.(item) !== false && (
                <Button kind="round" aria-label={t.remove({ name })} onPress={() => remove(index)}>
                  <OwnerIcon name="remove" />
                </Button>
              )}
            </div>
          </li>
        );
      })}
    </ol>
  );
}
