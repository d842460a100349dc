import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import {
  hubCountCorrection,
  hubCountForm,
  hubStatusCorrection,
  hubStatusForm,
  reportedLabelForm,
} from './forms.page.ts';
import { showHubs } from './hubs.page.tsx';

const office = those(outreachPermissions, 'outreach.steer');

export const hubsRoutes: readonly Route[] = [
  at('GET', '/international/hubs', everybody(), showHubs, { steady: true }),
  ...form('/international/hubs/statut', office, hubStatusForm),
  ...form('/international/hubs/label-anterieur', office, reportedLabelForm),
  ...form('/international/hubs/decompte', office, hubCountForm),
  ...form('/international/hubs/statuts/:id', office, hubStatusCorrection),
  ...form('/international/hubs/decomptes/:id', office, hubCountCorrection),
];
