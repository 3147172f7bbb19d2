/** The address of the page of a category or of one of its fields. Without ids, it is that of the top categories. */
export function addressOf(category?: string, field?: string): string {
  if (!category) return '/owner/categories';
  return `/owner/categories?${new URLSearchParams(field ? { category, field } : { category })}`;
}
