import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { letterheadOf } from '#people/public.ts';
import type { DocumentKind, SpecialClauses } from '../model/document.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import type { FundingTables } from '../model/tables.ts';

type Db = Pick<Ctx, 'db'>;

export interface IssuedDocument {
  readonly id: string;
  readonly kind: DocumentKind;
  /** Of an amendment. */
  readonly number: number | null;
  readonly day: string;
}

/** Oldest first. Checks no right. */
export function documentsOf({ db }: Db, applicationId: string): Promise<IssuedDocument[]> {
  return db
    .withTables<FundingTables>()
    .selectFrom('funding.document')
    .select(['id', 'kind', 'number', 'on_day as day'])
    .where('application_id', '=', applicationId)
    .orderBy('seq')
    .execute();
}

/** Letters, agreements, amendments and statements: each has its stored text, and the letterhead of its day. */
export const awardDocument: IssuedKind = {
  name: 'funding.document',
  issued: `select id::text, '', at from funding.document`,
  formats: ['pdf', 'docx'],
  hasOwnLanguage: true,
  describe: async (ctx, { record }) => {
    const { content, organisation_id, at } = await ctx.db
      .withTables<FundingTables>()
      .selectFrom('funding.document')
      .select(['content', 'organisation_id', 'at'])
      .where('id', '=', record)
      .executeTakeFirstOrThrow();
    return { document: { ...content, at }, head: await letterheadOf(ctx, organisation_id, at) };
  },
};

/** The language of the last agreement, or else of the last letter. French for an award that has neither. */
export async function agreementLang({ db }: Db, applicationId: string): Promise<Lang> {
  const { rows } = await sql<{ lang: Lang }>`select content ->> 'lang' as lang from funding.document
    where application_id = ${applicationId} and kind in ('agreement', 'award_letter')
    order by kind = 'agreement' desc, seq desc limit 1`.execute(db);
  return rows[0]?.lang ?? 'fr';
}

/** Null for an award letter from before they were kept with it. */
export async function lastClauses({ db }: Db, applicationId: string): Promise<SpecialClauses | null> {
  const { rows } = await sql<{ clauses: SpecialClauses | null }>`select content -> 'clauses' as clauses
    from funding.document where application_id = ${applicationId} and kind = 'award_letter'
    order by seq desc limit 1`.execute(db);
  return rows[0]?.clauses ?? null;
}

/** The person behind each review of a signed copy, oldest first. */
export async function copyReviewers({ db }: Db, applicationId: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select author_id as id from journal.entry
    where subject = ${applicationSubject(applicationId)} and event in ('signed_copy.reviewed', 'signed_copy.reopened')
    order by seq`.execute(db);
  return rows.map((row) => row.id);
}
