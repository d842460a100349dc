import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, hidden, signedIn } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { withProject } from '../held/project/page.tsx';
import { bulkContactForm } from './bulk-contact.page.ts';
import { bulkStepForm } from './bulk-steps.page.ts';
import { redirectCandidature, showCandidature } from './candidature.page.tsx';
import { showCandidatures } from './candidatures.page.tsx';
import { contactChange, showDesk } from './desk/page.tsx';
import { showFiles } from './files.page.tsx';
import { filesList } from './files-list.page.tsx';
import { showDossier } from './team-page/page.tsx';

const instructionRead = hidden(officePermissions, 'instruction.read');
const instructionKeep = hidden(officePermissions, 'instruction.keep');

export const overviewRoutes: readonly Route[] = [
  at('GET', '/candidatures', everybody(), showCandidatures, { steady: true } as const),
  at('GET', '/candidatures/:slug', everybody(), showCandidature, { steady: true } as const),
  at('GET', '/sujets/label/candidature/:id', everybody(), redirectCandidature, { steady: true } as const),
  at('GET', '/candidatures/:slug/dossier', signedIn(), withProject(showDossier)),
  at('GET', '/instruction', instructionRead, showFiles),
  ...listRoutes('/instruction', { readers: instructionRead, writers: instructionKeep, load: filesList }),
  ...form('/instruction/selection/affectation', instructionKeep, bulkContactForm),
  ...form('/instruction/selection/etapes/:list/:step', instructionRead, bulkStepForm),
  at('GET', '/instruction/:slug', instructionRead, showDesk),
  at('POST', '/instruction/:slug/interlocuteur', instructionKeep, contactChange.postOn(showDesk)),
];
