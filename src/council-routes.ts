import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import { deliberationPermissions } from './council/deliberation-permissions.ts';
import { memberPermissions } from './council/member-permissions.ts';
import { postCompletion, showCompletion } from './council/screens/complete-deliberation.tsx';
import { rehearsalAssemblyForm } from './council/screens/create-rehearsal-assembly.ts';
import { groupsDescriptionForm } from './council/screens/describe-groups.ts';
import { postSiretForm, showSiretForm } from './council/screens/enter-siret.tsx';
import { inAssembly } from './council/screens/in-assembly.ts';
import { presidentForm } from './council/screens/name-president.ts';
import { postNumberForm, showNumberForm } from './council/screens/number-deliberation.tsx';
import { pastDeliberationForm } from './council/screens/record-past-deliberation.ts';
import { showAssemblies } from './council/screens/show-assemblies.tsx';
import { showAssembly } from './council/screens/show-assembly.tsx';
import { redirectDeliberation, showDeliberation } from './council/screens/show-deliberation.tsx';
import {
  showDeliberationsJson,
  showRehearsalScdl,
  showScdl,
} from './council/screens/show-deliberation-files.ts';
import { showDeliberations } from './council/screens/show-deliberations.tsx';
import { downloadExtract, showExtract } from './council/screens/show-extract.tsx';
import { convocationRoutes } from './council-convocation-routes.ts';
import { debateRoutes } from './council-debate-routes.ts';
import { councilExportRoutes } from './council-export-routes.ts';
import { councilMembersRoutes } from './council-members-routes.ts';
import { councilNominationRoutes } from './council-nomination-routes.ts';
import { councilProfilesRoutes } from './council-profiles-routes.ts';
import { councilRecordsRoutes } from './council-records-routes.ts';
import { councilVideoRoutes } from './council-video-routes.ts';
import { agendaCandidatures } from './label/public.ts';
import { eyesOf } from './label/screens/eyes-of.ts';
import { listCandidatures } from './label/views/list-candidatures.ts';
import { at, everybody, form, those } from './route-line.ts';
import { sittingRoutes } from './sitting-routes.ts';

async function mayOpenSubject({ ctx, viewer }: Visit, subject: string): Promise<boolean> {
  if (!subject.startsWith('label/candidature/')) return true;
  const known = await listCandidatures(ctx, eyesOf(viewer));
  return known.some(({ id }) => subject === `label/candidature/${id}`);
}

const steady = { steady: true } as const;

export const councilRoutes: readonly Route[] = [
  at('GET', '/assemblees', everybody(), showAssemblies, steady),
  ...form(
    '/conseil/deliberation-passee',
    those(deliberationPermissions, 'deliberation.complete'),
    pastDeliberationForm(agendaCandidatures),
  ),
  ...form(
    '/conseil/groupes/description',
    those(deliberationPermissions, 'assembly.identify'),
    groupsDescriptionForm,
  ),
  ...form('/conseil/president', those(memberPermissions, 'members.keep'), presidentForm),
  ...form('/conseil/repetition', those(memberPermissions, 'assembly.create'), rehearsalAssemblyForm),
  at('GET', '/conseil', everybody(), showAssembly, steady),
  at('GET', '/conseil/deliberations', everybody(), showDeliberations, steady),
  at('GET', '/conseil/deliberations.csv', everybody(), showScdl, steady),
  at('GET', '/conseil/deliberations-repetition.csv', everybody(), showRehearsalScdl, steady),
  at('GET', '/conseil/deliberations.json', everybody(), showDeliberationsJson, steady),
  ...councilExportRoutes,
  at('GET', '/conseil/deliberations/:slug', everybody(), showDeliberation(mayOpenSubject), steady),
  at('GET', '/conseil/deliberations/:slug/extrait', everybody(), showExtract, steady),
  at('GET', '/conseil/deliberations/:slug/extrait.pdf', everybody(), downloadExtract, steady),
  at(
    'GET',
    '/conseil/deliberations/:slug/numero',
    those(deliberationPermissions, 'deliberation.number'),
    showNumberForm,
  ),
  at(
    'POST',
    '/conseil/deliberations/:slug/numero',
    those(deliberationPermissions, 'deliberation.number'),
    postNumberForm,
  ),
  ...convocationRoutes,
  ...sittingRoutes,
  ...councilMembersRoutes,
  ...debateRoutes,
  ...councilRecordsRoutes,
  ...councilNominationRoutes,
  ...councilProfilesRoutes,
  ...councilVideoRoutes,
  at(
    'GET',
    '/conseil/deliberations/:slug/complement',
    those(deliberationPermissions, 'deliberation.complete'),
    showCompletion,
  ),
  at(
    'POST',
    '/conseil/deliberations/:slug/complement',
    those(deliberationPermissions, 'deliberation.complete'),
    postCompletion,
  ),
  at('GET', '/conseil/siret', those(deliberationPermissions, 'assembly.identify'), showSiretForm),
  at('POST', '/conseil/siret', those(deliberationPermissions, 'assembly.identify'), postSiretForm),
  at('GET', '/sujets/council/deliberation/:id', everybody(), redirectDeliberation, steady),
].map(inAssembly);
