import { sql } from 'kysely';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { type NafNomenclature, naf2025Codes, nafSection, referenceStanding } from '#sirene/public.ts';

export interface ActorActivity {
  readonly slug: string;
  readonly name: string;
  readonly code: string;
}

export interface Activities {
  /** Each section of this nomenclature that somebody is in, by letter; null for codes of no section. */
  readonly sections: ReadonlyMap<string | null, readonly ActorActivity[]>;
  /** How many listed actors have a code in it, of how many. */
  readonly known: number;
  readonly listed: number;
}

/**
 * Listed actors by the section of their unit's activity, in one nomenclature alone: the same letter is not the same trade in another
 * one.
 */
export async function listActivities(ctx: Reader, nomenclature: NafNomenclature): Promise<Activities> {
  return keptActivities(ctx, nomenclature, (await referenceStanding(ctx))?.fingerprint ?? null);
}

// A new Sirene edition is no action of the register, so its fingerprint is part of the cache key.
const keptActivities = keptByArguments(
  (ctx: Reader, nomenclature: NafNomenclature, _editions: string | null) => readActivities(ctx, nomenclature),
);

/** The codes that the team recorded. Where it recorded an activity but no NAF 2025 code yet, that code is Sirene's. */
async function actorActivities(ctx: Reader, nomenclature: NafNomenclature): Promise<ActorActivity[]> {
  const { rows } = await sql<{ slug: string; name: string; siren: string; code: string | null }>`
    select a.slug, a.name, a.siren,
      (array_agg(r.content order by r.rank desc) filter (where r.nomenclature = ${nomenclature}))[1] as code
    from register.standing_reading as r join register.actor as a on a.id = r.actor_id and a.siren = r.siren
    where r.aspect = 'activity' and ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')}
    group by a.id order by a.sort_name collate "C", a.slug collate "C"`.execute(ctx.db);
  const lacking = rows.filter((row) => row.code === null).map((row) => row.siren);
  const inSirene = nomenclature === 'NAF2025' ? await naf2025Codes(ctx, lacking) : null;
  return rows.flatMap(({ slug, name, siren, code: recorded }) => {
    const code = recorded ?? inSirene?.get(siren);
    return code === undefined ? [] : [{ slug, name, code }];
  });
}

async function readActivities(ctx: Reader, nomenclature: NafNomenclature): Promise<Activities> {
  const rows = await actorActivities(ctx, nomenclature);
  const sections = Map.groupBy(rows, (row) => nafSection({ code: row.code, nomenclature }));
  return {
    sections: new Map([...sections].sort(([a], [b]) => ((a ?? '~') < (b ?? '~') ? -1 : 1))),
    known: rows.length,
    listed: (await listedRows(ctx)).length,
  };
}
