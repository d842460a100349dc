import type { Route } from '#kit/http/route.ts';
import { at, form, signedIn } from '#kit/http/route-line.ts';
import { acceptance, missing, showCheck } from './completeness.page.tsx';
import { postAnswer, showExchanges } from './exchanges.page.tsx';
import { instructionKeep, instructionRead } from './permissions.ts';
import { postAgain, postResolution, showRequest } from './request.page.tsx';
import { newRequest, showRequests } from './requests.page.tsx';
import { newWaiver, showWaivers } from './waivers.page.tsx';
import { withdrawalScreens } from './withdrawal.page.tsx';

export const examinationRoutes: readonly Route[] = [
  at('GET', '/instruction/:slug/completude', instructionRead, showCheck),
  at('POST', '/instruction/:slug/completude/acceptation', instructionKeep, acceptance.postOn(showCheck)),
  at('POST', '/instruction/:slug/completude/manque', instructionKeep, missing.postOn(showCheck)),
  at('GET', '/instruction/:slug/demandes', instructionRead, showRequests),
  at('POST', '/instruction/:slug/demandes', instructionKeep, newRequest.postOn(showRequests)),
  at('GET', '/instruction/:slug/demandes/:id', instructionRead, showRequest),
  at('POST', '/instruction/:slug/demandes/:id', instructionKeep, postAgain),
  at('POST', '/instruction/:slug/demandes/:id/cloture', instructionKeep, postResolution),
  at('GET', '/instruction/:slug/dispenses', instructionRead, showWaivers),
  at('POST', '/instruction/:slug/dispenses', instructionKeep, newWaiver.postOn(showWaivers)),
  at('GET', '/candidatures/:slug/dossier/echanges', signedIn(), showExchanges),
  at('POST', '/candidatures/:slug/dossier/echanges', signedIn(), postAnswer),
  ...form('/candidatures/:slug/dossier/retrait', signedIn(), withdrawalScreens),
];
