import { championsPermissions } from '#champions/public.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, those } from '#kit/http/route-line.ts';
import { statusPurposes } from '../format/credential.rules.ts';
import { announcementForm } from './announcement.page.tsx';
import { type PinnedIssuers, postCheck, showCheck } from './check.page.tsx';
import { showBadge, showBundle, showCredential, showIssuer, showStatusList } from './files.page.ts';
import { showCohortHolders, showHolder } from './holder.page.tsx';

const open = { open: 'called' } as const;
// These sign and verify at each request. The form is not queued: a slow upload would hold the others back.
const queued = createQueue();

export const credentialRoutes = (pinned: PinnedIssuers): Route[] => [
  at('GET', '/.well-known/did.json', everybody(), showIssuer, open),
  at('GET', '/attestations', everybody(), showCheck),
  at('POST', '/attestations', everybody(), (visit) => postCheck(visit, pinned), { upload: true }),
  at('GET', '/attestations/cohortes/:slug', everybody(), showCohortHolders, { steady: true }),
  at(
    'GET',
    '/champions/cohortes/:slug/annonce',
    those(championsPermissions, 'champions.select'),
    announcementForm.show,
  ),
  at(
    'POST',
    '/champions/cohortes/:slug/annonce',
    those(championsPermissions, 'champions.territory'),
    announcementForm.post,
  ),
  ...statusPurposes.map((purpose) =>
    at(
      'GET',
      `/attestations/etats/:number/${purpose}.json`,
      everybody(),
      queued(showStatusList(purpose)),
      open,
    ),
  ),
  at('GET', '/attestations/:holder', everybody(), queued(showHolder)),
  at('GET', '/attestations/:holder/badge.svg', everybody(), showBadge, open),
  at('GET', '/attestations/:holder/:number/attestation.json', everybody(), showCredential, open),
  at('GET', '/attestations/:holder/:number/lot.json', everybody(), queued(showBundle), open),
];
