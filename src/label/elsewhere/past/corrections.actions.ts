import type { CorrectionRequest } from '#evidence/public.ts';
import { addCorrection, type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import type { PastFault } from '../../model/past-step.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { editionFor, identityOf, type PastIdentity, sourcedColumns, stopIfInTeam } from './actions.ts';
import {
  type CommitmentFacts,
  type IdentityAnswers,
  type StepAnswers,
  stepFactsOf,
} from './answers.rules.ts';
import { departmentsOf, readSteps, type StepRow } from './queries.ts';

const allowed = those(officePermissions, 'instruction.keep');

/** Corrects what a past label is and where, or withdraws it. Its address stays. */
export function correctPastLabel(
  ctx: Ctx,
  viewer: Viewer,
  past: Candidature,
  request: CorrectionRequest<IdentityAnswers>,
): CorrectionResult<PastFault> {
  const values = request.values && identityOf(request.values, viewer);
  return correctRecord<PastFault, PastIdentity>(
    ctx,
    { ...request, values },
    {
      allowed,
      subject: `label/candidature/${past.id}`,
      apply: async (tx, { content }) => {
        await holdCandidature(tx, past.id);
        if (!content) return undefined;
        // It keeps the version of the call that it cited.
        const isSameCall = request.values?.call?.slug === past.call.slug;
        const editionId = isSameCall ? past.call.id : await editionFor(tx, ctx.now(), content.callId);
        await storeIdentity(tx, past.id, editionId, content);
        await stopIfInTeam(ctx, tx, viewer, [past.slug]);
        return undefined;
      },
    },
  );
}

async function storeIdentity(tx: Tx, id: string, editionId: string, identity: PastIdentity): Promise<void> {
  const { title, about, carrier, departments, abroad, organisationId } = identity;
  const db = tx.withTables<LabelTables & LifeTables>();
  await db
    .updateTable('label.candidature')
    .set({
      title_fr: title.fr,
      title_en: title.en,
      about_fr: about.fr,
      about_en: about.en,
      carrier,
      organisation_id: organisationId,
      edition_id: editionId,
      ...(abroad !== undefined && { city: abroad?.city ?? null, country: abroad?.country ?? null }),
    })
    .where('id', '=', id)
    .execute();
  const before = await departmentsOf({ db: readOnly(tx) }, id);
  for (const department of before.filter((one) => !departments.includes(one)))
    await db
      .deleteFrom('label.place')
      .where('candidature_id', '=', id)
      .where('department', '=', department)
      .execute();
  for (const department of departments.filter((one) => !before.includes(one)))
    await db.insertInto('label.place').values({ candidature_id: id, department, mark: 'I' }).execute();
}

type StepColumns = Pick<
  StepRow,
  'known_date' | 'date_fr' | 'date_en' | 'basis_fr' | 'basis_en' | 'mark' | 'sources' | 'details'
>;

function stepColumns(answers: StepAnswers, step: StepRow): StepColumns {
  const { labelKind = step.details.labelKind } = answers;
  const facts = stepFactsOf({ ...answers, labelKind });
  const { waiver, deposit, notes: formerNotes = [] } = step.details;
  // A note that was not changed keeps its own sources.
  const notes = facts.details.notes?.map(
    (note) => formerNotes.find((one) => one.said.fr === note.said.fr && one.said.en === note.said.en) ?? note,
  );
  return {
    ...sourcedColumns(facts),
    sources: facts.sources,
    basis_fr: facts.basis.fr,
    basis_en: facts.basis.en,
    details: { ...facts.details, notes, waiver, deposit },
  };
}

function orderFault(
  date: string | null,
  number: number,
  others: readonly StepRow[],
): Objection<PastFault> | undefined {
  if (date === null) return undefined;
  if (others.some((one) => one.number < number && (one.known_date ?? '') > lastDay(date)))
    return { field: 'date', code: 'DATE_ORDER' };
  const isLate = others.some(
    (one) => one.number > number && one.known_date !== null && lastDay(one.known_date) < date,
  );
  return isLate ? { field: 'date', code: 'DATE_AFTER_NEXT' } : undefined;
}

/** Corrects a step. Only the last one is withdrawn or restored, since it gives the label its state. */
export function correctPastStep(
  ctx: Ctx,
  step: StepRow,
  request: CorrectionRequest<StepAnswers>,
): CorrectionResult<PastFault> {
  const { candidature_id: id, number } = step;
  const values = request.values && stepColumns(request.values, step);
  return correctRecord<PastFault, StepColumns>(
    ctx,
    { ...request, values },
    {
      allowed,
      subject: `label/candidature/${id}`,
      apply: async (tx, { action, content, reason }) => {
        await holdCandidature(tx, id);
        const others = (await readSteps({ db: readOnly(tx) }, id)).filter((one) => one.number !== number);
        const fault = action !== 'withdrawn' && orderFault((content ?? step).known_date, number, others);
        if (fault) return fault;
        if (action !== 'corrected') {
          if (others.some((one) => one.number > number)) return { field: null, code: 'NOT_LAST_STEP' };
          const last = action === 'restored' ? step : others.at(-1);
          if (!last) return { field: null, code: 'ONLY_STEP' };
          const db = tx.withTables<LabelTables>();
          await db
            .updateTable('label.candidature')
            .set({ state: last.to_state })
            .where('id', '=', id)
            .execute();
        }
        // The waiver that a step granted repeats its date, reason and sources.
        if (step.details.waiver)
          await addCorrection(tx, {
            record: {
              ...request.record,
              kind: 'label/waiver',
              id: `${id}/${step.details.waiver}`,
              listedOn: request.formPath,
            },
            action,
            content: content && { ...content, reason_fr: content.basis_fr, reason_en: content.basis_en },
            reason,
            formPath: request.formPath,
            at: ctx.now(),
          });
        return undefined;
      },
    },
  );
}

export function correctPastCommitment(
  ctx: Ctx,
  past: Candidature,
  request: CorrectionRequest<CommitmentFacts>,
): CorrectionResult {
  const values = request.values && commitmentColumns(request.values);
  return correctRecord(ctx, { ...request, values }, { allowed, subject: `label/candidature/${past.id}` });
}

function commitmentColumns({ wording, amountReason, dueWords, note, ...made }: CommitmentFacts): object {
  return {
    wording_fr: wording.fr,
    wording_en: wording.en,
    owner: made.owner,
    kind: made.kind,
    amount_cents: made.amountCents,
    amount_reason_fr: amountReason?.fr ?? null,
    amount_reason_en: amountReason?.en ?? null,
    due: made.due,
    due_words_fr: dueWords?.fr ?? null,
    due_words_en: dueWords?.en ?? null,
    as_of: made.asOf,
    source_id: made.sourceId,
    mark: made.mark,
    note_fr: note?.fr ?? null,
    note_en: note?.en ?? null,
  };
}
