// The label's calls, for the pages that every kind of call shares.
import { nextStepNames } from '#intake/parts.tsx';
import type { CallKindPages, CallUnderWay, ManagedCalls } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, mayWithAny, type Viewer } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { listedDraft } from '../call/call-editor/draft.component.tsx';
import { listEditionDrafts } from '../call/call-editor/queries.ts';
import { editionComparison } from '../call/calls/comparison.component.tsx';
import { draftCallWords, publishCallWords } from '../call/calls/editor.messages.ts';
import { callFilesPath } from '../call/calls/head.page.ts';
import { labelListing, listedCall } from '../call/calls/listing.queries.ts';
import { listCalls } from '../call/calls/queries.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { callPermissions } from '../core/permissions.ts';
import { callsUnderReview, filedByCall } from './files.queries.ts';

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

async function underWay(ctx: Ctx, viewer: Viewer): Promise<CallUnderWay[]> {
  if (!may(viewer, officePermissions, 'instruction.read')) return [];
  const [calls, filed, underReview] = await Promise.all([
    listCalls(ctx),
    filedByCall(ctx),
    callsUnderReview(ctx),
  ]);
  return calls.map((call) => ({
    ...listedCall(call, ctx.now()),
    filed: filed.get(call.slug)?.length ?? 0,
    next: underReview.has(call.slug) ? { path: callFilesPath(call), label: nextStepNames.read } : null,
  }));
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
  underWay,
  below: editionComparison,
  links: ({ lang }) => [
    { path: '/appels/brouillons', label: draftCallWords.drafts[lang] },
    { path: '/appels/nouveau', label: publishCallWords.title[lang] },
  ],
};
