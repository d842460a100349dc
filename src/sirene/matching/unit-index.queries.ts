import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { forEachInSteps, runStepsWithPauses } from '#kit/base/steps.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { foldName } from '../core/fold-name.rules.ts';
import { asMayBeTold, type Establishment, type Unit } from '../units/unit.rules.ts';
import {
  asLegalUnit,
  type LegalUnit,
  type NameStarts,
  nameStarts,
  type ToldNames,
  type UnitIndex,
  unitIndexBuilder,
} from './unit-index.rules.ts';

/** How many are read at a time: enough to cost little each, few enough to hold. */
const pageSize = 20_000;

type NamesRow = Pick<Unit, 'siren' | 'acronym' | 'diffusion'> & {
  readonly legal_name: string | null;
  readonly usual_names: readonly string[];
  readonly legal_form: string | null;
};
type PlaceRow = Pick<Establishment, 'role' | 'signs' | 'postcode' | 'commune' | 'diffusion'> & {
  readonly siren: string;
  readonly trade_name: string | null;
  readonly commune_code: string | null;
};

/**
 * The names and the place of every legal unit that may be told, in the order of their SIREN, page by page: only the columns that an
 * index is made of, and no establishment that adds nothing to them, because a million whole units take minutes.
 */
export async function* readNames(ctx: Pick<Ctx, 'db'>): AsyncGenerator<readonly ToldNames[]> {
  for (let after = ''; ;) {
    const { rows: units } = await sql<NamesRow>`
      select siren, legal_name, acronym, usual_names, legal_form, diffusion from sirene.legal_unit
      where siren > ${after} and legal_form is distinct from '1000' order by siren limit ${pageSize}`.execute(
      ctx.db,
    );
    const last = units.at(-1);
    if (!last) return;
    const { rows: places } = await sql<PlaceRow>`
      select siren, role, trade_name, signs, postcode, commune, commune_code, diffusion from sirene.establishment
      where siren > ${after} and siren <= ${last.siren} and (role = 'head' or trade_name is not null or signs <> '{}')
      order by siren, (role = 'head') desc nulls last, (state = 'active') desc nulls last, siret`.execute(
      ctx.db,
    );
    const bySiren = Map.groupBy(places, (row) => row.siren);
    after = last.siren;
    yield units
      .map((row) => asMayBeTold(unitOf(row, bySiren.get(row.siren) ?? [])))
      .filter((one) => one !== null);
  }
}

function unitOf(row: NamesRow, places: readonly PlaceRow[]): Unit {
  return {
    ...unread,
    siren: row.siren,
    legalName: row.legal_name,
    acronym: row.acronym,
    usualNames: row.usual_names,
    legalForm: row.legal_form,
    diffusion: row.diffusion,
    establishments: places.map((one) => ({
      ...unread,
      siret: '',
      role: one.role,
      tradeName: one.trade_name,
      signs: one.signs,
      address: null,
      postcode: one.postcode,
      commune: one.commune,
      communeCode: one.commune_code,
      closedOn: null,
      diffusion: one.diffusion,
    })),
  };
}

/** What an index of names does not hold. */
const unread = {
  naf: null,
  naf2025: null,
  sizeBand: null,
  createdOn: null,
  state: null,
  ceasedOn: null,
  edition: { title: '', publishedOn: '' },
} as const;

/** Above this, an index would not hold in the memory of a small server. */
export const unitsMax = 1_500_000;

interface KnownUnitIndex extends UnitIndex {
  /** By the beginning of any of their names. */
  starts(): Promise<NameStarts>;
}

// Reading a million units takes seconds, and they change with an edition only: not while one is being read.
const cacheOf = memoize((_db: Ctx['db']) => createCache<KnownUnitIndex | null>(1));

/** The legal units known here, ready to be looked for by name; null when they are too many to hold. */
export async function knownUnitIndex(ctx: Pick<Ctx, 'db'>): Promise<KnownUnitIndex | null> {
  const { rows } = await sql<{ editions: string }>`
    select coalesce(string_agg(id || state || rows_read || ended_at::text, ' ' order by id), '') as editions
    from sirene.edition where ended_at is not null`.execute(ctx.db);
  return cacheOf(ctx.db).get('', rows[0]?.editions ?? '', () => readIndex(ctx));
}

/** Whether the reference holds more units than can be matched by name. */
export async function hasTooManyUnits(ctx: Pick<Ctx, 'db'>): Promise<boolean> {
  const { rows } = await sql`select 1 from sirene.legal_unit offset ${unitsMax} limit 1`.execute(ctx.db);
  return rows.length > 0;
}

async function readIndex(ctx: Pick<Ctx, 'db'>): Promise<KnownUnitIndex | null> {
  if (await hasTooManyUnits(ctx)) return null;
  const builder = unitIndexBuilder();
  for await (const page of readNames(ctx))
    await runStepsWithPauses(forEachInSteps(page, (unit) => builder.add(asLegalUnit(unit))));
  const index = await runStepsWithPauses(builder.builtInSteps());
  let starts: Promise<NameStarts> | null = null;
  return {
    ...index,
    // Sorting every name takes seconds and memory: only once somebody types.
    starts: () => {
      starts ??= runStepsWithPauses(
        nameStarts(index.units.length, (rank) => foldedNames(index.units.at(rank))),
      );
      return starts;
    },
  };
}

function foldedNames(unit: LegalUnit | undefined): string[] {
  const names = unit ? [unit.legalName, unit.acronym, ...unit.tradeNames] : [];
  return names.filter((name) => name !== '').map((name) => foldName(name));
}
