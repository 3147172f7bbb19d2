const files = import.meta.glob<string>('../drawings/**/*.svg', { eager: true, query: '?url', import: 'default' });
const drawings = new Map(Object.entries(files).map(([path, url]) => [path.replace(/^.*\/|\.svg$/g, ''), url]));

/**
 * Returns the address of the drawing for a category: its own, else one with the same last word (`clothing.shoes` for
 * an owner's `women.shoes`), else that of its parent.
 */
export function drawingOf(category: string): string | undefined {
  const words = category.split('.');
  const last = words.pop();
  const name = drawings.has(category) ? category : [...drawings.keys()].find((one) => one.endsWith(`.${last}`));
  if (name) return drawings.get(name);
  return drawingOf(words.join('.') || 'other');
}
