import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { GovernanceContent } from '../../model/governance.rules.ts';
import { type LabelRequest, labelRequestOf } from '../../model/label-request.rules.ts';

interface Row {
  readonly id: string;
  readonly edition_id: string;
  readonly variant: string | null;
  readonly governance: GovernanceContent | null;
}

/**
 * By candidature id: the label that its last filed version asks for, and the result of each rule. Checks no right.
 * A version filed before release 0.9 does not hold its label, so the candidature's is taken.
 */
export async function labelRequests(
  ctx: Pick<Ctx, 'db'>,
  candidatureIds: readonly string[],
): Promise<Map<string, LabelRequest>> {
  const { rows } = await sql<Row>`
    select c.id, c.edition_id, coalesce(filed.content #>> '{label,key}', c.variant) as variant,
      filed.content -> 'governance' as governance
    from label.candidature as c left join lateral (
      select content from label.deposit where candidature_id = c.id order by number desc limit 1) as filed on true
    where c.id = any(${candidatureIds}::uuid[])`.execute(ctx.db);
  const editions = await sql<Pick<CallContent, 'variants' | 'rules'> & { id: string }>`
    select id, coalesce(content -> 'variants', '[]') as variants, coalesce(content -> 'rules', '[]') as rules
    from label.edition where id = any(${[...new Set(rows.map((row) => row.edition_id))]}::uuid[])`.execute(
    ctx.db,
  );
  const calls = new Map(editions.rows.map((one) => [one.id, one]));
  return new Map(
    rows.map((row) => {
      const call = present(calls.get(row.edition_id), 'a candidature has its call');
      return [row.id, labelRequestOf(call, row.variant, row.governance)];
    }),
  );
}

export async function findLabelRequest(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<LabelRequest> {
  return present((await labelRequests(ctx, [candidatureId])).get(candidatureId), 'the candidature exists');
}
