/** Written by bin/prepare-places.mjs. A build replaces this module, and reads its own copy of the file. */
export const placesFile: URL = new URL('../../../.cache/places.jsonl', import.meta.url);
