import { setImmediate } from 'node:timers/promises';
import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { forEachInSteps, runStepsWithPauses } from '#kit/base/steps.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findActors } from '#register/actors/actors/actor.queries.ts';
import { formerNamesOf } from '#register/actors/actors/former-names.queries.ts';
import { cachedRows, type Those } from '#register/actors/core/cache.queries.ts';
import { keptUntilAct } from '#register/actors/core/last-change.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { kinds } from '#register/actors/core/vocabulary.rules.ts';
import type { ServiceName } from '#register/actors/model/entity-types.rules.ts';
import {
  type Candidate,
  findKnownUnits,
  foldName,
  formatSiren,
  frenchTerritories,
  knownUnitIndex,
  type LegalUnit,
  matchName,
  type NameStarts,
  nameStarts,
  type UnitIndex,
  unitIndexBuilder,
} from '#sirene/public.ts';
import { type AskedRow, type Entity, identified, type Met, named } from './candidates.rules.ts';
import { actorValues, type KnownActor, type ToldUnit, unitEntity, unitValues } from './entities.rules.ts';

/** Every listed actor, ready to be looked for by name. A rank in `indexOf` and `startsOf` is a rank in `actors`; `bySlug` knows merged ones too. */
export interface KnownActors {
  readonly actors: readonly KnownActor[];
  readonly bySlug: ReadonlyMap<string, KnownActor>;
  readonly bySiren: ReadonlyMap<string, KnownActor>;
}

/** The listed actors as they are now. Cheap when nothing happened to the register since the last call. */
export const knownActors = keptUntilAct(readActors);

const actorRows = cachedRows(
  async (ctx: Reader, those: Those) => {
    const { rows } = await sql<KnownActor & { id: string }>`
      select id, slug, name, other_names as "otherNames", kind, siren, commune, commune_code as "communeCode", website,
        ${formerNamesOf('actor.id')} as "formerNames"
      from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    return rows;
  },
  { compare: (a, b) => compareTexts(a.slug, b.slug) },
);

/** Costly, and needed only to look for a name. */
const indexOf = memoize(async (rows: readonly KnownActor[]): Promise<UnitIndex> => {
  const builder = unitIndexBuilder();
  await runStepsWithPauses(forEachInSteps(rows, (actor) => builder.add(asUnit(actor))));
  return runStepsWithPauses(builder.builtInSteps());
});

const startsOf = memoize(
  (rows: readonly KnownActor[]): Promise<NameStarts> =>
    runStepsWithPauses(
      nameStarts(rows.length, (rank) => {
        const actor = rows[rank];
        const names = actor ? [actor.name, ...actor.otherNames, ...(actor.formerNames ?? [])] : [];
        return names.flatMap((name) => wordStarts(foldName(name)));
      }),
    ),
);

async function readActors(ctx: Reader): Promise<KnownActors> {
  const rows = await actorRows(ctx);
  const { rows: merged } = await sql<{ slug: string; into: string }>`select m.slug, a.slug as into
    from register.actor as m join register.actor as a on a.id = m.survivor_id`.execute(ctx.db);
  const bySlug = new Map(rows.map((actor) => [actor.slug, actor]));
  for (const { slug, into } of merged) {
    const actor = bySlug.get(into);
    if (actor) bySlug.set(slug, actor);
  }
  return {
    actors: rows,
    bySlug,
    bySiren: new Map(rows.flatMap((actor) => (actor.siren === null ? [] : [[actor.siren, actor] as const]))),
  };
}

/** « grenoble alpes metropole », « alpes metropole », « metropole »: people begin anywhere. */
function wordStarts(name: string): string[] {
  const words = name.split(' ');
  return words.map((_word, at) => words.slice(at).join(' '));
}

/** An actor as the matcher reads a unit: its key is the slug. */
function asUnit(actor: KnownActor): LegalUnit {
  const code = actor.communeCode ?? '';
  return {
    siren: actor.slug,
    legalName: actor.name,
    acronym: '',
    tradeNames: [...actor.otherNames, ...(actor.formerNames ?? [])],
    commune: actor.commune ?? '',
    postcode: '',
    department: code.slice(0, code.startsWith('97') ? 3 : 2),
    region: '',
    website: actor.website ?? '',
  };
}

/** The actors that each row may be. Each row is answered by itself: the others of the batch change nothing. */
export async function meetActors(
  ctx: Reader,
  rows: readonly AskedRow[],
  lang: Lang,
): Promise<readonly (readonly Met[])[]> {
  const known = await knownActors(ctx);
  const index = await indexOf(known.actors);
  const met: Met[][] = [];
  for (const row of rows) {
    met.push(actorsMeetRow(known, index, row, lang));
    // Other requests are answered between two rows.
    await setImmediate();
  }
  return met;
}

function actorsMeetRow(known: KnownActors, index: UnitIndex, row: AskedRow, lang: Lang): Met[] {
  const { candidates } = matchName(index, frenchTerritories(), row);
  const given = row.siren === null ? undefined : known.bySiren.get(row.siren);
  const bySlug = row.slug === null ? undefined : known.bySlug.get(row.slug);
  const met: Met[] = [];
  for (const actor of new Set([given, bySlug])) {
    if (!actor) continue;
    const candidate = candidates.find((one) => one.siren === actor.slug) ?? null;
    const one = identified(actorEntity(actor, lang), candidate, row);
    // A slug reads as a name: it is this actor’s, and may be what another one is called.
    met.push(actor === bySlug && row.name !== '' ? { ...one, score: 1, identity: 'unknown' } : one);
  }
  for (const candidate of candidates) {
    const actor = known.bySlug.get(candidate.siren);
    if (!actor || actor === given || actor === bySlug) continue;
    const other = row.siren !== null && actor.siren !== null && actor.siren !== row.siren;
    met.push(named(actorEntity(actor, lang), candidate, other ? 'contradicted' : 'unknown'));
  }
  return met;
}

/** The actors whose name, or a word of it, begins so; a SIREN names its own. */
export async function suggestActors(
  ctx: Reader,
  folded: string,
  siren: string | null,
  page: { readonly from: number; readonly limit: number },
  lang: Lang,
): Promise<Entity[]> {
  const known = await knownActors(ctx);
  const given = siren === null ? undefined : known.bySiren.get(siren);
  if (given) return [actorEntity(given, lang)];
  if (folded === '') return [];
  return (await startsOf(known.actors))
    .beginning(folded, page.from, page.limit)
    .flatMap((rank) => known.actors[rank] ?? [])
    .map((actor) => actorEntity(actor, lang));
}

function actorEntity(actor: KnownActor, lang: Lang): Entity {
  const { slug, name, kind, commune, siren } = actor;
  const facts = [kinds[kind][lang], commune, siren === null ? null : `SIREN ${formatSiren(siren)}`];
  return {
    id: slug,
    name,
    description: facts.filter((fact) => fact !== null).join(' · '),
    types: ['actor', kind],
  };
}

/**
 * The legal units that each row may be, among those known here: the reference that was read, and those that the actors carry,
 * by the names that the territory gives them. Null while the reference is too large to be looked through.
 */
export async function meetUnits(
  ctx: Reader,
  rows: readonly AskedRow[],
  lang: Lang,
): Promise<readonly (readonly Met[])[] | null> {
  const index = await knownUnitIndex(ctx);
  if (index === null) return null;
  const actors = await knownActors(ctx);
  const indexes = { units: index, actors: await indexOf(actors.actors) };
  const candidates = rows.map((row) => candidatesOf(indexes, actors, row));
  const wanted = rows.flatMap((row, at) => [
    ...(row.siren === null ? [] : [row.siren]),
    ...(candidates[at] ?? new Map<string, Candidate>()).keys(),
  ]);
  const told = await tellUnits(ctx, wanted);
  return rows.map((row, at) => unitsMeetRow(told, row, candidates[at] ?? new Map(), lang));
}

/** By SIREN, what the matcher makes of a row, the better of what the reference and the register say. */
function candidatesOf(
  indexes: { readonly units: UnitIndex; readonly actors: UnitIndex },
  actors: KnownActors,
  row: AskedRow,
): ReadonlyMap<string, Candidate> {
  const best = new Map<string, Candidate>();
  const keep = (siren: string, candidate: Candidate) => {
    const before = best.get(siren);
    if (!before || candidate.score > before.score) best.set(siren, candidate);
  };
  const territories = frenchTerritories();
  for (const one of matchName(indexes.units, territories, row).candidates) keep(one.siren, one);
  for (const one of matchName(indexes.actors, territories, row).candidates) {
    const siren = actors.bySlug.get(one.siren)?.siren;
    if (siren) keep(siren, one);
  }
  return best;
}

function unitsMeetRow(
  told: ReadonlyMap<string, ToldUnit>,
  row: AskedRow,
  candidates: ReadonlyMap<string, Candidate>,
  lang: Lang,
): Met[] {
  const met: Met[] = [];
  const given = row.siren === null ? undefined : told.get(row.siren);
  if (given) {
    const candidate = candidates.get(given.siren) ?? null;
    met.push(identified(unitEntity(given, lang), candidate, row));
  }
  for (const [siren, candidate] of candidates) {
    const unit = told.get(siren);
    if (!unit || unit === given) continue;
    // A SIREN that the row gives is that unit or nobody, even when it is not known here.
    met.push(named(unitEntity(unit, lang), candidate, row.siren === null ? 'unknown' : 'contradicted'));
  }
  return met;
}

/** These legal units as they may be told today: by the reference, by the register, or by both; unknown ones are absent. */
export async function tellUnits(
  ctx: Reader,
  sirens: readonly string[],
): Promise<ReadonlyMap<string, ToldUnit>> {
  const wanted = [...new Set(sirens)];
  const units = await findKnownUnits(ctx, wanted);
  const { bySiren } = await knownActors(ctx);
  const told = wanted.flatMap((siren) => {
    const unit = units.get(siren) ?? null;
    const actor = bySiren.get(siren) ?? null;
    return unit === null && actor === null ? [] : [[siren, { siren, unit, actor }] as const];
  });
  return new Map(told);
}

/** The legal units one of whose names begins so, and those of the actors that do; a SIREN names its own. */
export async function suggestUnits(
  ctx: Reader,
  folded: string,
  siren: string | null,
  page: { readonly from: number; readonly limit: number },
  lang: Lang,
): Promise<Entity[] | null> {
  const index = await knownUnitIndex(ctx);
  if (index === null) return null;
  const actors = await knownActors(ctx);
  const wanted = siren === null ? new Set<string>() : new Set([siren]);
  if (siren === null && folded !== '') {
    const until = page.from + page.limit;
    for (const rank of (await startsOf(actors.actors)).beginning(folded, 0, until)) {
      const carried = actors.actors[rank]?.siren;
      if (carried) wanted.add(carried);
    }
    for (const rank of (await index.starts()).beginning(folded, 0, until)) {
      const unit = index.units.at(rank);
      if (unit) wanted.add(unit.siren);
    }
  }
  const told = await tellUnits(ctx, [...wanted].slice(page.from, page.from + page.limit));
  return [...told.values()].map((one) => unitEntity(one, lang));
}

/** What is known of these entities, property by property; an entity that nobody knows is absent. */
export async function entityValues(
  ctx: Pick<Ctx, 'db'>,
  service: ServiceName,
  ids: readonly string[],
  publicUrl: string,
): Promise<ReadonlyMap<string, Readonly<Record<string, readonly (string | null)[]>>>> {
  if (service === 'acteurs') {
    const actors = await findActors(ctx, ids);
    return new Map([...actors].map(([slug, actor]) => [slug, actorValues(actor, publicUrl)]));
  }
  const units = await tellUnits(ctx, ids);
  return new Map([...units].map(([siren, unit]) => [siren, unitValues(unit, publicUrl)]));
}
