import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import { publicStates } from '../../../model/support-window.rules.ts';
import { isKnownTo, publicEyes } from '../../candidatures/queries.ts';
import { storedRequests } from '../requests/queries.ts';
import { byName, groupedBySupporter, type Supporters, supportersOf } from './rules.ts';

const isPublic = sql`candidature.state = any(${publicStates}::text[]) and ${isKnownTo(publicEyes)}`;

/** Every page and document that counts or names a candidature's supporters reads them here. */
export async function readSupporters(ctx: Ctx, candidatureId: string): Promise<Supporters> {
  const signed = (await storedRequests(ctx, candidatureId)).filter(({ state }) => state === 'signed');
  const { rows } =
    await sql`select from label.candidature where id = ${candidatureId} and ${isPublic}`.execute(ctx.db);
  return supportersOf(signed, rows.length > 0);
}

/** The same supporters by name, for the letters of one version. Its readers see every name, whatever may be public. */
export async function bySupporter<
  Letter extends { readonly invitationId: string; readonly structureName: string },
>(ctx: Ctx, candidatureId: string, letters: readonly Letter[]): Promise<Letter[][]> {
  const requests = letters.length > 1 ? await storedRequests(ctx, candidatureId) : [];
  const signed = letters.map((letter) => ({
    actorSlug: null,
    ...requests.find((one) => one.invitationId === letter.invitationId),
    structureName: letter.structureName,
    letter,
  }));
  const sorted = signed.toSorted(byName);
  const groups = groupedBySupporter(signed);
  const firstOf = (group: typeof signed): number => sorted.findIndex((one) => group.includes(one));
  return groups.sort((a, b) => firstOf(a) - firstOf(b)).map((group) => group.map((one) => one.letter));
}

export interface AlsoSupported {
  readonly slug: string;
  readonly title: Said;
}

/** By name, the other public candidatures that name this organisation among their supporters. */
export async function alsoSupported(
  ctx: Ctx,
  exceptCandidatureId: string,
  names: readonly string[],
): Promise<ReadonlyMap<string, readonly AlsoSupported[]>> {
  if (names.length === 0) return new Map();
  const { rows } = await sql<AlsoSupported & { id: string; signed: string[] }>`
    select candidature.id, slug, jsonb_build_object('fr', title_fr, 'en', title_en) as title, array_agg(distinct structure_name) as signed
    from label.candidature join label.letter on candidature_id = candidature.id
    where candidature.id <> ${exceptCandidatureId} and ${isPublic} group by candidature.id order by title_fr, slug`.execute(
    ctx.db,
  );
  const among = (others: readonly string[]): string[] => [
    ...new Set(others.flatMap((other) => names.filter((name) => isSameOrganisation(name, other)))),
  ];
  const found: (AlsoSupported & { name: string })[] = [];
  for (const { id, slug, title } of rows.filter(({ signed }) => among(signed).length > 0)) {
    const named = (await readSupporters(ctx, id)).named.map((one) => one.structureName);
    found.push(...among(named).map((name) => ({ name, slug, title })));
  }
  return Map.groupBy(found, (one) => one.name);
}

/** The requests whose letter was signed with its text to be published, and that may no longer be named. */
export async function hiddenPublishedLetters(ctx: Ctx, candidatureId: string): Promise<string[]> {
  const requests = await storedRequests(ctx, candidatureId);
  const signed = requests.filter(({ state }) => state === 'signed');
  const named = new Set(supportersOf(signed, true).named.flatMap((one) => one.letters));
  return requests.filter((one) => one.isTextPublished && !named.has(one)).map((one) => one.invitationId);
}
