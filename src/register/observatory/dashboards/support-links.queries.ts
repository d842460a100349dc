import { sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor, publicReader } from '#register/actors/core/visibility.queries.ts';

interface SupportLink {
  /** The accelerator's. */
  readonly siren: string;
  readonly since: PartialDate | null;
}

/** By slug, the accelerators with a SIREN that incubated or accelerated each of the territory's organisations. Both are public. */
export async function publicSupportLinks(reader: Reader): Promise<Map<string, SupportLink[]>> {
  const ctx = publicReader(reader);
  const { rows } = await sql<SupportLink & { slug: string }>`
    select f.slug, t.siren, min(r.from_date) as since from register.standing_relation as r
    join lateral (select * from register.actor where id = r.from_id limit 1) as f on ${listedFor(ctx, 'f')}
    join lateral (select * from register.actor where id = r.to_id limit 1) as t on ${listedFor(ctx, 't')}
    where r.type in ('accelerated_by', 'incubated_by') and t.siren is not null and ${owned(ctx, 'f')}
    group by 1, 2 order by 2`.execute(ctx.db);
  return new Map(
    [...Map.groupBy(rows, (row) => row.slug)].map(([slug, own]) => [
      slug,
      own.map(({ siren, since }) => ({ siren, since })),
    ]),
  );
}
