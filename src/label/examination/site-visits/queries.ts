import { piecesOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { VisitTables } from '../../model/examination.tables.ts';
import type {
  FinalReport,
  SiteVisitState,
  TeamReply,
  VisitNotes,
  VisitPhoto,
  VisitPlan,
  VisitReport,
} from '../../model/site-visit.rules.ts';
import { noNotes } from './report.rules.ts';

/** A site visit with where it stands; who may know what of it is the caller's business. */
export interface SiteVisit {
  readonly id: string;
  readonly number: number;
  readonly state: SiteVisitState;
  readonly plan: VisitPlan & { readonly version: number; readonly startsAt: Date };
  /** The last civil day for the team’s reply, while a report waits for one; null otherwise. */
  readonly awaits: string | null;
}

/** Everything known of one visit. `draft` is what the team received; `final` is the report once closed. */
export interface WholeVisit extends SiteVisit {
  /** Names given to prepare the welcome; null without any, and once the visit is over. */
  readonly names: string | null;
  readonly notes: VisitNotes & { readonly version: number };
  readonly photos: readonly VisitPhoto[];
  readonly draft: { readonly report: VisitReport; readonly replyUntil: string; readonly at: Date } | null;
  readonly reply: (TeamReply & { readonly at: string }) | null;
  readonly final: { readonly report: FinalReport; readonly sha256: string; readonly at: Date } | null;
}

/** The visits of a candidature, the last one first. */
export async function siteVisitsOf(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SiteVisit[]> {
  const rows = await ctx.db
    .withTables<VisitTables>()
    .selectFrom('label.site_visit as visit')
    .innerJoin('label.site_visit_plan as plan', 'plan.visit_id', 'visit.id')
    .leftJoin('label.site_visit_report as draft', (join) =>
      join.onRef('draft.visit_id', '=', 'visit.id').on('draft.stage', '=', 'draft'),
    )
    .leftJoin('label.site_visit_reply as reply', 'reply.visit_id', 'visit.id')
    .distinctOn('visit.number')
    .select(['visit.id', 'visit.number', 'visit.state', 'plan.version', 'plan.starts_at', 'plan.content'])
    .select(['draft.reply_until', 'reply.at as replied_at'])
    .where('visit.candidature_id', '=', candidatureId)
    .orderBy('visit.number', 'desc')
    .orderBy('plan.version', 'desc')
    .execute();
  return rows.map((row) => ({
    ...{ id: row.id, number: row.number, state: row.state },
    plan: { ...row.content, version: row.version, startsAt: row.starts_at },
    awaits: row.state === 'sent' && row.replied_at === null ? row.reply_until : null,
  }));
}

/** How many visits are neither closed nor cancelled. */
export async function openVisits(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<number> {
  const visits = await siteVisitsOf(ctx, candidatureId);
  return visits.filter((one) => one.state === 'planned' || one.state === 'sent').length;
}

/** One visit of this candidature, whole; null when it is another one's, or nobody's. */
export async function findSiteVisit(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  visitId: string,
): Promise<WholeVisit | null> {
  const visit = (await siteVisitsOf(ctx, candidatureId)).find((one) => one.id === visitId);
  if (!visit) return null;
  const db = ctx.db.withTables<VisitTables>();
  const [names, notes, reply] = [
    await db
      .selectFrom('label.site_visit_names')
      .select('names')
      .where('visit_id', '=', visitId)
      .executeTakeFirst(),
    await db
      .selectFrom('label.site_visit_notes')
      .select(['version', 'content'])
      .where('visit_id', '=', visitId)
      .orderBy('version', 'desc')
      .executeTakeFirst(),
    await db
      .selectFrom('label.site_visit_reply')
      .select(['content', 'at'])
      .where('visit_id', '=', visitId)
      .executeTakeFirst(),
  ];
  return {
    ...visit,
    names: names?.names ?? null,
    notes: { ...(notes?.content ?? noNotes), version: notes?.version ?? 0 },
    photos: await photosOf(ctx, visitId),
    reply: reply ? { ...reply.content, at: reply.at.toISOString() } : null,
    ...(await reportsOf(ctx, visitId)),
  };
}

/** The notes as they were at a version: what somebody had before them when they began to write. */
export async function notesAt(ctx: Pick<Ctx, 'db'>, visitId: string, version: number): Promise<VisitNotes> {
  const row = await ctx.db
    .withTables<VisitTables>()
    .selectFrom('label.site_visit_notes')
    .select('content')
    .where('visit_id', '=', visitId)
    .where('version', '=', version)
    .executeTakeFirst();
  return row?.content ?? noNotes;
}

/** The subject under which the photographs of a visit are kept as pieces. */
export const photoSubject = (visitId: string) => `label/visit/${visitId}`;

async function photosOf(ctx: Pick<Ctx, 'db'>, visitId: string): Promise<VisitPhoto[]> {
  const said = await ctx.db
    .withTables<VisitTables>()
    .selectFrom('label.site_visit_photo')
    .select(['piece_id', 'taken_on', 'caption_fr', 'caption_en'])
    .where('visit_id', '=', visitId)
    .execute();
  const pieces = (await piecesOf(ctx, photoSubject(visitId))).filter((one) => one.withdrawal === null);
  return pieces.flatMap(({ id, filename, sha256 }) =>
    said
      .filter((one) => one.piece_id === id)
      .map((one) => ({
        ...{ id, filename, sha256, takenOn: one.taken_on },
        caption: { fr: one.caption_fr, en: one.caption_en },
      })),
  );
}

async function reportsOf(
  ctx: Pick<Ctx, 'db'>,
  visitId: string,
): Promise<Pick<WholeVisit, 'draft' | 'final'>> {
  const rows = await ctx.db
    .withTables<VisitTables>()
    .selectFrom('label.site_visit_report')
    .select(['stage', 'content', 'sha256', 'reply_until as replyUntil', 'at'])
    .where('visit_id', '=', visitId)
    .execute();
  const [draft, final] = [
    rows.find((one) => one.stage === 'draft'),
    rows.find((one) => one.stage === 'final'),
  ];
  return {
    draft: draft?.replyUntil ? { report: draft.content, replyUntil: draft.replyUntil, at: draft.at } : null,
    // The constraint on stages says which of the two shapes a row holds.
    final: final ? { ...final, report: final.content as FinalReport } : null,
  };
}
