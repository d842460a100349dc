import { newId } from '#kit/base/ids.ts';
import { may } from '#kit/context/viewer.ts';
import type { FollowPerimeter } from '#register/parts.tsx';
import { perimeterText } from '#register/public.ts';
import { eyesOf } from '../candidature/candidatures/access.page.ts';
import { territoryCodes } from '../candidature/candidatures/corrections.queries.ts';
import { listDeposits } from '../candidature/candidatures/deposits.queries.ts';
import { findAim, listCandidatures } from '../candidature/candidatures/queries.ts';
import { labelPermissions } from '../core/permissions.ts';
import { correctTitle } from './actions.ts';

/** A draft that was never submitted, and whose places were the territory's perimeter, takes the new one. Only a lead may change them. */
export const draftsFollowPerimeter: FollowPerimeter = async ({ ctx, viewer }, before, after) => {
  const former = String(before.map(({ code }) => code).sort());
  for (const one of await listCandidatures(ctx, eyesOf(viewer))) {
    const { id, slug, title, carrier, about, organisationId } = one;
    if (one.state !== 'draft' || organisationId !== ctx.territory?.id) continue;
    if (!may(viewer, labelPermissions, 'candidature.file', organisationId)) continue;
    if (String((await territoryCodes(ctx, id)).sort()) !== former || (await listDeposits(ctx, id)).length > 0)
      continue;
    const formPath = `/candidatures/${slug}/intitule`;
    const request = {
      record: { kind: 'label/candidature', id, title, listedOn: formPath },
      action: 'corrected',
      values: { title, carrier, about },
      former: { territory: perimeterText(before) },
      reason: 'Le périmètre du territoire a été élargi.',
      formPath,
      key: newId(ctx.now()),
    } as const;
    const { variant } = await findAim(ctx, id);
    await correctTitle(ctx, id, request, { variant, territories: after, abroad: null });
  }
};
