import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { callPermissions } from '../../core/permissions.ts';
import { type CallOverview, showCall } from './detail.page.tsx';
import { lateFilingForm } from './late-filing.page.ts';
import { downloadCall, printCall } from './print.page.tsx';

export const callsRoutes = (overview: CallOverview): readonly Route[] => [
  at('GET', '/appels/:slug', everybody(), (visit) => showCall(visit, overview), { steady: 'for a minute' }),
  at('GET', '/appels/:slug/imprimer', everybody(), printCall, { steady: true }),
  at('GET', '/appels/:slug/edition.pdf', everybody(), downloadCall),
  ...form('/appels/:slug/depot-tardif', those(callPermissions, 'call.publish'), lateFilingForm),
];
