// Aid that the general de minimis regulation may not cover (its article 1).

import type { Call } from '../model/call.rules.ts';
import { regimeOfActivity } from '../model/de-minimis.rules.ts';

export const exclusions = ['farming', 'fishing', 'export'] as const;
export type Exclusion = (typeof exclusions)[number];

/** `nace` is the class of the applicant's main activity, such as `01.13`, where it is known. */
export function possibleExclusions({ purpose, envelope }: Call, nace: string | null): Exclusion[] {
  const applies: Record<Exclusion, boolean> = {
    farming: regimeOfActivity(nace ?? '') === 'farming',
    fishing: regimeOfActivity(nace ?? '') === 'fishing',
    export: purpose === 'event_abroad' || envelope.axis === 'attractiveness',
  };
  return exclusions.filter((one) => applies[one]);
}
