import { sql } from 'kysely';
import { signedUpOrganisations } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  isSlugOfName,
  listOrganisations,
  type Organisation,
  organisationSlug,
  teamOf,
} from '#people/public.ts';

/** The territories that have this name or had it first, whatever its case, accents and punctuation. */
export async function territoriesNamed(ctx: Pick<Ctx, 'db'>, name: string): Promise<Organisation[]> {
  const slug = organisationSlug(name);
  return (await listOrganisations(ctx)).filter(
    (one) =>
      one.kind === 'territory' &&
      (slug === '' ? one.name === name : isSlugOfName(one.slug, name) || organisationSlug(one.name) === slug),
  );
}

/** A territory that signed up and has no team left does not hold its name: it may have been a stranger's. */
export async function isTerritoryNameTaken(ctx: Pick<Ctx, 'db' | 'now'>, name: string): Promise<boolean> {
  const namesakes = await territoriesNamed(ctx, name);
  if (namesakes.length === 0) return false;
  const signedUp = new Set((await signedUpOrganisations(ctx, null)).map((one) => one.organisationId));
  for (const { id } of namesakes) if (!signedUp.has(id) || (await teamOf(ctx, id)).length > 0) return true;
  return false;
}

/** Two sign-ups under one name get the same slug, so the database refuses the second. */
export async function freeTerritorySlug(ctx: Pick<Ctx, 'db'>, name: string): Promise<string> {
  const taken = new Set((await listOrganisations(ctx)).map((one) => one.slug));
  const base = organisationSlug(name) || 'territoire';
  let slug = base;
  for (let rank = 2; taken.has(slug); rank++) slug = `${base}-${rank}`;
  return slug;
}

/** The territories that filed a dossier with this programme. */
export async function territoriesThatFiled(ctx: Pick<Ctx, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select distinct organisation_id as id from label.candidature
    where known_from <> 'never' and exists (select from label.deposit where candidature_id = candidature.id)`.execute(
    ctx.db,
  );
  return new Set(rows.map((one) => one.id));
}
