import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { listedActor } from '../actors/lookup.queries.ts';
import { holdValues } from '../actors/values.queries.ts';
import { linkPermissions } from '../core/permissions.ts';
import { perimeterCodes } from '../places/perimeter.queries.ts';
import { storeSource } from '../sources/actions.ts';
import { orTeamSource, sourceOf } from '../sources/rules.ts';
import { readSiteForm, type SiteFault, type SiteFaultCode, type SiteForm } from './sites.rules.ts';
import { storeSites } from './store.actions.ts';

export type AddSiteRefusal = SiteFault<SiteFaultCode | 'SITE_STANDS' | 'ALREADY_DONE'>;

/** Adds a place where an actor is established, as the team's own entry unless it cites a source. Answers its id. */
export async function addSite(
  ctx: Ctx,
  viewer: Viewer,
  given: SiteForm & { readonly slug: string; readonly once: string },
): Promise<Result<string, AddSiteRefusal>> {
  const acting = found(viewer.acting);
  const at = ctx.now();
  const actor = found(await listedActor(ctx.db, given.slug));
  const cited = orTeamSource(given.source, acting.organisationName, civilDay(at));
  const { site, faults } = readSiteForm({ ...given, source: cited }, civilDay(at), await perimeterCodes(ctx));
  if (faults.length > 0) return { ok: false, refusals: [...faults] };
  const source = sourceOf(cited);
  return runAction<string, AddSiteRefusal>(ctx, {
    allowed: those(linkPermissions, 'link.keep'),
    once: given.once,
    events: (id) => ({ event: 'site.added', subject: `register/site/${id}`, data: { actor: actor.id } }),
    work: async (tx) => {
      await holdValues(tx);
      const sourceId = await storeSource(tx, source, at);
      const row = { ...site, actorId: actor.id, sourceId, mark: source.mark, line: null };
      const [id] = await storeSites(tx, [row], { importId: null, mandateId: acting.id, at });
      return ok(present(id, 'the place that was stored'));
    },
    constraints: { site_once: { field: 'siret', code: 'SITE_STANDS' } },
  });
}

/** Withdraws a place of this actor; it may be entered again. */
export async function withdrawSite(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly siteId: string },
): Promise<Result<null, 'ALREADY_DONE'>> {
  const acting = found(viewer.acting);
  if (!isId(given.siteId)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: those(linkPermissions, 'link.keep'),
    once: null,
    events: { event: 'site.withdrawn', subject: `register/site/${given.siteId}` },
    work: async (tx) => {
      await holdValues(tx);
      const { rows } = await sql`insert into register.actor_site_withdrawal (site_id, at, mandate_id)
        select s.id, ${at}::timestamptz, ${acting.id}::uuid from register.actor_site as s
        join register.actor as a on a.id = register.survivor(s.actor_id) and a.slug = ${given.slug} and a.state = 'listed'
        where s.id = ${given.siteId}::uuid returning site_id`.execute(tx);
      if (rows.length === 0) throw new Stop('NOT_FOUND');
      return ok(null);
    },
    constraints: { site_withdrawn_once: 'ALREADY_DONE' },
  });
}
