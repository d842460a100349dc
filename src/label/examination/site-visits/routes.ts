import type { Route } from '#kit/http/route.ts';
import { at, signedIn } from '#kit/http/route-line.ts';
import { instructionKeep, instructionRead } from '../examination/permissions.ts';
import {
  postCancellation,
  postClosing,
  postNotes,
  postPhoto,
  postPhotoRemoval,
  postPlanChange,
  postSending,
  showSiteVisit,
} from './detail.page.tsx';
import { planning, showSiteVisits } from './list.page.tsx';
import { downloadVisitPhoto, replyForm, showTeamVisit } from './team.page.tsx';

export const siteVisitsRoutes: readonly Route[] = [
  at('GET', '/instruction/:slug/visites', instructionRead, showSiteVisits),
  at('POST', '/instruction/:slug/visites', instructionKeep, planning.postOn(showSiteVisits)),
  at('GET', '/instruction/:slug/visites/:id', instructionRead, showSiteVisit),
  at('POST', '/instruction/:slug/visites/:id', instructionKeep, postPlanChange),
  at('POST', '/instruction/:slug/visites/:id/annulation', instructionKeep, postCancellation),
  at('POST', '/instruction/:slug/visites/:id/compte-rendu', instructionKeep, postNotes),
  at('POST', '/instruction/:slug/visites/:id/photos', instructionKeep, postPhoto, { upload: true }),
  at('POST', '/instruction/:slug/visites/:id/photos/retrait', instructionKeep, postPhotoRemoval),
  at('POST', '/instruction/:slug/visites/:id/envoi', instructionKeep, postSending),
  at('POST', '/instruction/:slug/visites/:id/cloture', instructionKeep, postClosing),
  at('GET', '/candidatures/:slug/dossier/visites/:id', signedIn(), showTeamVisit),
  at('POST', '/candidatures/:slug/dossier/visites/:id', signedIn(), replyForm.postOn(showTeamVisit)),
  at('GET', '/candidatures/:slug/dossier/visites/:id/photos/:photo', signedIn(), downloadVisitPhoto),
];
