// What an organisation's card lacks before it is put forward.

import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import type { Layer } from '#register/actors/core/vocabulary.rules.ts';
import { websiteStanding } from '#register/actors/core/website.rules.ts';

/** In one form. */
export const completedMax = 25;

export interface Presentation {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly french: string | null;
  readonly english: string | null;
  /** The French text changed after the English one was written. */
  readonly isOutdated: boolean;
  readonly website: string | null;
  readonly layer: Layer | null;
  readonly hasLogo: boolean;
  readonly addressCount: number;
}

export type PresentationGap =
  'logo' | 'french' | 'english' | 'outdatedEnglish' | 'website' | 'uncheckedWebsite' | 'address';

export function presentationGaps(one: Presentation): PresentationGap[] {
  const gaps: PresentationGap[] = [];
  if (!one.hasLogo) gaps.push('logo');
  if (one.french === null) gaps.push('french');
  if (one.english === null || one.english === one.french) gaps.push('english');
  else if (one.isOutdated) gaps.push('outdatedEnglish');
  if (one.website === null) gaps.push('website');
  else if (websiteStanding(one.website) === 'unchecked') gaps.push('uncheckedWebsite');
  if (one.addressCount === 0) gaps.push('address');
  return gaps;
}

/** The address to try in place of one that starts with http. */
export function secureWebsite({ website }: Presentation): string | null {
  return website && /^http:\/\//i.test(website) ? `https${website.slice('http'.length)}` : null;
}

/** The form for these organisations, which then returns to `back`. */
export function completionAddress(slugs: readonly string[], back: string): string {
  return `${completionPath}?${new URLSearchParams({ entreprises: slugs.slice(0, completedMax).join(' '), retour: back })}`;
}
