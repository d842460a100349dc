import type { Route } from '#kit/http/route.ts';
import type { Dossiers } from './agenda/request.page.ts';
import { agendaRoutes } from './agenda/routes.ts';
import { assemblyRoutes } from './assemblies/routes.ts';
import { inAssembly } from './assemblies/scope.page.ts';
import { convocationRoutes, sendingRoutes } from './convocations/routes.ts';
import type { WithheldNames } from './convocations/withheld-names.page.tsx';
import { correctionRoutes } from './corrections/routes.ts';
import { deliberationRoutes } from './deliberations/routes.ts';
import type { Recount } from './desks/conduct.page.ts';
import { deskRoutes } from './desks/routes.ts';
import { exportRoutes } from './exports/routes.ts';
import { legalProfileRoutes } from './legal-profile/routes.ts';
import { memberImportRoutes } from './member-import/routes.ts';
import { memberRoutes } from './members/routes.ts';
import { minutesRoutes } from './minutes/routes.ts';
import { nameRoutes } from './names/routes.ts';
import type { MayOpenSubject } from './overview/deliberation.page.tsx';
import { overviewRoutes } from './overview/routes.ts';
import { agendaProposals, type PapersSource } from './papers/page.tsx';
import { papersRoutes } from './papers/routes.ts';
import type { PublicNames } from './papers/slides.page.tsx';
import { pastVoteRoutes } from './past-votes/routes.ts';
import { positionRoutes } from './positions/routes.ts';
import { publicationRoutes } from './publication/routes.ts';
import { rehearsalRoutes } from './rehearsal/routes.ts';
import { replayRoutes } from './replay/routes.ts';
import { videoRoutes } from './video/routes.ts';

/** What the council needs from the label and the funding, which it may not import. */
interface Dependencies {
  readonly dossiers: Dossiers;
  readonly papers: PapersSource;
  readonly publicNames: PublicNames;
  readonly withheldNames: WithheldNames;
  readonly mayOpenSubject: MayOpenSubject;
  readonly recount: Recount;
}

export function councilRoutes({
  dossiers,
  papers,
  publicNames,
  withheldNames,
  mayOpenSubject,
  recount,
}: Dependencies): readonly Route[] {
  const { proposals, take } = agendaProposals(papers);
  return [
    ...agendaRoutes(dossiers, proposals),
    ...papersRoutes(take, publicNames),
    ...assemblyRoutes,
    ...convocationRoutes,
    ...sendingRoutes(withheldNames),
    ...correctionRoutes,
    ...deliberationRoutes,
    ...deskRoutes(recount, publicNames),
    ...exportRoutes,
    ...memberRoutes,
    ...memberImportRoutes,
    ...nameRoutes,
    ...legalProfileRoutes,
    ...minutesRoutes,
    ...overviewRoutes(mayOpenSubject),
    ...pastVoteRoutes(dossiers),
    ...positionRoutes,
    ...publicationRoutes,
    ...rehearsalRoutes(dossiers),
    ...replayRoutes,
    ...videoRoutes,
  ].map(inAssembly);
}
