// The label's calls, for the pages that every kind of call shares.
import type { CallKindPages, ManagedCalls } from '#intake/public.ts';
import { may, mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listedDraft } from '../call-editor/draft.component.tsx';
import { listEditionDrafts } from '../call-editor/queries.ts';
import { editionComparison } from '../calls/comparison.component.tsx';
import { draftCallWords, publishCallWords } from '../calls/editor.messages.ts';
import { callFilesPath } from '../calls/head.page.ts';
import { labelListing } from '../calls/listing.queries.ts';
import { listCalls } from '../calls/queries.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { callPermissions } from '../core/permissions.ts';
import { filedByCall } from './files.queries.ts';

async function managed({ ctx, viewer }: Visit): Promise<ManagedCalls> {
  if (!mayWithAny(viewer, officePermissions, 'instruction.read'))
    return { drafts: [], applications: new Map() };
  const drafts = mayWithAny(viewer, callPermissions, 'call.publish') ? await listEditionDrafts(ctx) : [];
  const filed = await filedByCall(ctx);
  return {
    drafts: drafts.map(listedDraft),
    applications: new Map(
      (await listCalls(ctx)).map((call) => [
        `/appels/${call.slug}`,
        { path: callFilesPath(call), count: filed.get(call.slug)?.length ?? 0 },
      ]),
    ),
  };
}

const prize = { fr: 'Un label', en: 'A label' } as const;

export const labelCallPages: CallKindPages = {
  ...labelListing,
  prize,
  about: {
    fr: 'Un label attribué à un territoire pour une durée, après l’avis d’experts.',
    en: 'A label awarded to a territory for a set term, after a review by experts.',
  },
  covers: [],
  isInMenu: (viewer) => may(viewer, officePermissions, 'instruction.read'),
  mayOpen: (viewer) => may(viewer, callPermissions, 'call.publish'),
  starts: async ({ lang }) => ({
    links: [{ path: '/appels/brouillons?depuis=template:scored', label: prize[lang] }],
  }),
  managed,
  below: editionComparison,
  links: ({ lang }) => [
    { path: '/appels/brouillons', label: draftCallWords.drafts[lang] },
    { path: '/appels/nouveau', label: publishCallWords.title[lang] },
  ],
};
