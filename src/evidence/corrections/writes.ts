import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import {
  type CorrectedRecord,
  type CorrectionAction,
  type CorrectionRefusal,
  type CorrectionRequest,
  storedContent,
} from './rules.ts';

export interface NewCorrection extends Pick<CorrectionRequest, 'formPath'> {
  readonly record: CorrectedRecord;
  readonly action: CorrectionAction;
  readonly content?: object | null;
  readonly former?: CorrectionRequest['former'];
  readonly reason: string;
  readonly at: Date;
}

/** Adds a correction inside the caller's action. False if the record's state rules it out, such as withdrawing it twice. */
export async function addCorrection(tx: Tx, correction: NewCorrection): Promise<boolean> {
  const { record, action, content, former = {}, reason, formPath, at } = correction;
  const { rows } = await sql`
    insert into evidence.correction (kind, record_id, number, action, content, former, reason, title, listed_on, form_path, at)
    select ${record.kind}::text, ${record.id}::text, coalesce(latest.number, 0) + 1, ${action}::text,
      coalesce(latest.content, '{}') || ${storedContent(content ?? {})}::jsonb, ${JSON.stringify(former)}::jsonb, ${reason}::text,
      ${JSON.stringify(record.title)}::jsonb, ${record.listedOn}::text, ${formPath}::text, ${at}::timestamptz
    from (select) as one
    left join (select number, action, content from evidence.correction
      where kind = ${record.kind} and record_id = ${record.id} order by number desc limit 1) as latest on true
    where (latest.action is not distinct from 'withdrawn') = ${action === 'restored'}::boolean
    returning number`.execute(tx);
  return rows.length > 0;
}

type Refused<Code extends string> = Objection<Code | CorrectionRefusal | FieldRefusal>;
export type CorrectionResult<Code extends string = never> = Promise<Result<CorrectionAction, Refused<Code>>>;

export interface CorrectionChange<Content> {
  readonly action: CorrectionAction;
  /** Null for a withdrawal or a restoration. */
  readonly content: Content | null;
  readonly reason: string;
}

interface CorrectionRules<Code extends string, Content> {
  readonly allowed: Gate;
  /** The journal's subject. The entry holds neither the values nor the reason. */
  readonly subject: string;
  /** What open pages and caches are told, if not the subject. */
  readonly topic?: string;
  /** The entry's data, such as the salt that hides its author. */
  readonly data?: JournalEvent['data'];
  /** Runs first in the transaction: takes locks, updates a mutable table, or refuses. */
  apply?(tx: Tx, change: CorrectionChange<Content>): Promise<Objection<Code | CorrectionRefusal> | undefined>;
  readonly constraints?: Readonly<Record<string, Objection<Code>>>;
}

/** The action behind `correctionScreens`: corrects, withdraws or restores a record. The values replace the row's own of the same names. */
export function correctRecord<Code extends string = never, Content extends object = object>(
  ctx: Ctx,
  { record, action, values: content, former, reason, formPath, key }: CorrectionRequest<Content>,
  rules: CorrectionRules<Code, Content>,
): CorrectionResult<Code> {
  const meanwhile = { field: null, code: 'CORRECTED_MEANWHILE' } as const;
  return runAction<CorrectionAction, Refused<Code>>(ctx, {
    allowed: rules.allowed,
    once: key,
    work: async (tx) => {
      if (!action) return refuse(meanwhile);
      if (content && Object.keys(former).length === 0)
        return refuse({ field: null, code: 'NOTHING_CHANGED' });
      const refusal = await rules.apply?.(tx, { action, content, reason });
      if (refusal) return refuse(refusal);
      const correction = { record, action, content, former, reason, formPath, at: ctx.now() };
      return (await addCorrection(tx, correction)) ? ok(action) : refuse(meanwhile);
    },
    events: (done) => ({
      event: `${record.kind.split('/')[1]}.${done}`,
      subject: rules.subject,
      topic: rules.topic ?? rules.subject,
      ...(rules.data === undefined ? {} : { data: rules.data }),
    }),
    constraints: { correction_number: meanwhile, ...rules.constraints },
  });
}
