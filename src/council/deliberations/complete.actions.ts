import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import { actsMatterOf } from '../law/acts-matter.rules.ts';
import type { Deliberation, NamedSource } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import { lockSitting } from '../sittings/transaction.actions.ts';
import type { CompletionFault } from './complete.rules.ts';
import { type Completion, completedCounts, completionFaults } from './complete.rules.ts';
import { actsNumber } from './identifiers.rules.ts';
import { storeTypedNumber, type TypedNumber } from './numbering.actions.ts';
import { isPublished, lockRegister, storedNumber } from './numbering.queries.ts';
import { readDeliberation } from './queries.ts';

export interface CompletionGiven extends Completion {
  readonly slug: string;
  /** The version that the form showed. */
  readonly version: number;
  readonly wordingFr: string;
  readonly wordingEn: string;
  /** Why this version replaces the one before; public. */
  readonly reason: string;
  readonly source: NamedSource;
  readonly once: string;
}

export type CompletionRefusal = Fault<CompletionFault['code'] | 'CHANGED_MEANWHILE' | 'ALREADY_DONE'>;

/**
 * Adds what a source found later tells of a deliberation that was not voted here: another version, the one before stays
 * readable. A deliberation proclaimed here is not completed: its counts are those of the proclamation.
 */
export async function completeDeliberation(
  ctx: Ctx,
  viewer: Viewer,
  given: CompletionGiven,
): Promise<Result<number, CompletionRefusal>> {
  const deliberation = await readDeliberation(ctx, given.slug);
  const { standing, assembly } = deliberation ?? {};
  const allowed = may(viewer, deliberationPermissions, 'deliberation.complete', assembly?.organisationId);
  if (!deliberation || standing !== 'historical' || !allowed) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const faults: CompletionRefusal[] = completionFaults(given, civilDay(at));
  const version = deliberation.versions.length;
  if (given.version !== version) faults.push({ field: null, code: 'CHANGED_MEANWHILE' });
  if (faults.length > 0) return refuse(...faults);
  return runAction<number, CompletionRefusal>(ctx, {
    allowed: those(deliberationPermissions, 'deliberation.complete'),
    once: given.once,
    events: {
      event: 'deliberation.completed',
      subject: `council/deliberation/${deliberation.id}`,
      data: { version: version + 1 },
    },
    work: async (tx) => {
      await addVersion(tx, deliberation, given, at);
      return ok(version + 1);
    },
    constraints: {
      deliberation_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
    },
  });
}

async function addVersion(tx: Tx, before: Deliberation, given: CompletionGiven, at: Date): Promise<void> {
  const db = tx.withTables<DeliberationTables>();
  const last = await db
    .selectFrom('council.deliberation_version')
    .selectAll()
    .where('deliberation_id', '=', before.id)
    .orderBy('version', 'desc')
    .limit(1)
    .executeTakeFirstOrThrow();
  const { inOffice, present, represented, ...voices } = completedCounts(before.counts, given.counts);
  await db
    .insertInto('council.deliberation_version')
    .values({
      ...last,
      version: given.version + 1,
      at,
      reason: given.reason,
      ...(given.date === null
        ? {}
        : { decided_on: given.date, not_before: null, not_after: null, date_mark: 'S' as const }),
      wording_fr: given.wordingFr,
      wording_en: given.wordingEn,
      in_office: inOffice.value,
      in_office_mark: inOffice.mark,
      present: present.value,
      present_mark: present.mark,
      represented: represented.value,
      represented_mark: represented.mark,
      votes_for: voices.for.value,
      votes_for_mark: voices.for.mark,
      votes_against: voices.against.value,
      votes_against_mark: voices.against.mark,
      abstentions: voices.abstain.value,
      abstentions_mark: voices.abstain.mark,
      sources: JSON.stringify([...before.sources, given.source]),
    })
    .execute();
}

export interface Numbering {
  readonly slug: string;
  /** Left blank, the number that it bears stays. */
  readonly number: string;
  readonly matterCode: string;
  /** How many times a matter had been chosen when the form was drawn. */
  readonly matterRank: number;
  /** Where the number was read; wanted when the vote was not proclaimed here. */
  readonly source: NamedSource | null;
  readonly once: string;
}

export type NumberingRefusal = Fault<
  | 'NUMBER_EMPTY'
  | 'NUMBER_OVER_15_CHARACTERS'
  | 'NUMBER_TAKEN'
  | 'NUMBER_PUBLISHED'
  | 'MATTER_REQUIRED'
  | 'MATTER_CHANGED'
  | 'SOURCE_REQUIRED'
  | 'ALREADY_DONE'
>;

/**
 * Sets a deliberation's number (unique in its assembly, in the form @CTES sends), and its matter of the ACTES
 * nomenclature, which may be chosen again. For the secretariat of that assembly; anybody else is told « introuvable ».
 */
export async function numberDeliberation(
  ctx: Ctx,
  viewer: Viewer,
  given: Numbering,
): Promise<Result<JournalEvent[], NumberingRefusal>> {
  const deliberation = await readDeliberation(ctx, given.slug);
  if (
    !deliberation ||
    !may(viewer, deliberationPermissions, 'deliberation.number', deliberation.assembly.organisationId)
  )
    throw new Stop('NOT_FOUND');
  const isKept = deliberation.number !== null && ['', deliberation.number.text].includes(given.number);
  const number = isKept ? null : actsNumber(given.number);
  const refusals = refusalsOf(deliberation, given, number);
  if (refusals.length > 0) return { ok: false, refusals };
  const sameMatter = deliberation.matter?.code === given.matterCode;
  if (number === null && sameMatter) return ok([]);
  const at = ctx.now();
  return runAction<JournalEvent[], NumberingRefusal>(ctx, {
    allowed: those(deliberationPermissions, 'deliberation.number'),
    once: given.once,
    events: (events) => events,
    work: async (tx) => {
      const { id } = deliberation;
      const numbered = number?.ok
        ? await setNumber(tx, viewer, deliberation, { ...given, actsNumber: number.value }, at)
        : ok([]);
      if (!numbered.ok || sameMatter) return numbered;
      const code = given.matterCode;
      await tx
        .withTables<DeliberationTables>()
        .insertInto('council.deliberation_matter')
        .values({ deliberation_id: id, rank: given.matterRank + 1, code, at })
        .execute();
      const subject = `council/deliberation/${id}`;
      const classified = { event: 'deliberation.classified', subject, data: { code } };
      return ok([...numbered.value, classified]);
    },
    constraints,
  });
}

/** A number that was published is corrected with a reason, on its own form. */
async function setNumber(
  tx: Tx,
  viewer: Viewer,
  act: Deliberation,
  typed: TypedNumber,
  at: Date,
): Promise<Result<JournalEvent[], NumberingRefusal>> {
  if (act.sitting) await lockSitting(tx, viewer, act.sitting.slug, at);
  await lockRegister(tx, act.assembly.id);
  // Withdrawn while this action waited for the lock.
  if (act.standing === 'historical' && !(await readDeliberation({ db: tx }, act.slug)))
    throw new Stop('NOT_FOUND');
  if (act.sitting && (await storedNumber(tx, act.id)) && (await isPublished(tx, act.id)))
    return refuse({ field: 'number', code: 'NUMBER_PUBLISHED' });
  return ok(await storeTypedNumber(tx, act, typed, at));
}

const constraints: Readonly<Record<string, NumberingRefusal>> = {
  register_number_once: { field: 'number', code: 'NUMBER_TAKEN' },
  deliberation_matter_once: { field: 'matterCode', code: 'MATTER_CHANGED' },
};

function refusalsOf(
  deliberation: Deliberation,
  given: Numbering,
  number: ReturnType<typeof actsNumber> | null,
): NumberingRefusal[] {
  const refusals: NumberingRefusal[] = [];
  if (number && !number.ok) refusals.push({ field: 'number', code: number.refusals[0] ?? 'NUMBER_EMPTY' });
  if (actsMatterOf(given.matterCode) === null)
    refusals.push({ field: 'matterCode', code: 'MATTER_REQUIRED' });
  else if (given.matterRank !== deliberation.matterRank)
    refusals.push({ field: 'matterCode', code: 'MATTER_CHANGED' });
  if (number !== null && deliberation.standing === 'historical' && given.source === null)
    refusals.push({ field: 'sourceTitle', code: 'SOURCE_REQUIRED' });
  return refusals;
}
