import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { downloadActes, showActes } from './actes.page.tsx';
import { showComingCalendar, showSittingsFeed } from './calendar.page.ts';
import {
  showActAkn,
  showActOcd,
  showActPopolo,
  showDeliberationsJson,
  showExportsIndex,
  showRehearsalScdl,
  showScdl,
  showSittingAkn,
  showSittingOcd,
  showSittingPopolo,
  showSittingVotes,
} from './files.page.ts';

const queued = createQueue();
const steady = { steady: true } as const;
const act = (suffix: string) => `/conseil/deliberations/:file{[a-z0-9-]+\\.${suffix}}`;
const transmit = those(deliberationPermissions, 'deliberation.transmit');
const sitting = (suffix: string) => `/conseil/seances/:file{[a-z0-9-]+\\.${suffix}}`;

export const exportRoutes: readonly Route[] = [
  at('GET', '/conseil/seances.ics', everybody(), showComingCalendar),
  at('GET', '/conseil/seances.atom', everybody(), showSittingsFeed),
  at('GET', '/conseil/deliberations.csv', everybody(), queued(showScdl), steady),
  at('GET', '/conseil/deliberations-repetition.csv', everybody(), queued(showRehearsalScdl), steady),
  at('GET', '/conseil/deliberations.json', everybody(), queued(showDeliberationsJson), steady),
  at('GET', '/conseil/formats.json', everybody(), queued(showExportsIndex), steady),
  at('GET', act('popolo\\.json'), everybody(), showActPopolo, steady),
  at('GET', act('ocd\\.json'), everybody(), showActOcd, steady),
  at('GET', act('akn\\.xml'), everybody(), showActAkn, steady),
  at('GET', act('actes\\.xml'), transmit, downloadActes),
  at('GET', '/conseil/deliberations/:slug/actes', transmit, showActes),
  at('GET', sitting('popolo\\.json'), everybody(), showSittingPopolo, steady),
  at('GET', sitting('ocd\\.json'), everybody(), showSittingOcd, steady),
  at('GET', sitting('akn\\.xml'), everybody(), showSittingAkn, steady),
  at('GET', sitting('votes\\.json'), everybody(), showSittingVotes, steady),
];
