import type { Route } from '#kit/http/route.ts';
import { at, hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { withoutSteps } from '../project/frame.page.ts';
import { showReview } from './page.tsx';

const team = hidden(labelPermissions, 'candidature.manage');

export const reviewRoutes: readonly Route[] = [
  withoutSteps(at('GET', '/candidatures/:slug/suivi/bilan', team, showReview, { job: 'when slow' })),
];
