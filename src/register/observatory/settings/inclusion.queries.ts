import { sql } from 'kysely';
import { prepared } from '#kit/db/connection.ts';
import { readSource, type SourceJson } from '#register/actors/actors/actor.queries.ts';
import type { ActorName, FactSource, Mark } from '#register/actors/core/actor.rules.ts';
import { cachedRows, type Those } from '#register/actors/core/cache.queries.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { byName, countIn } from '#register/actors/core/listed.queries.ts';
import { actorIdOf, owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { type InclusionReason, inclusionReasons } from '#register/actors/model/inclusion.rules.ts';

/** What a list of the perimeter can be asked for: a reason, those without one, those with a code of activity alone. */
export const perimeterParts = [...codesOf(inclusionReasons), 'none', 'activity_alone'] as const;
export type PerimeterPart = InclusionReason | 'none' | 'activity_alone';

export interface Perimeter {
  readonly total: number;
  readonly counts: Readonly<Record<PerimeterPart, number>>;
  /** Actors of the part that was asked for, one page of them, in order of names. */
  readonly actors: readonly ActorName[];
}

interface PartsRow extends ActorName {
  readonly id: string;
  readonly sortName: string;
  readonly parts: readonly PerimeterPart[];
}

const partsRows = cachedRows(
  async (ctx: Reader, those: Those): Promise<PartsRow[]> => {
    const { rows } = await sql<PartsRow>`with stated as materialized (
        select actor_id, array_agg(distinct reason order by reason) as reasons from register.actor_inclusion
        where ${those('actor_id')} group by actor_id)
      select a.id, a.slug, a.name, a.sort_name as "sortName", case when s.reasons is null then array['none']
        when s.reasons = '{activity}' then array['activity', 'activity_alone'] else s.reasons end as parts
      from register.actor as a left join stated as s on s.actor_id = a.id
      where ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')} and ${those('a.id')}`.execute(ctx.db);
    return rows;
  },
  { compare: byName },
);

/** How many actors each reason lists, and those of one part. */
export const perimeter = keptByArguments(readPerimeter);

async function readPerimeter(ctx: Reader, asked: PerimeterPart): Promise<Perimeter> {
  const rows = await partsRows(ctx);
  const counts = new Map<PerimeterPart, number>();
  for (const { parts } of rows) for (const part of parts) countIn(counts, part);
  const actors = rows.filter(({ parts }) => parts.includes(asked));
  return {
    total: rows.length,
    counts: Object.fromEntries(perimeterParts.map((part) => [part, counts.get(part) ?? 0])) as Record<
      PerimeterPart,
      number
    >,
    actors,
  };
}

/** A reason of an actor, with where it was read, and whether it was stated or comes from its links. */
export interface ToldInclusion {
  readonly reason: string;
  readonly detail: string | null;
  readonly source: FactSource;
  readonly mark: Mark;
  readonly knownBy: 'stated' | 'link';
}

/** Why an actor is listed, each reason with its source. */
export async function actorInclusion(ctx: Reader, slug: string): Promise<ToldInclusion[]> {
  const { rows } = await sql<Omit<ToldInclusion, 'source'> & { readonly source: SourceJson }>`
    ${prepared} select i.reason, i.detail, to_jsonb(s) as source, i.mark, i.known_by as "knownBy"
    from register.actor_inclusion as i join register.source as s on s.id = i.source_id
    where i.actor_id = ${actorIdOf(slug)} order by i.known_by desc, i.reason, i.detail, s.slug`.execute(
    ctx.db,
  );
  return rows.map(({ source, ...row }) => ({ ...row, source: readSource(source) }));
}
