import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import { readAudit } from '../../examination/decisions/audit.queries.ts';
import type { AuditMeasure } from '../../model/audit-copy.rules.ts';
import type { measureRefusals } from './figures.messages.ts';
import { auditIndicators } from './figures.queries.ts';
import { compareFigures } from './figures.rules.ts';

type Refusal = 'NO_OPEN_AUDIT' | keyof typeof measureRefusals;

/** Gives one figure of an open audit a present value, a reason to compare it, both or neither. It replaces what was given before. */
export function recordMeasure(
  ctx: Ctx,
  viewer: Viewer,
  { id, call }: Candidature,
  { once, ...measure }: AuditMeasure & { readonly once: string },
): Promise<Result<null, Refusal | Repeated>> {
  const { indicator, figure, reason } = measure;
  return runAction<null, Refusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once,
    events: { event: 'audit.measured', subject: `label/candidature/${id}`, data: { indicator } },
    work: async (tx) => {
      await holdCandidature(tx, id);
      const audit = await readAudit({ db: readOnly(tx) }, id);
      if (audit === null || audit.endedAt !== null) return refuse('NO_OPEN_AUDIT');
      const rows = compareFigures(audit.before, audit.after, auditIndicators(call.content), [measure]);
      const { before, after, change } = found(rows.find((one) => one.indicator === indicator));
      if (figure?.asOf && lastDay(figure.asOf) < (before?.asOf ?? '')) return refuse('MEASURED_EARLIER');
      if (reason !== null && (!before || !after || before.id === after.id))
        return refuse('NOTHING_TO_COMPARE');
      if (reason !== null && change.kind === 'apart') return refuse('DEFINITIONS_DIFFER');
      const { at, person_id, mandate_id } = signature(viewer, ctx.now());
      await sql`insert into label.audit_measure (id, audit_id, indicator, figure, reason, at, person_id, mandate_id)
        values (${newId(at)}, ${audit.id}, ${indicator}, ${figure && JSON.stringify(figure)}::jsonb, ${reason}, ${at},
          ${person_id}, ${mandate_id})`.execute(tx);
      return ok(null);
    },
  });
}
