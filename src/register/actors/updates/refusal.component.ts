import type { Lang } from '#kit/base/i18n.ts';
import { claimWords } from './claims.messages.ts';

type FaultCode = Extract<keyof typeof claimWords, Uppercase<string>>;

/** Why the directory refuses a value that a company gave. */
export function profileFaultText(code: FaultCode, lang: Lang): string {
  return claimWords[code][lang];
}
