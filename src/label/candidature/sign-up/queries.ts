import { sql } from 'kysely';
import { signedUpOrganisations, type Unclaimed } from '#intake/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  isSlugOfName,
  listOrganisations,
  type Organisation,
  organisationSlug,
  ownSites,
  teamOf,
} from '#people/public.ts';
import { matchesOf } from '../territories/names.rules.ts';
import { readTerritories } from '../territories/queries.ts';
import { entryIds } from '../territories/rules.ts';

/** The territories that have this name or had it, whatever its case, accents and punctuation. */
export async function territoriesNamed(ctx: Pick<Ctx, 'db'>, name: string): Promise<Organisation[]> {
  const slug = organisationSlug(name);
  const known = matchesOf((await readTerritories(ctx)).all, name).same.flatMap(entryIds);
  return (await listOrganisations(ctx)).filter(
    (one) =>
      one.kind === 'territory' &&
      (known.includes(one.id) ||
        (slug === ''
          ? one.name === name
          : isSlugOfName(one.slug, name) || organisationSlug(one.name) === slug)),
  );
}

/** A territory that signed up and has no team left and no label does not hold its name: it may have been a stranger's. */
export async function isTerritoryNameTaken(ctx: Pick<Ctx, 'db' | 'now'>, name: string): Promise<boolean> {
  const namesakes = await territoriesNamed(ctx, name);
  if (namesakes.length === 0) return false;
  const signedUp = new Set((await signedUpOrganisations(ctx, null)).map((one) => one.organisationId));
  const { byId } = await readTerritories(ctx);
  for (const { id } of namesakes)
    if (!signedUp.has(id) || byId.get(id)?.labels.length || (await teamOf(ctx, id)).length > 0) return true;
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

/** The territories that the office recorded or labelled, and that have no team. Those like this name come first. */
export async function unclaimedTerritories(ctx: Pick<Ctx, 'db' | 'now'>, name: string): Promise<Unclaimed[]> {
  const [{ all }, closed] = [await readTerritories(ctx), await ownSites(ctx)];
  const signedUp = new Set((await signedUpOrganisations(ctx, null)).map((one) => one.organisationId));
  const { rows } = await sql<{ id: string }>`select organisation_id as id from people.mandate
    where organisation_id = any(${all.flatMap(entryIds)}::uuid[]) and (ends_on is null or ends_on > ${civilDay(ctx.now())})
    union select organisation_id from people.main_organisation`.execute(ctx.db);
  const held = new Set(rows.map((row) => row.id));
  const free = all.filter(
    (one) =>
      !entryIds(one).some((id) => held.has(id)) &&
      (one.labels.length > 0 || (closed.has(one.id) && !signedUp.has(one.id))),
  );
  const { same, alike } = matchesOf(free, name);
  return [...new Set([...same, ...alike, ...free])].map((one) => ({
    id: one.id,
    name: one.name,
    match: same.includes(one) ? 'same' : alike.includes(one) ? 'alike' : null,
  }));
}
