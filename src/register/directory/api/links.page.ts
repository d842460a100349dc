import { z } from 'zod';
import { faultsFrom } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { codesOf, type RelationType, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { addLink, withdrawLink } from '#register/actors/links/links.actions.ts';
import { linkFaultWords } from '#register/actors/links/messages.ts';
import { actorFilter, actorReference, isTeamOf, referredActor } from './actor-reference.page.ts';
import { linkResourceWords as words } from './links.messages.ts';
import { findLinkRow, linkPage } from './links.queries.ts';
import { actorRefusals } from './messages.ts';
import { actorOfRow } from './owners.queries.ts';
import { filteredActors, ownTerritory, team } from './team.page.ts';

const date = z
  .string()
  .regex(/^\d{4}(-\d{2}){0,2}$/)
  .nullable()
  .describe('A year, a month or a day');
const written = { type: z.enum(codesOf(relationTypes)), since: date, until: date };

const linkRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  actorId: z.uuid(),
  targetId: z.uuid(),
  targetName: z.string(),
  ...written,
  public: z.boolean().describe('False if either organisation is team-only'),
  source: z.string(),
});
const linkPatch = z.strictObject({ ...written, targetId: actorReference }).partial();
const linkInput = linkPatch.extend({ actorId: actorReference, targetId: actorReference, type: written.type });

type LinkRecord = z.output<typeof linkRecord>;
type LinkInput = z.output<typeof linkInput>;

const apiNames: Readonly<Record<string, string>> = { to: 'targetId', from: 'since' };
/** The link is then the team's own entry. */
const noSource = { title: '', publisher: '', url: '', published: '', readOn: '', licence: '', mark: '' };

async function create(
  request: ApiRequest,
  { actorId, targetId, type, since, until }: Partial<LinkInput>,
): Promise<Written> {
  const { ctx, viewer, lang } = request;
  const [actor, target] = [await referredActor(request, actorId), await referredActor(request, targetId)];
  const unknown = Object.entries({ actorId: actor, targetId: target }).flatMap(([field, row]) =>
    row && !row.archived ? [] : { field, code: 'ACTOR_UNKNOWN' },
  );
  if (!actor || !target || unknown.length > 0) return refuse(...faultsFrom(unknown, actorRefusals, lang));
  const done = await addLink(ctx, viewer, {
    slug: actor.slug,
    type: type ?? '',
    to: `/acteurs/${target.slug}`,
    from: since ?? '',
    until: until ?? '',
    source: noSource,
    once: crypto.randomUUID(),
  });
  if (done.ok) return done;
  const faults = done.refusals.map(({ field, code }) => ({ field: apiNames[field ?? ''] ?? field, code }));
  return refuse(...faultsFrom(faults, linkFaultWords, lang));
}

async function remove(request: ApiRequest, { id, actorId }: LinkRecord): Promise<Written> {
  const { slug } = found(await referredActor(request, actorId));
  const done = await withdrawLink(request.ctx, request.viewer, { slug, linkId: id });
  return done.ok ? ok(id) : refuse(...faultsFrom(done.refusals, linkFaultWords, request.lang));
}

export const linkResource: Resource = declareResource<
  LinkRecord,
  { actor: string; type: RelationType },
  LinkInput
>({
  name: 'links',
  singular: 'Link',
  title: words.title,
  description: words.description,
  byTerritory: true,
  readers: team,
  needsFullToken: true,
  record: linkRecord,
  filters: { actor: actorFilter, type: { shape: written.type, said: words.type } },
  list: async (request, { actor, type }, page) => {
    const territory = ownTerritory(request).slug;
    const { items, ...rest } = await linkPage(
      request.ctx,
      { actorIds: await filteredActors(request, actor), type },
      page,
    );
    return { ...rest, items: items.map((row) => ({ ...row, territory })) };
  },
  find: async (request, id) => {
    const territory = (await actorOfRow(request.ctx, id))?.territory;
    if (!territory || !isTeamOf(request, territory.id)) return null;
    const row = await findLinkRow({ db: request.ctx.db, territory }, id);
    return row && { ...row, territory: territory.slug };
  },
  writes: {
    writers: team,
    created: linkInput,
    patch: linkPatch,
    removal: words.removal,
    lock: holdValues,
    create,
    update: async (request, current, input) => {
      const removed = await remove(request, current);
      return removed.ok ? create(request, { ...current, ...input }) : removed;
    },
    remove,
  },
});
