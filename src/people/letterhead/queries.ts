import { buffer } from 'node:stream/consumers';
import type { Ctx } from '#kit/context/ctx.ts';
import { isTestCopy } from '#kit/context/site-mode.ts';
import type { Letterhead } from '#kit/pdf/pdf-document.ts';
import { blankLetterhead, markedAsTestCopy, type SavedLetterhead } from './rules.ts';
import type { LetterheadTables } from './tables.ts';

type Reader = Pick<Ctx, 'db' | 'files'>;

/** What the organisation had saved at that moment, or last. */
export async function savedLetterhead(
  ctx: Pick<Ctx, 'db'>,
  organisationId: string,
  at?: Date,
): Promise<SavedLetterhead> {
  let query = ctx.db
    .withTables<LetterheadTables>()
    .selectFrom('people.letterhead')
    .select('content')
    .where('organisation_id', '=', organisationId);
  if (at) query = query.where('at', '<=', at);
  const row = await query.orderBy('seq', 'desc').limit(1).executeTakeFirst();
  return row?.content ?? blankLetterhead;
}

/**
 * The letterhead of a document that this organisation issues. Give `issuedAt` for an issued document, which may be
 * rendered later: it gets the letterhead and the name of that moment.
 */
export async function letterheadOf(
  ctx: Reader,
  organisationId: string | null,
  issuedAt?: Date,
): Promise<Letterhead> {
  const head =
    organisationId === null
      ? { ...blankLetterhead, name: '', logo: null }
      : await readLetterhead(ctx, organisationId, issuedAt);
  return (await isTestCopy(ctx, issuedAt)) ? markedAsTestCopy(head) : head;
}

/** The same for a document of the programme as a whole, which its office issues, or else the instance. */
export async function programmeLetterhead(ctx: Reader, issuedAt?: Date): Promise<Letterhead> {
  return letterheadOf(ctx, await programmeIssuerId(ctx), issuedAt);
}

export async function programmeIssuerId(ctx: Pick<Ctx, 'db'>): Promise<string | null> {
  const issuer = await ctx.db
    .withTables<LetterheadTables>()
    .selectFrom('people.organisation')
    .select('id')
    .where('kind', 'in', ['programme_office', 'instance'])
    .orderBy((eb) => eb('kind', '=', 'instance'))
    .orderBy('id')
    .executeTakeFirst();
  return issuer?.id ?? null;
}

export async function readLetterhead(ctx: Reader, organisationId: string, at?: Date): Promise<Letterhead> {
  const { title, logo, ...texts } = await savedLetterhead(ctx, organisationId, at);
  const stream = logo === null ? null : await ctx.files.get(logo);
  return {
    ...texts,
    logo: stream && (await buffer(stream)),
    name: title || (await organisationNameAt(ctx, organisationId, at)),
  };
}

export async function organisationNameAt(ctx: Reader, organisationId: string, at?: Date): Promise<string> {
  const db = ctx.db.withTables<LetterheadTables>();
  const former =
    at &&
    (await db
      .selectFrom('people.former_title')
      .select('title')
      .where('organisation_id', '=', organisationId)
      .where('ended_at', '>', at)
      .orderBy('seq')
      .executeTakeFirst());
  if (former) return former.title;
  const current = await db
    .selectFrom('people.organisation')
    .select('name')
    .where('id', '=', organisationId)
    .executeTakeFirst();
  return current?.name ?? '';
}
