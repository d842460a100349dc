import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import type { CorrectionTables } from '../model/correction.tables.ts';
import type { Deliberation, NamedSource } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import { actsNumber } from './identifiers.rules.ts';
import { isPublished, lockRegister, numberPattern } from './numbering.queries.ts';
import { isNumberPattern, nextNumber } from './numbering.rules.ts';
import { lostActsNumbers } from './series.queries.ts';

function numbered(id: string, number: string): JournalEvent {
  return { event: 'deliberation.numbered', subject: `council/deliberation/${id}`, data: { number } };
}

/**
 * Gives the next number to a deliberation of a public assembly that has none. Taken under a lock and inside the caller's
 * transaction, so a rollback leaves no gap.
 */
export async function giveNextNumber(tx: Tx, id: string, at: Date): Promise<JournalEvent[]> {
  const db = tx.withTables<RecordTables>();
  const act = await db
    .selectFrom('council.deliberation as d')
    .innerJoin('council.assembly as a', 'a.id', 'd.assembly_id')
    .innerJoin('council.deliberation_version as v', 'v.deliberation_id', 'd.id')
    .select(['d.assembly_id', 'd.standing', 'v.decided_on'])
    .where('d.id', '=', id)
    .where('a.open_to', '=', 'everybody')
    .executeTakeFirst();
  if (!act?.decided_on) return [];
  const { assembly_id } = act;
  await lockRegister(tx, assembly_id);
  const series = act.standing === 'rehearsal' ? 'rehearsal' : 'real';
  const taken = await db
    .selectFrom('council.register_number')
    .select(['deliberation_id', 'acts_number'])
    .where('assembly_id', '=', assembly_id)
    .where('series', '=', series)
    .execute();
  const former = await tx
    .withTables<CorrectionTables>()
    .selectFrom('council.correction as c')
    .innerJoin('council.deliberation as d', 'd.sitting_id', 'c.sitting_id')
    .select('c.former_number')
    .distinct()
    .where('d.assembly_id', '=', assembly_id)
    .where('d.standing', '=', act.standing)
    .execute();
  const others = [
    ...taken.map((one) => one.acts_number),
    ...former.flatMap((one) => one.former_number ?? []),
    ...(series === 'real' ? await lostActsNumbers(tx, assembly_id) : []),
  ];
  const number = nextNumber(await numberPattern(tx, assembly_id), act.decided_on, others);
  const acts = actsNumber(number);
  // A counter that outgrew its pattern must not stop a sitting: the clerk types that number.
  if (!acts.ok || taken.some((one) => one.deliberation_id === id)) return [];
  await db
    .insertInto('council.register_number')
    .values({
      deliberation_id: id,
      assembly_id,
      series,
      number,
      acts_number: acts.value,
      source: null,
      origin: 'automatic',
      at,
    })
    .execute();
  return [numbered(id, number)];
}

export interface TypedNumber {
  readonly number: string;
  readonly actsNumber: string;
  readonly source: NamedSource | null;
}

/**
 * Sets or corrects a number. If another deliberation got it automatically, and is neither published nor sent to the
 * préfecture, it takes the number that this one leaves, unless that one was published, or else the next one.
 */
export async function storeTypedNumber(
  tx: Tx,
  { id, assembly, standing }: Deliberation,
  typed: TypedNumber,
  at: Date,
): Promise<JournalEvent[]> {
  const db = tx.withTables<RecordTables>();
  await lockRegister(tx, assembly.id);
  const series = standing === 'rehearsal' ? 'rehearsal' : 'real';
  const numbers = db.deleteFrom('council.register_number').returningAll();
  const left = await numbers.where('deliberation_id', '=', id).executeTakeFirst();
  const displaced = await numbers
    .where('assembly_id', '=', assembly.id)
    .where('series', '=', series)
    .where('acts_number', '=', typed.actsNumber)
    .where('origin', '=', 'automatic')
    .where('deliberation_id', 'not in', db.selectFrom('council.act_publication').select('deliberation_id'))
    .where('deliberation_id', 'not in', db.selectFrom('council.act_transmission').select('deliberation_id'))
    .executeTakeFirst();
  await db
    .insertInto('council.register_number')
    .values({
      deliberation_id: id,
      assembly_id: assembly.id,
      series,
      number: typed.number,
      acts_number: typed.actsNumber,
      source: typed.source && JSON.stringify(typed.source),
      origin: 'typed',
      at,
    })
    .execute();
  const own = numbered(id, typed.number);
  if (!displaced) return [own];
  const { deliberation_id } = displaced;
  if (!left || (await isPublished(tx, id))) return [own, ...(await giveNextNumber(tx, deliberation_id, at))];
  await db
    .insertInto('council.register_number')
    .values({ ...left, deliberation_id, source: null, origin: 'automatic', at })
    .execute();
  return [own, numbered(deliberation_id, left.number)];
}

/** Applies to the deliberations that follow; no number already given changes. */
export async function setNumberPattern(
  ctx: Ctx,
  assemblyId: string,
  pattern: string,
): Promise<Result<null, Fault<'PATTERN_INVALID' | 'ALREADY_DONE'>>> {
  if (!isNumberPattern(pattern)) return refuse({ field: 'pattern', code: 'PATTERN_INVALID' });
  return runAction(ctx, {
    allowed: those(deliberationPermissions, 'deliberation.number'),
    once: null,
    work: async (tx) => {
      await tx
        .withTables<RecordTables>()
        .insertInto('council.numbering')
        .values({ assembly_id: assemblyId, pattern })
        .onConflict((conflict) => conflict.column('assembly_id').doUpdateSet({ pattern }))
        .execute();
      return ok(null);
    },
    events: { event: 'assembly.numbering_set', subject: `council/assembly/${assemblyId}`, data: { pattern } },
  });
}
