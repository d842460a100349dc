import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { reportPermissions } from '../core/permissions.ts';
import { type Draft, type Printed, reportsTopic } from '../core/rules.ts';

const allowed = those(reportPermissions, 'annual_report.manage');

const ownerOf = (ctx: Ctx): string => found(ctx.territory).id;
const subjectOf = (ctx: Ctx, key: number): string => `reports/report/${ownerOf(ctx)}-${key}`;

/** `editedKey` is that of the draft that this one replaces; null for a new one. Answers its key. */
export function saveDraft(
  ctx: Ctx,
  editedKey: number | null,
  { values: { key, settings }, once }: Submitted<Draft>,
): Promise<Result<number, 'YEAR_TAKEN' | Repeated>> {
  return runAction<number, 'YEAR_TAKEN'>(ctx, {
    allowed,
    once,
    events: { event: 'annual_report.saved', subject: subjectOf(ctx, key) },
    constraints: { draft_once_a_year: 'YEAR_TAKEN' },
    work: async (tx) => {
      const json = sql`${JSON.stringify(settings)}::jsonb`;
      const { rows } = await sql`update reports.draft set year = ${key}, settings = ${json}
        where territory_id = ${ownerOf(ctx)} and year = ${editedKey}::int returning 1`.execute(tx);
      if (rows.length === 0)
        await sql`insert into reports.draft (territory_id, year, settings) values (${ownerOf(ctx)}, ${key}, ${json})`.execute(
          tx,
        );
      return ok(key);
    },
  });
}

export function deleteDraft(ctx: Ctx, key: number, once: string): Promise<Result<null, Repeated>> {
  return runAction<null>(ctx, {
    allowed,
    once,
    events: { event: 'annual_report.draft_deleted', subject: subjectOf(ctx, key) },
    work: async (tx) => {
      await sql`delete from reports.draft where territory_id = ${ownerOf(ctx)} and year = ${key}`.execute(tx);
      return ok(null);
    },
  });
}

interface Publication extends Printed, Draft {
  readonly publishedAt: Date;
  /** How many editions the territory had when the content was worked out. */
  readonly editionsSeen: number;
  /** Null for the example's report only. */
  readonly pdf: Said<Uint8Array> | null;
  readonly docx?: Said<Uint8Array> | null;
}

/** Refused if the draft was edited, or another edition published, since the content was worked out. */
export async function publishReport(
  ctx: Ctx,
  { key, settings, content, number, reason, publishedAt, editionsSeen, pdf, docx = null }: Publication,
  once: string,
): Promise<Result<null, 'REPORT_CHANGED' | Repeated>> {
  for (const bytes of Object.values(pdf ?? {})) await ctx.files.put(sha256(bytes), bytes, mediaTypes.pdf);
  for (const bytes of Object.values(docx ?? {})) await ctx.files.put(sha256(bytes), bytes, mediaTypes.docx);
  return runAction<null, 'REPORT_CHANGED'>(ctx, {
    allowed,
    once,
    events: {
      event: 'annual_report.published',
      subject: subjectOf(ctx, key),
      data: { edition: number },
      topic: reportsTopic,
    },
    constraints: { edition_rank_once: 'REPORT_CHANGED', edition_number_once: 'REPORT_CHANGED' },
    work: async (tx) => {
      const json = sql`${JSON.stringify(settings)}::jsonb`;
      const { rows } = await sql`delete from reports.draft
        where territory_id = ${ownerOf(ctx)} and year = ${key} and settings = ${json} returning 1`.execute(
        tx,
      );
      if (rows.length === 0) return refuse('REPORT_CHANGED');
      await sql`insert into reports.edition (id, territory_id, rank, year, number, settings, content, reason, pdf_fr_sha256,
          pdf_en_sha256, docx_fr_sha256, docx_en_sha256, published_at)
        values (${newId(publishedAt)}, ${ownerOf(ctx)}, ${editionsSeen + 1}, ${key}, ${number}, ${json},
          ${JSON.stringify(content)}::jsonb, ${reason}, ${pdf && sha256(pdf.fr)}, ${pdf && sha256(pdf.en)},
          ${docx && sha256(docx.fr)}, ${docx && sha256(docx.en)}, ${publishedAt})`.execute(tx);
      return ok(null);
    },
  });
}

/** Withdraws every edition of the report. */
export function withdrawReport(
  ctx: Ctx,
  key: number,
  { values: { reason }, once }: Submitted<{ readonly reason: string }>,
): Promise<Result<null, 'NOT_PUBLISHED' | Repeated>> {
  return runAction<null, 'NOT_PUBLISHED'>(ctx, {
    allowed,
    once,
    events: { event: 'annual_report.withdrawn', subject: subjectOf(ctx, key), topic: reportsTopic },
    work: async (tx) => {
      const { rows } = await sql`insert into reports.withdrawal (edition_id, reason, at)
        select id, ${reason}::text, ${ctx.now()}::timestamptz from reports.edition
        where territory_id = ${ownerOf(ctx)} and year = ${key} on conflict do nothing returning 1`.execute(
        tx,
      );
      return rows.length > 0 ? ok(null) : refuse('NOT_PUBLISHED');
    },
  });
}
