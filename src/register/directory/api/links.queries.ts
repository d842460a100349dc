import { type RawBuilder, sql } from 'kysely';
import type { Page, PageRequest } from '#kit/api/paging.ts';

import { isId } from '#kit/base/ids.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { RelationType } from '#register/actors/core/vocabulary.rules.ts';

interface LinkRow {
  readonly id: string;
  readonly actorId: string;
  readonly type: RelationType;
  readonly targetId: string;
  readonly targetName: string;
  readonly since: string | null;
  readonly until: string | null;
  readonly public: boolean;
  readonly source: string;
}

interface LinkFilters {
  /** At either end. */
  readonly actorIds?: readonly string[] | undefined;
  readonly type?: RelationType | undefined;
}

const columns = sql`r.id, r.from_id as "actorId", r.type, r.to_id as "targetId", t.name as "targetName", r.from_date as since,
  r.until_date as until, f.visibility = 'public' and t.visibility = 'public' as public,
  (select title from register.source where id = r.source_id) as source`;

function fromLinks(ctx: Reader): RawBuilder<unknown> {
  return sql`from register.standing_relation as r join register.actor as f on f.id = r.from_id join register.actor as t on t.id = r.to_id
    where ${owned(ctx, 'f')} and f.state = 'listed' and t.state = 'listed' and (${owned(ctx, 't')} or t.visibility = 'public')`;
}

export async function findLinkRow(ctx: Reader, id: string): Promise<LinkRow | null> {
  const { rows } = await sql<LinkRow>`select ${columns} ${fromLinks(ctx)} and r.id = ${id}::uuid`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

export async function linkPage(
  ctx: Reader,
  { actorIds, type }: LinkFilters,
  { after, limit, only }: PageRequest,
): Promise<Page<LinkRow>> {
  const conditions = [
    actorIds && sql`(r.from_id = any(${actorIds}::uuid[]) or r.to_id = any(${actorIds}::uuid[]))`,
    type && sql`r.type = ${type}`,
    only && sql`r.id = any(${[...only]}::uuid[])`,
  ];
  const matching = sql.join([fromLinks(ctx), ...conditions.filter((one) => one !== undefined)], sql` and `);
  const isLater = after === null ? sql`true` : sql`r.id > ${isId(after) ? after : null}::uuid`;
  const counted = await sql<{ total: number }>`select count(*)::int as total ${matching}`.execute(ctx.db);
  const { rows } =
    await sql<LinkRow>`select ${columns} ${matching} and ${isLater} order by r.id limit ${limit + 1}`.execute(
      ctx.db,
    );
  const last = rows.length > limit ? (rows[limit - 1]?.id ?? null) : null;
  return { items: rows.slice(0, limit), total: counted.rows[0]?.total ?? 0, last };
}
