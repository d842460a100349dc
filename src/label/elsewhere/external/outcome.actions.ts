import { withdrawPiece } from '#evidence/writes.ts';
import { attachFiles, storeFiles } from '#intake/writes.ts';
import { contentHash, type Repeated, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { nextDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import {
  decisionSubject,
  type ExternalRecord,
  externalCall,
} from '../../candidature/candidatures/external.queries.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { type Candidature, findCandidature } from '../../candidature/candidatures/queries.ts';
import { storeDeposit } from '../../candidature/filing/actions.ts';
import { readFiling, readHeldFiling } from '../../candidature/filing/queries.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { depositOf } from '../../model/deposit-content.rules.ts';
import type { Look } from '../../model/rich-answer.rules.ts';
import type { ExternalCallTables, LabelTables } from '../../model/tables.ts';
import { decisionDocument } from './queries.ts';

type Refusal = 'DECIDED_BEFORE_FILING';
type Done = Promise<Result<null, Refusal | Repeated>>;

export type Filing = Pick<ExternalRecord, 'filed_on' | 'reference'>;
export type Decision = Pick<
  ExternalRecord,
  'decision' | 'decided_on' | 'label_from' | 'label_until' | 'note'
>;

export const noFiling: Filing = { filed_on: null, reference: '' };
export const noDecision: Decision = {
  decision: null,
  decided_on: null,
  label_from: null,
  label_until: null,
  note: '',
};

const allowed = hidden(labelPermissions, 'candidature.file');

/** Records, corrects or removes the submission. The first record freezes the draft; a correction does so only if asked. */
export async function saveFiling(
  ctx: Ctx,
  viewer: Viewer,
  candidature: Candidature,
  input: {
    readonly filing: Filing;
    readonly freezesAgain: boolean;
    readonly sent: Sent;
    readonly look?: Look;
  },
): Done {
  const { filing } = input;
  const { id, slug } = candidature;
  const earlier = await readFiling(ctx, candidature);
  return runAction<null, Refusal>(ctx, {
    allowed,
    once: `${input.sent.once}/${contentHash(input.sent)}`,
    events: {
      event: 'external_filing.saved',
      subject: `label/draft/${id}`,
      data: { filedOn: filing.filed_on },
    },
    work: async (tx) => {
      const before = await holdRecord(tx, id);
      if (filing.filed_on === null) return store(tx, { ...before, ...filing, deposit: null });
      if (before.deposit !== null && !input.freezesAgain) return store(tx, { ...before, ...filing });
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      const { toFreeze } = await readHeldFiling(
        held,
        present(await findCandidature(held, slug), 'a held candidature exists'),
        earlier,
      );
      const [at, deposit] = [ctx.now(), await nextDeposit(held, id)];
      // Nothing is attested here: the organiser has its own form.
      const content = { ...depositOf(toFreeze, deposit, at, ''), organiser: before.organiser };
      await storeDeposit(tx, at, viewer, id, content, input.look);
      return store(tx, { ...before, ...filing, deposit });
    },
  });
}

/** Records, corrects or removes the decision. */
export async function saveDecision(
  ctx: Ctx,
  viewer: Viewer,
  { id }: Candidature,
  input: {
    readonly decision: Decision;
    readonly document: IncomingFile | 'keep' | 'remove';
    readonly sent: Sent;
  },
): Done {
  const { decision, document } = input;
  const files = typeof document === 'string' ? [] : [document];
  await storeFiles(ctx, files);
  const data = { decision: decision.decision, decidedOn: decision.decided_on };
  return runAction<null, Refusal>(ctx, {
    allowed,
    once: `${input.sent.once}/${contentHash(input.sent)}`,
    events: { event: 'external_decision.saved', subject: `label/draft/${id}`, data },
    work: async (tx) => {
      const before = await holdRecord(tx, id);
      const [at, by] = [ctx.now(), `person/${viewer.personId}`];
      const former = document === 'keep' ? null : await decisionDocument({ db: readOnly(tx) }, id);
      if (former) await withdrawPiece(tx, { pieceId: former.id, at, by });
      await attachFiles(tx, files, { subject: decisionSubject(id), slot: 'decision', at, addedBy: by });
      return store(tx, { ...before, ...decision });
    },
  });
}

/** Deletes a draft, or undoes that. Its rows stay, as the journal requires, and no page shows them. */
export function setDeleted(
  ctx: Ctx,
  id: string,
  isDeleted: boolean,
  once: string,
): Promise<Result<null, 'NOT_A_DRAFT' | Repeated>> {
  return runAction<null, 'NOT_A_DRAFT'>(ctx, {
    allowed,
    once,
    events: {
      event: isDeleted ? 'external_call.deleted' : 'external_call.restored',
      subject: `label/draft/${id}`,
    },
    work: async (tx) => {
      await holdCandidature(tx, id);
      const { filed_on, decision } = await externalCall({ db: readOnly(tx) }, id);
      if (filed_on !== null || decision !== null) return refuse('NOT_A_DRAFT');
      await tx
        .withTables<LabelTables>()
        .updateTable('label.candidature')
        .set({ state: isDeleted ? 'abandoned' : 'draft' })
        .where('id', '=', id)
        .execute();
      return ok(null);
    },
  });
}

async function holdRecord(tx: Tx, id: string): Promise<ExternalRecord> {
  if ((await holdCandidature(tx, id)).state === 'abandoned') throw new Stop('NOT_FOUND');
  return externalCall({ db: readOnly(tx) }, id);
}

async function store(tx: Tx, stored: ExternalRecord): Promise<Result<null, Refusal>> {
  const { candidature_id, office_slug, office_record, shared_commitments, ...record } = stored;
  if (record.filed_on && record.decided_on && record.decided_on < record.filed_on)
    return refuse('DECIDED_BEFORE_FILING');
  await tx
    .withTables<ExternalCallTables>()
    .updateTable('label.external_call')
    .set(record)
    .where('candidature_id', '=', candidature_id)
    .execute();
  return ok(null);
}
