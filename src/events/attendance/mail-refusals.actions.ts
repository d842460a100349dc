import { unrecordedRefusals } from '#people/public.ts';
import { storeImportedRefusals } from '#people/writes.ts';
import { subscribedAmong } from '#register/public.ts';
import { storeImportedSubscribers } from '#register/writes.ts';

/** The `mailRefusals` of an import of people. */
export const importedRefusals = {
  unrecorded: unrecordedRefusals,
  subscribed: subscribedAmong,
  store: storeImportedRefusals,
} as const;

/** Its attendees who agreed to the territory's news. */
export const importedSubscribers = { store: storeImportedSubscribers } as const;
