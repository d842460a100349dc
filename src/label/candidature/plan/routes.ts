import type { Route } from '#kit/http/route.ts';
import { at, those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import { postPlan, showPlan } from './page.tsx';
import { planPath } from './paths.rules.ts';
import { postPlanRecord, showPlanRecord } from './record.page.tsx';

const team = those(supportPermissions, 'commitment.manage');

export const planRoutes: readonly Route[] = [
  at('GET', planPath(':slug'), team, showPlan),
  at('POST', planPath(':slug'), team, postPlan),
  at('GET', planPath(':slug', ':id'), team, showPlanRecord),
  at('POST', planPath(':slug', ':id'), team, postPlanRecord),
];
