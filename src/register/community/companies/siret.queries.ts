// What the site knows of a SIRET, and the SIRET of a company.
import { sql } from 'kysely';
import { countriesAbroad } from '#kit/base/registration.ts';
import { isCompanyRole } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { UnitFacts } from '#kit/questionnaire/prefill.ts';
import { overseasDepartments } from '#register/actors/core/country.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { listedFor, publicReader } from '#register/actors/core/visibility.queries.ts';
import { findUnits, unitFacts } from '#sirene/public.ts';
import type { ListedCompany } from './company.rules.ts';

interface Listed {
  readonly name: string;
  readonly town: string | null;
  readonly createdOn: string | null;
}

/** What a SIRET fills in on a form: Sirene's public data, completed by the directory's. A team-only company is told only to its own people. */
export async function siretFacts({ ctx, viewer, lang }: Visit, siret: string): Promise<UnitFacts | null> {
  const ownIds = viewer.mandates.filter((one) => isCompanyRole(one.role)).map((one) => one.organisationId);
  const isOwn = sql`a.id in (select register.survivor(own) from unnest(${ownIds}::uuid[]) as own)`;
  const { rows } = await sql<Listed>`
    select a.name, case when length(a.active_from) = 10 then a.active_from end as "createdOn",
      coalesce((select max(commune) from register.standing_site where actor_id = a.id and siret = ${siret}), a.commune) as town
    from register.actor as a
    where a.siren = ${siret.slice(0, 9)} and (${listedFor(publicReader(ctx), 'a')} or (a.state = 'listed' and ${isOwn}))
    order by ${isOwn} desc, a.id limit 1`.execute(ctx.db);
  const [listed, unit] = [rows[0], await unitFacts(ctx, siret, lang)];
  if (!listed) return unit;
  return {
    ...unit,
    name: unit?.name ?? listed.name,
    town: unit?.town ?? listed.town,
    createdOn: unit?.createdOn ?? listed.createdOn,
  };
}

/** Its head office's, according to Sirene, or else that of its only site in the directory. */
export async function companySiret(ctx: Reader, { id, sirens }: ListedCompany): Promise<string | null> {
  const [siren] = sirens;
  if (siren === undefined) return null;
  const [unit] = await findUnits(ctx, [siren], 'as kept');
  const head = unit?.establishments.find((one) => one.role === 'head');
  if (head) return head.siret;
  const { rows } = await sql<{ siret: string }>`select distinct siret from register.standing_site
    where actor_id = ${id} and left(siret, 9) = ${siren} and until_date is null`.execute(ctx.db);
  return rows.length === 1 ? (rows[0]?.siret ?? null) : null;
}

/** Where the directory places a company without a SIREN, if companies there have another kind of number. */
export async function registrationCountry(
  ctx: Reader,
  { id, sirens }: ListedCompany,
): Promise<string | null> {
  if (sirens.length > 0) return null;
  const { rows } = await sql<{ country: string | null; commune: string | null }>`
    select country, commune_code as commune from register.actor where id = ${id}`.execute(ctx.db);
  const [place] = rows;
  const overseas = Object.entries(overseasDepartments).find(([, code]) => place?.commune?.startsWith(code));
  const country = overseas?.[0] ?? place?.country;
  return country && countriesAbroad().includes(country) ? country : null;
}
