import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Particulars } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { namedActors } from '../actors/finder.queries.ts';
import { describeNamesakes, listedActor, type NamedActor } from '../actors/lookup.queries.ts';
import { holdValues } from '../actors/values.queries.ts';
import { linkPermissions } from '../core/permissions.ts';
import { storeSource } from '../sources/actions.ts';
import { orTeamSource, sourceOf } from '../sources/rules.ts';
import { type LinkFault, type LinkFaultCode, type LinkForm, readLinkForm } from './links.rules.ts';
import { storeLinks } from './store.actions.ts';

export type AddLinkRefusal = LinkFault<
  LinkFaultCode | 'OTHER_UNKNOWN' | 'OTHER_AMBIGUOUS' | 'OTHER_ITSELF' | 'LINK_STANDS' | 'ALREADY_DONE'
> &
  Particulars;

/** Adds a link from this actor to another, as the team's own entry unless it cites a source. Answers its id. */
export async function addLink(
  ctx: Ctx,
  viewer: Viewer,
  given: LinkForm & { readonly slug: string; readonly once: string },
): Promise<Result<string, AddLinkRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  const actor = found(await listedActor(ctx.db, given.slug));
  const cited = orTeamSource(given.source, acting.organisationName, civilDay(at));
  const read = readLinkForm({ ...given, source: cited }, civilDay(at));
  const ends = given.to === '' ? [] : await namedActors(ctx, given.to);
  const refusals: AddLinkRefusal[] = [...read.faults, ...(await otherFaults(ctx, given, actor.id, ends))];
  if (refusals.length > 0) return { ok: false, refusals };
  const { type, fromDate, untilDate } = read;
  const link = { type: present(type, 'a form without faults has a type'), fromDate, untilDate };
  const toId = present(ends[0], 'a form without faults names somebody').id;
  const source = sourceOf(cited);
  return runAction<string, AddLinkRefusal>(ctx, {
    allowed: those(linkPermissions, 'link.keep'),
    once: given.once,
    events: (id) => ({
      event: 'link.added',
      subject: `register/relation/${id}`,
      data: { type, from: actor.id, to: toId },
    }),
    work: async (tx) => {
      await holdValues(tx);
      const sourceId = await storeSource(tx, source, at);
      const row = { ...link, fromId: actor.id, toId, sourceId, mark: source.mark, line: null };
      const [id] = await storeLinks(tx, [row], { importId: null, mandateId: acting.id, at });
      return ok(present(id, 'the link that was stored'));
    },
    constraints: { relation_once: { field: 'to', code: 'LINK_STANDS' } },
  });
}

async function otherFaults(
  ctx: Ctx,
  given: LinkForm,
  from: string,
  ends: readonly NamedActor[],
): Promise<AddLinkRefusal[]> {
  if (given.to === '') return [];
  if (ends.length === 0) return [{ field: 'to', code: 'OTHER_UNKNOWN' }];
  if (ends.length > 1)
    return [{ field: 'to', code: 'OTHER_AMBIGUOUS', text: await describeNamesakes(ctx.db, ends) }];
  return ends[0]?.id === from ? [{ field: 'to', code: 'OTHER_ITSELF' }] : [];
}

/** Withdraws a link of this actor, from either end: it stands in no list nor picture any more, and may be entered again. */
export async function withdrawLink(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly linkId: string },
): Promise<Result<null, 'ALREADY_DONE'>> {
  const acting = found(viewer.acting);
  if (!isId(given.linkId)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: those(linkPermissions, 'link.keep'),
    once: null,
    events: { event: 'link.withdrawn', subject: `register/relation/${given.linkId}` },
    work: async (tx) => {
      await holdValues(tx);
      const { rows } = await sql`insert into register.relation_withdrawal (relation_id, at, mandate_id)
        select r.id, ${at}::timestamptz, ${acting.id}::uuid from register.relation as r
        join register.actor as a on a.id in (register.survivor(r.from_id), register.survivor(r.to_id)) and a.slug = ${given.slug} and a.state = 'listed'
        where r.id = ${given.linkId}::uuid returning relation_id`.execute(tx);
      if (rows.length === 0) throw new Stop('NOT_FOUND');
      return ok(null);
    },
    constraints: { relation_withdrawn_once: 'ALREADY_DONE' },
  });
}
