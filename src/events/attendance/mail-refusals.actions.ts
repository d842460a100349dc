import { unrecordedRefusals } from '#people/public.ts';
import { storeImportedRefusals } from '#people/writes.ts';

/** The `mailRefusals` of an import of people. */
export const importedRefusals = { unrecorded: unrecordedRefusals, store: storeImportedRefusals } as const;
