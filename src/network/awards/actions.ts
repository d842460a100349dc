import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { office } from '../model/permissions.ts';
import { type AttributedAward, awardTerritories, placedTerritories } from './attribution.queries.ts';
import type { StoredAttribution } from './attribution.rules.ts';

const subject = 'network/awards';

interface Row extends StoredAttribution {
  readonly id: string;
  readonly holder: string;
}

/** Only the office replaces its own choice, unless the award has another holder. */
async function storeRows(tx: Tx, rows: readonly Row[]): Promise<void> {
  await sql`insert into network.award_territory as stored (award_id, label_slug, basis, holder)
    select * from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, "labelSlug" text, basis text, holder text)
    order by id
    on conflict (award_id) do update set label_slug = excluded.label_slug, basis = excluded.basis, holder = excluded.holder
    where excluded.basis = 'office' or stored.basis <> 'office' or stored.holder <> excluded.holder`.execute(
    tx,
  );
}

/** Stores the territories found since the last call. It writes nothing when there is none. */
export async function storeAttributions(ctx: Ctx): Promise<void> {
  // Without a label no award has a territory, so the awards need not be read.
  if ((await placedTerritories(ctx)).length === 0) return;
  const rows = [...(await awardTerritories(ctx))]
    .filter(([, one]) => one.isToStore)
    .map(([id, { labelSlug, basis, holder }]) => ({ id, labelSlug, basis, holder }));
  if (rows.length === 0) return;
  await runAction(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => ok(await storeRows(tx, rows)),
    events: { event: 'awards.attributed', subject, data: { count: rows.length } },
  });
}

/** `automatic` forgets what was stored, so that the rule applies to today's directories. `proposed` confirms each award's only candidate. */
export type TerritoryChoice = Pick<StoredAttribution, 'labelSlug'> | 'automatic' | 'proposed';

export function chooseTerritory(
  ctx: Ctx,
  awards: readonly AttributedAward[],
  choice: TerritoryChoice,
): Promise<Result<number, never>> {
  const rows = awards.flatMap(({ award, holder, candidates: [first, second] }): Row | [] => {
    const row = { id: award.id, holder, basis: 'office' } as const;
    if (choice === 'proposed') return first && !second ? { ...row, labelSlug: first } : [];
    return { ...row, labelSlug: choice === 'automatic' ? null : choice.labelSlug };
  });
  const ids = rows.map((one) => one.id);
  return runAction<number>(ctx, {
    allowed: office,
    once: null,
    work: async (tx) => {
      if (choice === 'automatic')
        await sql`delete from network.award_territory where award_id = any(${ids}::uuid[])`.execute(tx);
      else await storeRows(tx, rows);
      return ok(ids.length);
    },
    events: () =>
      choice === 'automatic'
        ? { event: 'awards.territory_reset', subject, data: { awards: ids } }
        : [...Map.groupBy(rows, (one) => one.labelSlug)].map(([label, own]) => ({
            event: 'awards.territory_chosen',
            subject,
            data: { awards: own.map((one) => one.id), label },
          })),
  });
}
