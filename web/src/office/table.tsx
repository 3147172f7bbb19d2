/** The table of the staff's pages. On a phone, each row becomes a card. */
import './table.css';

import type { Key, ReactNode } from 'react';

export interface Column<Item> {
  name: string;
  cell: (item: Item) => ReactNode;
  /**
   * `main` takes the free width and heads a card; `number` is aligned at the end; `side` is the one number or status
   * beside the head of a card. The other cells of a card follow in one line.
   */
  kind?: 'main' | 'number' | 'side';
}

interface TableProps<Item> {
  label: string;
  columns: Column<Item>[];
  items: Item[];
  keyOf: (item: Item) => Key;
}

export function Table<Item>({ label, columns, items, keyOf }: TableProps<Item>) {
  return (
    <table className="office-table" aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ name, kind }) => (
            <th key={name} scope="col" data-kind={kind}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {items.map((item) => (
          <tr key={keyOf(item)}>
            {columns.map(({ name, kind, cell }) => (
              <td key={name} data-kind={kind}>
                {cell(item)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export type Tone = 'good' | 'bad' | 'waiting' | 'ended';

export function Status({ tone = 'ended', children }: { tone?: Tone; children: ReactNode }) {
  return (
    <span className="office-status" data-tone={tone}>
      {children}
    </span>
  );
}
