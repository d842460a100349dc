// Keeps a commitment equal to the letter, the note or the dossier file that it comes from.
import { type Commitment, findCommitment } from '#evidence/public.ts';
import { addCommitment, addCorrection } from '#evidence/writes.ts';
import { formatAmount } from '#kit/base/money.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { LabelTables } from '../../model/tables.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';
import { commitmentStage } from './correction.queries.ts';
import { commitmentRecordKind, correctedColumns, correctionListOf } from './correction.rules.ts';
import { nextRank } from './origin.queries.ts';
import { draftOf, isUnchangedBy } from './revision.rules.ts';

interface Revision {
  readonly candidatureId: string;
  readonly id: string;
  readonly key?: string;
  /** Null withdraws it. */
  readonly draft: CommitmentDraft | null;
  /** Shown in the list of corrections. */
  readonly reason: string;
  /** A change to a commitment that is neither filed nor published stays out of that list. */
  readonly isUnlistedInDraft?: boolean;
  readonly at: Date;
  readonly addedBy: string;
}

/** Adds, corrects, withdraws or restores the commitment, inside an action that holds its candidature. */
export async function reviseCommitment(tx: Tx, revision: Revision): Promise<void> {
  const { candidatureId, id, key = null, draft, reason, at, addedBy } = revision;
  const reader = { db: readOnly(tx) };
  const stored = await findCommitment(reader, id, { withdrawn: true });
  if (!stored) {
    if (!draft) return;
    const subject = `label/candidature/${candidatureId}`;
    const rank = await nextRank(reader, subject);
    return addCommitment(tx, { ...draft, id, key, subject, rank, asOf: civilDay(at), at, addedBy });
  }
  const { slug } = await tx
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select('slug')
    .where('id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  const stage = await commitmentStage(reader, candidatureId, stored);
  const record = {
    kind: commitmentRecordKind,
    id,
    title: { fr: stored.wording.fr, en: stored.wording.en ?? stored.wording.fr },
    listedOn: correctionListOf(slug, stage),
  };
  const formPath = `/candidatures/${slug}/dossier/engagements/${id}/correction`;
  const correction = { record, reason, formPath, at };
  // Neither is recorded if the commitment is already in that state.
  await addCorrection(tx, { ...correction, action: draft ? 'restored' : 'withdrawn' });
  if (!draft || isUnchangedBy(draftOf(stored), draft)) return;
  await addCorrection(tx, {
    ...correction,
    ...(revision.isUnlistedInDraft && stage === 'draft' && { record: { ...record, listedOn: '' } }),
    action: 'corrected',
    content: correctedColumns(stored, draft),
    former: formerTexts(stored, draft),
  });
}

/** By the names of the correction form's fields. */
function formerTexts(
  { wording, owner, kind, now }: Commitment,
  draft: CommitmentDraft,
): Record<string, string> {
  return {
    ...(wording.fr !== draft.wording.fr && { wording: wording.fr }),
    ...(owner !== draft.owner && { owner }),
    ...(kind !== draft.kind && { kind }),
    ...(now.amountCents !== draft.amountCents && { amount: formatAmount(now.amountCents, 'fr') }),
    ...(now.due !== draft.due && { due: now.due ?? '' }),
  };
}
