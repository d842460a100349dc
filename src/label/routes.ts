import type { Route } from '#kit/http/route.ts';
import { callEditorRoutes } from './call/call-editor/routes.ts';
import { callsRoutes } from './call/calls/routes.ts';
import { campaignRoutes } from './candidature/campaign/routes.ts';
import { guarded } from './candidature/candidatures/route-guards.page.ts';
import { councilNoteRoutes } from './candidature/council-note/routes.ts';
import { dossierRoutes } from './candidature/dossier/routes.ts';
import { downloadsRoutes } from './candidature/downloads/routes.ts';
import { withDossierBar } from './candidature/drafting/frame.page.tsx';
import { draftingRoutes } from './candidature/drafting/routes.ts';
import { filingRoutes } from './candidature/filing/routes.ts';
import { lettersRoutes } from './candidature/letters/routes.ts';
import { openingRoutes } from './candidature/opening/routes.ts';
import { planRoutes } from './candidature/plan/routes.ts';
import { planTeamRoutes } from './candidature/plan/team/routes.ts';
import { signUpRoutes } from './candidature/sign-up/routes.ts';
import { teamRoutes } from './candidature/team/routes.ts';
import { correctionsRoutes } from './corrections/routes.ts';
import { externalRoutes } from './elsewhere/external/routes.ts';
import { importRoutes } from './elsewhere/import/routes.ts';
import { pastRoutes } from './elsewhere/past/routes.ts';
import { assignmentRoutes } from './examination/assignment/routes.ts';
import { committeeRoutes } from './examination/committee/routes.ts';
import { conflictsRoutes } from './examination/conflicts/routes.ts';
import { decisionsRoutes } from './examination/decisions/routes.ts';
import { examinationRoutes } from './examination/examination/routes.ts';
import { juryRoutes } from './examination/jury/routes.ts';
import { scoringRoutes } from './examination/scoring/routes.ts';
import { siteVisitsRoutes } from './examination/site-visits/routes.ts';
import { auditsRoutes } from './held/audits/routes.ts';
import { deadlinesRoutes } from './held/deadlines/routes.ts';
import { followUpRoutes } from './held/follow-up/routes.ts';
import { networkRoutes } from './held/network/routes.ts';
import { projectRoutes } from './held/project/routes.ts';
import { reviewRoutes } from './held/review/routes.ts';
import { callOverview, sessionOverview } from './overview/round/page.tsx';
import { overviewRoutes } from './overview/routes.ts';
import { rehearsalRoutes } from './rehearsal/routes.ts';

const routes: readonly Route[] = [
  ...assignmentRoutes,
  ...auditsRoutes,
  ...callEditorRoutes,
  ...callsRoutes(callOverview),
  ...campaignRoutes,
  ...committeeRoutes,
  ...conflictsRoutes,
  ...correctionsRoutes,
  ...councilNoteRoutes,
  ...deadlinesRoutes,
  ...decisionsRoutes,
  ...dossierRoutes,
  ...downloadsRoutes,
  ...draftingRoutes,
  ...examinationRoutes,
  ...externalRoutes,
  ...filingRoutes,
  ...followUpRoutes,
  ...importRoutes,
  ...juryRoutes(sessionOverview),
  ...lettersRoutes,
  ...networkRoutes,
  ...openingRoutes,
  ...overviewRoutes,
  ...pastRoutes,
  ...planRoutes,
  ...planTeamRoutes,
  ...projectRoutes,
  ...rehearsalRoutes,
  ...reviewRoutes,
  ...scoringRoutes,
  ...signUpRoutes,
  ...siteVisitsRoutes,
  ...teamRoutes,
];

/** Every route of the module. Behind a `signedIn` gate, the page checks whose record it is and answers 404 to anybody else. */
export const labelRoutes: readonly Route[] = guarded(routes.map(withDossierBar));
