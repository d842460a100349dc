import { tidyValue } from './text.ts';

/** Yes or no as people and programs write them, in French or English. Null for anything else, a blank included. */
export function parseBoolean(text: string): boolean | null {
  const word = tidyValue(text);
  if (/^(?:true|vrai|yes|oui|checked|coch[ée]e?|[✓✔☑✅]\ufe0f?|[tvyo]|1(?:[.,]0)?)$/i.test(word)) return true;
  return /^(?:false|faux|no|non|unchecked|☐|[fn]|0(?:[.,]0)?)$/i.test(word) ? false : null;
}
