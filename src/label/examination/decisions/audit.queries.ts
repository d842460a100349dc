import { sql } from 'kysely';
import { corrected } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { AuditCopy, AuditMeasure } from '../../model/audit-copy.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { Told } from '../../model/reply-period.rules.ts';

export type NoticeKind = LifeTables['label.notice']['kind'];

/** What a territory was told before a decision, and what it answered. */
export interface Notice extends Told {
  readonly id: string;
  readonly kind: NoticeKind;
  readonly auditId: string | null;
  readonly version: number;
  readonly said: string;
  readonly at: Date;
  readonly reply: { readonly said: string; readonly at: Date } | null;
}

/** Everything told to the territory of this label, in its order. For the office, the State and the team: never public. */
export async function readNotices(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Notice[]> {
  const rows = await ctx.db
    .withTables<LifeTables>()
    .selectFrom('label.notice as notice')
    .leftJoin('label.notice_reply as reply', 'reply.notice_id', 'notice.id')
    .select(['notice.id', 'notice.kind', 'notice.audit_id as auditId', 'notice.version', 'notice.said'])
    .select(['notice.at', 'notice.reply_by as replyBy', 'reply.said as replied', 'reply.at as repliedAt'])
    .where('notice.candidature_id', '=', candidatureId)
    .orderBy('notice.at')
    .orderBy('notice.version')
    .execute();
  return rows.map(({ replied, repliedAt, ...notice }) => ({
    ...notice,
    reply: replied === null || repliedAt === null ? null : { said: replied, at: repliedAt },
  }));
}

/** What an audit found of a commitment, and what shows it; neither delivery nor address: nothing was recorded. */
export interface Finding {
  readonly id: string;
  readonly commitmentId: string;
  readonly said: string;
  readonly deliveryId: string | null;
  readonly url: string | null;
  readonly at: Date;
}

/** The audit of a label: its two copies, what it found, the versions of its report with their answers. */
export interface Audit {
  readonly id: string;
  readonly at: Date;
  readonly before: AuditCopy | null;
  readonly after: AuditCopy;
  readonly endedAt: Date | null;
  readonly findings: readonly Finding[];
  /** Oldest first. */
  readonly measures: readonly (AuditMeasure & { readonly at: Date })[];
  readonly reports: readonly Notice[];
}

/** The last audit of a label, open or not; null when there was none. For the office, the State and the team: never public. */
export async function readAudit(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  options?: { withdrawn: true },
): Promise<Audit | null> {
  const db = ctx.db.withTables<LifeTables>();
  const audit = await db
    .selectFrom('label.audit')
    .select(['id', 'at', 'before', 'after', 'ended_at as endedAt'])
    .where('candidature_id', '=', candidatureId)
    .orderBy('at', 'desc')
    .limit(1)
    .executeTakeFirst();
  if (!audit) return null;
  const findings = await db
    .selectFrom('label.audit_finding')
    .select(['id', 'commitment_id as commitmentId', 'said', 'delivery_id as deliveryId', 'url', 'at'])
    .where('audit_id', '=', audit.id)
    .orderBy('at')
    .orderBy('id')
    .execute();
  const reports = (await readNotices(ctx, candidatureId)).filter((one) => one.auditId === audit.id);
  const measures = await sql<Audit['measures'][number]>`
    select indicator, figure, reason, at from label.audit_measure where audit_id = ${audit.id} order by seq`.execute(
    db,
  );
  return {
    ...audit,
    measures: measures.rows,
    findings: await corrected(ctx, 'label/finding', findings, (one) => one.id, options),
    reports,
  };
}

/** The audit as its last report gave it. The territory and whoever decides read this one: no finding weighs that could not be answered. */
export function asReported(audit: Audit): Audit {
  const last = audit.reports.at(-1);
  const isReported = ({ at }: { readonly at: Date }): boolean => last !== undefined && at <= last.at;
  return {
    ...audit,
    findings: audit.findings.filter(isReported),
    measures: audit.measures.filter(isReported),
  };
}

/** A finding can be corrected until a report gives it to the territory. */
export function isOpenFinding(audit: Audit, finding: { readonly at: Date }): boolean {
  return audit.endedAt === null && audit.reports.every((report) => report.at < finding.at);
}
