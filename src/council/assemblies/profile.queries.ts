import { sql } from 'kysely';
import { correctedContent, withContent } from '#evidence/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import type { ProfileName, ProfileRules, SemesterReading, Statutes } from '../law/profile.rules.ts';
import { profiles, rulesOf } from '../law/profiles.rules.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import type { NewAssembly } from './new-assembly.rules.ts';

/**
 * The rules that an assembly's profile makes, with the clauses of its statutes where it is an association, and the reading
 * of « semester » that it keeps where the law asks for one.
 */
export async function readRules(
  db: ReadDb<ProfileTables>,
  assembly: { readonly id: string; readonly profile: ProfileName },
): Promise<ProfileRules> {
  const { id, profile } = assembly;
  if (profile !== 'association')
    return rulesOf(profile, null, (await readSemesterReading(db, assembly)).kept);
  return rulesOf(profile, await currentStatutes(db, id));
}

/** The kind of the corrections of an assembly's seats, profile and statutes. */
export const legalProfileKind = 'council/legal-profile';

/** The clauses declared at the assembly's creation, or by its latest correction. */
async function currentStatutes(db: ReadDb<ProfileTables>, id: string): Promise<Statutes | null> {
  const { first, correction } = await db
    .selectFrom('council.assembly')
    .select(
      sql<Statutes | null>`(select json_build_object('quorum', quorum, 'majority', majority, 'castingVote', casting_vote, 'article', article)
        from council.statutes where assembly_id = assembly.id)`.as('first'),
    )
    .select(correctedContent(legalProfileKind, 'assembly.id').as('correction'))
    .where('id', '=', id)
    .executeTakeFirstOrThrow();
  return withContent({ statutes: first }, correction).statutes;
}

/** What the form that creates an assembly asks for, as it stands. `seats` is the number before any renewal. */
export async function readLegalProfile(db: ReadDb<ProfileTables>, id: string): Promise<NewAssembly> {
  const { rows } = await sql<Omit<NewAssembly, 'statutes'>>`
    select name, seats, profile, source from council.assembly where id = ${id}`.execute(db);
  return { ...present(rows[0], 'an assembly is never removed'), statutes: await currentStatutes(db, id) };
}

/** The reading that the assembly keeps, null while it never said; and how many times it said. */
export async function readSemesterReading(
  db: ReadDb<ProfileTables>,
  assembly: { readonly id: string; readonly profile: ProfileName },
): Promise<{ readonly kept: SemesterReading | null; readonly number: number }> {
  if (profiles[assembly.profile].rules.semester.value === 'not_asked') return { kept: null, number: 0 };
  const row = await db
    .selectFrom('council.semester_reading')
    .select(['reading', 'number'])
    .where('assembly_id', '=', assembly.id)
    .orderBy('number', 'desc')
    .limit(1)
    .executeTakeFirst();
  return { kept: row?.reading ?? null, number: row?.number ?? 0 };
}

export interface RulesFound {
  readonly assembly: { readonly name: string; readonly slug: string; readonly organisationId: string };
  readonly profile: ProfileName;
  readonly rules: ProfileRules;
}

/** The rules of an assembly: the one of this address, else of the reader's organisation, else the one being read. */
export async function findRules(
  ctx: Pick<Ctx, 'db' | 'council'>,
  asked: { readonly organisationId: string | null; readonly slug: string | null },
): Promise<RulesFound | null> {
  const db = ctx.db.withTables<ProfileTables>();
  const rows = await db
    .selectFrom('council.assembly')
    .select(['id', 'name', 'slug', 'organisation_id', 'profile'])
    .where((where) =>
      where.or([where('open_to', '=', 'everybody'), where('organisation_id', '=', asked.organisationId)]),
    )
    .orderBy('name')
    .orderBy('slug')
    .execute();
  const own = rows.find((row) => row.organisation_id === asked.organisationId);
  const row =
    asked.slug === null
      ? (own ?? rows.find((one) => one.organisation_id === ctx.council?.id))
      : rows.find((one) => one.slug === asked.slug);
  if (!row) return null;
  const { name, slug, profile, organisation_id: organisationId } = row;
  return { assembly: { name, slug, organisationId }, profile, rules: await readRules(db, row) };
}
