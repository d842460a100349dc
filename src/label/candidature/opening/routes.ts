import type { Route } from '#kit/http/route.ts';
import { at, signedIn, those } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { postOpening, showOpening } from './new.page.tsx';
import { postSummary, showSummary } from './summary.page.tsx';

const candidatureOpen = those(labelPermissions, 'candidature.open');

export const openingRoutes: readonly Route[] = [
  at('GET', '/candidatures/nouvelle', candidatureOpen, showOpening),
  at('POST', '/candidatures/nouvelle', candidatureOpen, postOpening),
  at('GET', '/candidatures/:slug/synthese', signedIn(), showSummary),
  at('POST', '/candidatures/:slug/synthese', signedIn(), postSummary),
];
