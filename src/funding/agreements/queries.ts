import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { letterheadOf } from '#people/public.ts';
import type { DocumentKind } from '../model/document.rules.ts';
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
