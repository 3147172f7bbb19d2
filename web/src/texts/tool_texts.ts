/** The texts of the sellers' tools and the staff's desks. Few people need them, so the first page leaves them out. */
import type { ToolTexts } from './keys';
import { useTexts } from './language';

/** The route of the page has to be a `toolPage`. */
export const useToolTexts = () => useTexts() as ToolTexts;
