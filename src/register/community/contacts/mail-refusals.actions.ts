import { unrecordedRefusals } from '#people/public.ts';
import { storeImportedRefusals } from '#people/writes.ts';
import { subscribedAmong } from './subscribed.queries.ts';

/** The `mailRefusals` of an import of people. */
export const importedRefusals = {
  unrecorded: unrecordedRefusals,
  subscribed: subscribedAmong,
  store: storeImportedRefusals,
} as const;
