import { type ComponentType, lazy } from 'react';

import { addTextFiles } from '../texts/language';

/** Like React's `lazy`, for a part of the first page that needs further texts. */
export const lazyPart = <Props extends object>(load: () => Promise<{ default: ComponentType<Props> }>) =>
  lazy(async () => (await Promise.all([load(), addTextFiles('further')]))[0]);
