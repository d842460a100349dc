import type { Route } from '#kit/http/route.ts';
import { assignmentRoutes } from './assignment/routes.ts';
import { auditsRoutes } from './audits/routes.ts';
import { callEditorRoutes } from './call-editor/routes.ts';
import { callsRoutes } from './calls/routes.ts';
import { campaignRoutes } from './campaign/routes.ts';
import { guarded } from './candidatures/route-guards.page.ts';
import { committeeRoutes } from './committee/routes.ts';
import { conflictsRoutes } from './conflicts/routes.ts';
import { correctionsRoutes } from './corrections/routes.ts';
import { councilNoteRoutes } from './council-note/routes.ts';
import { deadlinesRoutes } from './deadlines/routes.ts';
import { decisionsRoutes } from './decisions/routes.ts';
import { dossierRoutes } from './dossier/routes.ts';
import { downloadsRoutes } from './downloads/routes.ts';
import { withDossierBar } from './drafting/frame.page.tsx';
import { draftingRoutes } from './drafting/routes.ts';
import { examinationRoutes } from './examination/routes.ts';
import { externalRoutes } from './external/routes.ts';
import { filingRoutes } from './filing/routes.ts';
import { followUpRoutes } from './follow-up/routes.ts';
import { importRoutes } from './import/routes.ts';
import { juryRoutes } from './jury/routes.ts';
import { lettersRoutes } from './letters/routes.ts';
import { networkRoutes } from './network/routes.ts';
import { openingRoutes } from './opening/routes.ts';
import { callOverview, sessionOverview } from './overview/round/page.tsx';
import { overviewRoutes } from './overview/routes.ts';
import { pastRoutes } from './past/routes.ts';
import { rehearsalRoutes } from './rehearsal/routes.ts';
import { scoringRoutes } from './scoring/routes.ts';
import { signUpRoutes } from './sign-up/routes.ts';
import { siteVisitsRoutes } from './site-visits/routes.ts';
import { teamRoutes } from './team/routes.ts';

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
  ...rehearsalRoutes,
  ...scoringRoutes,
  ...signUpRoutes,
  ...siteVisitsRoutes,
  ...teamRoutes,
];

/** Every route of the module. Behind a `signedIn` gate, the page checks whose record it is and answers 404 to anybody else. */
export const labelRoutes: readonly Route[] = guarded(routes.map(withDossierBar));
