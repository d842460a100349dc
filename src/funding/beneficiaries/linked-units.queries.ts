// The legal units that form a single undertaking with a beneficiary: regulation (EU) 2023/2831, art. 2(2).
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import type { Application } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';

type Db = Pick<Ctx, 'db'>;

/** What the applicant declared no longer holds once an amendment has moved the award to another legal unit. */
function declaredUnits(application: Application): string[] {
  const first = approvedAmendments(application)[0]?.before.holder ?? application;
  return legalUnitOf(first) === legalUnitOf(application) ? (application.linkedSirens?.split(' ') ?? []) : [];
}

/** By application, the other units that the directory, the applicant or the manager links to it, whether the manager excludes them or not. */
export async function reachedUnits(
  { db }: Db,
  applications: readonly Application[],
): Promise<Map<string, string[]>> {
  if (applications.length === 0) return new Map();
  const asked = applications.map((one) => {
    const own = legalUnitOf(one);
    const { added = [], excluded = [] } = one.deMinimisBasis ?? {};
    const declared = declaredUnits(one);
    const units = [own, ...added, ...declared.filter((unit) => !excluded.includes(unit))];
    return { id: one.id, own, units, declared, organisation: one.organisationId, day: one.filedOn };
  });
  const { rows } = await sql<{ id: string; units: string[] }>`
    select id, array(select distinct unit from unnest(funding.linked_units(units, organisation, day) || declared) as unit
      where unit <> own order by unit) as units
    from jsonb_to_recordset(${JSON.stringify(asked)}::jsonb)
      as asked (id uuid, own text, units text[], declared text[], organisation uuid, day date)`.execute(db);
  return new Map(rows.map((row) => [row.id, row.units]));
}

/** Sets `linkedUnits` on those that declare de minimis aid and lack it. The others stay the same objects. */
export async function withLinkedUnits(ctx: Db, applications: readonly Application[]): Promise<Application[]> {
  const reached = await reachedUnits(
    ctx,
    applications.filter((one) => one.deMinimisCents !== null && !one.linkedUnits),
  );
  return applications.map((one) => {
    const linkedUnits = reached.get(one.id)?.filter((unit) => !one.deMinimisBasis?.excluded.includes(unit));
    return linkedUnits ? { ...one, linkedUnits } : one;
  });
}

/** Among applications by legal unit, those of this one's unit, then those of its linked units, marked as such. */
export function ofUndertaking(
  application: Application,
  byUnit: ReadonlyMap<string, readonly Application[]>,
): Application[] {
  const linked = (application.linkedUnits ?? []).flatMap((unit) => byUnit.get(unit) ?? []);
  return [
    ...(byUnit.get(legalUnitOf(application)) ?? []),
    ...linked.map((one) => ({ ...one, isLinked: true })),
  ];
}
