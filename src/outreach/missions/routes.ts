import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { outreachPermissions, ownMissionsPath } from '../core/access.rules.ts';
import { byParameter } from '../core/forms.page.ts';
import { downloadMissionBooklet } from './booklet.page.ts';
import { resultCorrection } from './corrections.page.ts';
import { cohortForm, joinForm, leaveForm } from './forms.page.tsx';
import { showMission, showMissionFrame, showMissionPicture, type TeamNotice } from './mission.page.tsx';
import { missionForm } from './plan.page.tsx';
import { presentationForm } from './presentation.page.ts';
import { showOwnMissions } from './territory.page.tsx';
import { mergeForm, missionWithdrawal } from './withdrawal.page.tsx';
import { orWithdrawn } from './withdrawn.page.tsx';

const steady = { steady: true } as const;
const writers = those(outreachPermissions, 'mission.write');

export const missionsRoutes = (teamNotice: TeamNotice): readonly Route[] => [
  ...form('/international/nouvelle-mission', writers, missionForm),
  at('GET', ownMissionsPath, everybody(), showOwnMissions, steady),
  at(
    'GET',
    '/international/missions/:slug',
    everybody(),
    orWithdrawn((visit) => showMission(visit, teamNotice)),
    steady,
  ),
  at(
    'GET',
    '/international/missions/:slug/modification',
    writers,
    byParameter('saisie', { page: presentationForm }, missionForm).show,
  ),
  at('POST', '/international/missions/:slug/modification', writers, missionForm.post),
  at('POST', '/international/missions/:slug/presentation', writers, presentationForm.post, { upload: true }),
  ...form('/international/missions/:slug/ajout', writers, joinForm),
  ...form('/international/missions/:slug/cohortes/:cohort', writers, cohortForm),
  ...form('/international/missions/:slug/retrait', writers, leaveForm),
  ...form('/international/missions/:slug/resultats/:id', writers, resultCorrection),
  ...form('/international/missions/:slug/annulation', writers, missionWithdrawal),
  ...form('/international/missions/:slug/fusion', writers, mergeForm),
  at(
    'GET',
    '/international/missions/:slug/livret.pdf',
    everybody(),
    orWithdrawn(downloadMissionBooklet),
    steady,
  ),
  at('GET', '/international/missions/:slug/image.jpg', everybody(), showMissionPicture),
  at('GET', '/integrer/missions/:slug', everybody(), orWithdrawn(showMissionFrame), steady),
];
