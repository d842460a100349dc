import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { findDeliberation } from '../deliberations/queries.ts';
import { itemAt, type SittingNow } from '../model/sitting.rules.ts';
import { pastWords } from '../past-votes/messages.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { savePositions } from './actions.ts';
import { positionRefusals, debateRecordWords as w } from './messages.ts';
import { lastPositions } from './queries.ts';
import { noPosition, type StatedPosition, takesPositions } from './rules.ts';

const positionNames = {
  for: pastWords.for,
  against: pastWords.against,
  reservations: pastWords.reservations,
};

function positionField({ id, name }: SittingNow['groups'][number]): FormField<StatedPosition> {
  const fields = {
    position: ask
      .choice(pastWords.position, positionNames, { prompt: w.none })
      .optional()
      .named(`position-${id}`),
    publicMoney: ask.tick(pastWords.publicMoney).named(`publicMoney-${id}`),
  };
  const group = ask
    .group<StatedPosition>(fields)
    .check(
      ({ position, publicMoney }) =>
        publicMoney && position === null && { field: 'position', code: 'POSITION_MISSING' },
    );
  return ask.section(name, { group }, { kind: 'group' }).group;
}

/** /conseil/deliberations/:slug/positions: what each group said, in a meeting held here. */
export const positionsForm: ActScreens = fieldScreens({
  load: async ({ ctx, viewer, params }) => {
    const deliberation = found(await findDeliberation(ctx, params['slug'] ?? ''));
    const { slug, rank } = found(deliberation.sitting);
    const sitting = found(await findSitting(ctx, slug));
    const isOwn = may(
      viewer,
      deliberationPermissions,
      'deliberation.complete',
      deliberation.assembly.organisationId,
    );
    if (!isOwn || !takesPositions(sitting, found(itemAt(sitting, rank)))) throw new Stop('NOT_FOUND');
    return { deliberation, groups: sitting.groups, stored: await lastPositions(ctx.db, deliberation.id) };
  },
  fields: (_, { groups }) => ({ positions: ask.each(groups, positionField) }),
  page: ({ lang }, { deliberation, groups, stored }) => ({
    title: w.edit[lang],
    lead: w.lead[lang],
    button: pastWords.save[lang],
    crumbs: [{ path: `/conseil/deliberations/${deliberation.slug}`, label: deliberation.title[lang] }],
    saved: { positions: groups.map(({ id }) => stored.get(id) ?? noPosition) },
  }),
  act: ({ ctx }, { deliberation, groups }, sent) => savePositions(ctx, deliberation, groups, sent),
  refusals: positionRefusals,
  next: (_done, _visit, { deliberation }) => `/conseil/deliberations/${deliberation.slug}`,
});
