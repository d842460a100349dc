import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions, ownMissionsPath, pressPath } from '../core/access.rules.ts';
import { pressSettingsForm } from '../press/form.page.ts';
import { missionWithdrawal, resultCorrection } from './corrections.page.ts';
import { cohortForm, joinForm, leaveForm, missionForm, showMission } from './mission.page.tsx';
import { showPressKit, showPressKitPdf } from './press-kit.page.tsx';
import { resultsForm } from './results.page.tsx';
import { showOwnMissions } from './territory.page.tsx';

const steady = { steady: true } as const;
const writers = those(outreachPermissions, 'mission.write');

export const missionsRoutes: readonly Route[] = [
  ...form('/international/nouvelle-mission', writers, missionForm),
  at('GET', ownMissionsPath, everybody(), showOwnMissions, steady),
  at('GET', '/international/missions/:slug', everybody(), showMission, steady),
  ...form('/international/missions/:slug/modification', writers, missionForm),
  ...form('/international/missions/:slug/ajout', writers, joinForm),
  ...form('/international/missions/:slug/cohortes/:cohort', writers, cohortForm),
  ...form('/international/missions/:slug/retrait', writers, leaveForm),
  ...form('/international/missions/:slug/resultats', writers, resultsForm),
  ...form('/international/missions/:slug/resultats/:id', writers, resultCorrection),
  ...form('/international/missions/:slug/annulation', writers, missionWithdrawal),
  at('GET', '/international/missions/:slug/presse', everybody(), showPressKit, steady),
  at('GET', '/international/missions/:slug/presse.pdf', everybody(), showPressKitPdf, steady),
  at('GET', '/international/presse', everybody(), showPressKit, steady),
  at('GET', '/international/presse.pdf', everybody(), showPressKitPdf, steady),
  at('GET', pressPath, everybody(), showPressKit, steady),
  at('GET', `${pressPath}.pdf`, everybody(), showPressKitPdf, steady),
  ...form(`${pressPath}/modifier`, those(outreachPermissions, 'press.edit'), pressSettingsForm),
];
