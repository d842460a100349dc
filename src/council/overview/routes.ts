import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { councilPermissions } from '../core/permissions.ts';
import { showAssembly } from './assembly.page.tsx';
import { type MayOpenSubject, redirectDeliberation, showDeliberation } from './deliberation.page.tsx';
import { showDeliberations } from './deliberations.page.tsx';
import { showRules } from './profile.page.tsx';
import { showSitting } from './sitting.page.tsx';
import { postRehearsal, showSittings } from './sittings.page.tsx';

const steady = { steady: true } as const;
/** Pages on which clocks run. */
const live = { steady: 'for a moment' } as const;

export const overviewRoutes = (mayOpenSubject: MayOpenSubject): readonly Route[] => [
  at('GET', '/conseil/regles', everybody(), showRules),
  at('GET', '/conseil', everybody(), showAssembly, steady),
  at('GET', '/conseil/deliberations', everybody(), showDeliberations, steady),
  at('GET', '/conseil/deliberations/:slug', everybody(), showDeliberation(mayOpenSubject), steady),
  at('GET', '/sujets/council/deliberation/:id', everybody(), redirectDeliberation, steady),
  at('GET', '/conseil/seances', everybody(), showSittings),
  at('POST', '/conseil/seances', those(councilPermissions, 'rehearsal.start'), postRehearsal),
  at('GET', '/conseil/seances/:slug', everybody(), showSitting, live),
];
