/** Icons that only the owner's pages show. Those of `ui/icon_paths.ts` are part of every visitor's first page. */
const paths = {
  frontPage: 'M4 4.5h16v6H4zM4 14h6.5v5.5H4zM13.5 14H20v5.5h-6.5z',
  pages: 'M6 3.5h8l4 4v13H6zM9.5 12h5M9.5 16h5',
  categories: 'M4 4h7.5l8.5 8.5-7.5 7.5L4 11.5zM8.5 8.5v.1',
  up: 'M12 19V5M6 11l6-6 6 6',
  down: 'M12 5v14M6 13l6 6 6-6',
  remove: 'M4.5 7h15M9.5 7V4.5h5V7M6.5 7l1 13h9l1-13',
  download: 'M12 4v11M7.5 10.5L12 15l4.5-4.5M5 19.5h14',
};
export type OwnerIconName = keyof typeof paths;

export function OwnerIcon({ name }: { name: OwnerIconName }) {
  return (
    <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
