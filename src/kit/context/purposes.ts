// Why personal data is kept. A feature names its purpose in its `data.ts`; the texts are in `site/legal/purposes.messages.ts`.

import { type Area, type AreaState, hasArea } from './areas.ts';

export const purposes = [
  'accounts',
  'mail',
  'journal',
  'publishing',
  'contacts',
  'introductions',
  'alerts',
  'members',
  'surveys',
  'events',
  'calls',
  'jury',
  'labels',
  'funding',
  'council',
  'community',
] as const;
export type Purpose = (typeof purposes)[number];

const callAreas: readonly Area[] = ['labels', 'funding', 'international', 'places'];

/** A purpose is pursued while one of its areas is on. The others always are. */
const purposeAreas: Readonly<Partial<Record<Purpose, readonly Area[]>>> = {
  members: ['members'],
  surveys: ['surveys'],
  events: ['events'],
  calls: callAreas,
  jury: callAreas,
  labels: ['labels', 'applying'],
  funding: ['funding'],
  council: ['council'],
};

export function isPursued(state: AreaState, purpose: Purpose): boolean {
  return purposeAreas[purpose]?.some((area) => hasArea(state, area)) ?? true;
}
