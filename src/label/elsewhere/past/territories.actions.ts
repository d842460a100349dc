import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { territoryMatcher } from '../../candidature/territories/names.rules.ts';
import { readTerritories } from '../../candidature/territories/queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { stopIfInTeam } from './actions.ts';
import { labelsWithoutTerritory } from './queries.ts';
import { enterTerritories } from './territories.writes.ts';

/** `values` has a territory's name by label's id. */
export function linkTerritories(
  ctx: Ctx,
  viewer: Viewer,
  { values, key }: Submitted<Record<string, string | null>>,
): Promise<Result<unknown, Repeated>> {
  return runAction<JournalEvent[], Repeated>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: key,
    work: async (tx) => {
      const reader = { db: readOnly(tx) };
      const territoryOf = territoryMatcher((await readTerritories(reader)).all);
      const links = (await labelsWithoutTerritory(reader)).flatMap((label) => {
        const name = values[label.id];
        return name ? { ...label, territory: territoryOf(name) } : [];
      });
      const { events, idOf } = await enterTerritories(tx, links, ctx.now());
      for (const { id, territory } of links) {
        await sql`update label.candidature set organisation_id = ${idOf(territory)} where id = ${id}`.execute(
          tx,
        );
        events.push({
          event: 'past_candidature.linked',
          subject: `label/candidature/${id}`,
          data: { territory: idOf(territory) },
        });
      }
      await stopIfInTeam(
        ctx,
        tx,
        viewer,
        links.map((one) => one.slug),
      );
      return ok(events);
    },
    events: (events) => events,
    constraints: { organisation_slug_key: { field: null, code: 'ALREADY_DONE' } },
  });
}
