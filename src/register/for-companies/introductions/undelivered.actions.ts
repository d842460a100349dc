// Puts a request back in the team's inbox when its mail reached nobody at the company.
import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { findScope, undeliveredAbout } from '#people/public.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { alertMissionTeam, alertTeam } from './mail.actions.ts';
import { introductionsById, lockIntroductions } from './queries.ts';
import { hasSender, type MailSite, type WithSender } from './rules.ts';
import { readShows } from './shows.queries.ts';
import { unansweredTopic } from './unanswered.queries.ts';

interface Forwarded {
  readonly id: string;
  readonly territoryId: string;
  readonly at: Date;
}

/** A mail from before the request was last forwarded does not count. */
async function readUndelivered(ctx: Pick<Ctx, 'db'>, which: RawBuilder<unknown>): Promise<Forwarded[]> {
  const { rows } = await sql<Forwarded>`
    select id, territory_id as "territoryId", decided_at as at from register.introduction
    where state = 'forwarded' and answer is null and closed_at is null and email is not null and ${which}`.execute(
    ctx.db,
  );
  const failed = await undeliveredAbout(
    ctx,
    unansweredTopic.name,
    rows.map((row) => row.id),
  );
  return rows.filter(({ id, at }) => (failed.get(id)?.getTime() ?? 0) >= at.getTime());
}

/** As when a request for a meeting at a show first waits for the team. */
async function alertTeams(tx: Tx, ctx: Ctx, site: MailSite, returned: readonly WithSender[]): Promise<void> {
  const showOf = await readShows({ ...ctx, db: readOnly(tx) }, returned);
  for (const rows of Map.groupBy(returned, (row) => `${row.requestId} ${row.mission}`).values()) {
    const show = showOf(present(rows[0], 'a group has a row'));
    if (!show?.alertsTeam) continue;
    await alertTeam(tx, ctx, site, { show, rows });
    await alertMissionTeam(tx, ctx, site, { show, rows });
  }
}

export async function returnUndelivered(job: Ctx, publicUrl: string): Promise<void> {
  const territoryIds = new Set((await readUndelivered(job, sql`true`)).map((row) => row.territoryId));
  for (const id of territoryIds) {
    const ctx: Ctx = {
      ...job,
      territory: present(await findScope(job, 'territory', id), 'an introduction has a territory'),
    };
    await runAction<number>(ctx, {
      allowed: editors,
      once: null,
      events: (count) =>
        count === 0 ? [] : { event: 'introductions.reopened', subject: 'register/introduction' },
      work: async (tx) => {
        const reader = await lockIntroductions(tx, ctx);
        const ids = (await readUndelivered({ db: readOnly(tx) }, owned(ctx))).map((row) => row.id);
        await sql`update register.introduction
          set state = 'waiting', held = 'undelivered', decided_at = null, decision = null, reminded_at = null
          where id = any(${ids}::uuid[])`.execute(tx);
        const rows = (await introductionsById(reader, ids)).filter(hasSender);
        await alertTeams(tx, ctx, { publicUrl, mail: 'smtp' }, rows);
        return ok(ids.length);
      },
    });
  }
}
