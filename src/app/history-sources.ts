import { championHistory } from '#champions/showcase/history.component.ts';
import { eventHistory } from '#events/registrations/history.component.ts';
import { fundingHistory } from '#funding/overview/history.component.ts';
import { nationalAwardHistory } from '#network/from-office/company.component.ts';
import { missionHistory } from '#outreach/missions/history.component.ts';
import { placeHistory } from '#outreach/review/history.component.ts';
import type { HistorySource } from '#register/parts.tsx';

/** What the modules above the register add to an organisation's history. */
export const historySources: readonly HistorySource[] = [
  eventHistory,
  fundingHistory,
  nationalAwardHistory,
  championHistory,
  missionHistory,
  placeHistory,
];
