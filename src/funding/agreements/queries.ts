import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import type { DocumentFormat, DocumentKind } from '../model/document.rules.ts';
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

/** Drawn from the stored text, under the letterhead of the day of issue: the PDF has the same bytes each time. */
export async function documentFile(
  ctx: Pick<Ctx, 'db' | 'files'>,
  id: string,
  format: DocumentFormat,
): Promise<Uint8Array> {
  const { content, organisation_id, at } = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.document')
    .select(['content', 'organisation_id', 'at'])
    .where('id', '=', id)
    .executeTakeFirstOrThrow();
  const render = format === 'pdf' ? renderPdf : renderDocx;
  return render({ ...content, at }, await letterheadOf(ctx, organisation_id, at));
}

/** The language of the last agreement, or else of the last letter. French for an award that has neither. */
export async function agreementLang({ db }: Db, applicationId: string): Promise<Lang> {
  const { rows } = await sql<{ lang: Lang }>`select content ->> 'lang' as lang from funding.document
    where application_id = ${applicationId} and kind in ('agreement', 'award_letter')
    order by kind = 'agreement' desc, seq desc limit 1`.execute(db);
  return rows[0]?.lang ?? 'fr';
}
