import type { Route } from '#kit/http/route.ts';
import { at, everybody, signedIn } from '#kit/http/route-line.ts';
import { showApplication } from '../awards/detail.page.tsx';
import { downloadForCommittee, orForCommittee } from './committee.page.tsx';

export const assessmentRoutes: readonly Route[] = [
  at('GET', '/financements/dossiers/:id', everybody(), orForCommittee(showApplication), { steady: true }),
  at('GET', '/financements/dossiers/:id/comite/:piece', signedIn(), downloadForCommittee),
];
