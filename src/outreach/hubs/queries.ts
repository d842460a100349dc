import { corrected } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Source } from '#kit/fields/source-field.ts';
import type { HubAct } from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';

export interface HubCount {
  readonly id: string;
  readonly what: Said;
  readonly value: number;
  readonly as_of: PartialDate;
  readonly source: Source;
}

export interface RecordedHubAct extends HubAct {
  readonly id: string;
}

/** Every recorded status, oldest first. */
export async function readHubActs(ctx: Ctx, options?: { withdrawn: true }): Promise<RecordedHubAct[]> {
  const db = ctx.db.withTables<OutreachTables>();
  const rows = await db.selectFrom('outreach.hub_act').selectAll().orderBy('seq').execute();
  const acts = rows.map(({ seq, ...act }) => ({ ...act, id: `${seq}` }));
  const standing = await corrected(ctx, 'outreach/hub_status', acts, (one) => one.id, options);
  return standing.sort((a, b) => a.since.localeCompare(b.since));
}

export async function readHubCounts(ctx: Ctx, options?: { withdrawn: true }): Promise<HubCount[]> {
  const rows = await ctx.db
    .withTables<OutreachTables>()
    .selectFrom('outreach.hub_count')
    .selectAll()
    .execute();
  // The table's key is the date and the name as first entered.
  const counts = rows.map((row) => ({
    ...row,
    id: sha256(JSON.stringify([row.as_of, row.what.fr, row.what.en])).slice(0, 16),
  }));
  const standing = await corrected(ctx, 'outreach/hub_count', counts, (one) => one.id, options);
  return standing.sort((a, b) => a.as_of.localeCompare(b.as_of));
}
