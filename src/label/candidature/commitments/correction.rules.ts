import type { Commitment, CommitmentEventKind } from '#evidence/public.ts';
import { mayAmendCommitment } from '../../model/support-window.rules.ts';
import type { CommitmentDraft } from './commitment-form.rules.ts';

/** Who has read a commitment: its team alone, those who examine the application too, or everybody. */
export type CommitmentStage = 'draft' | 'filed' | 'published';

export const commitmentRecordKind = 'evidence/commitment';

/** The office corrects the commitments that it recorded for a past label from a source. */
export function mayCorrectCommitment(
  file: Parameters<typeof mayAmendCommitment>[0],
  { source }: Pick<Commitment, 'source'>,
): boolean {
  return (file.standing !== 'historical' || source === null) && mayAmendCommitment(file);
}

/** The key under which a correction is listed. Only the last is a public page. */
export function correctionListOf(slug: string, stage: CommitmentStage): string {
  const below = { draft: '/dossier/engagements', filed: '/depots', published: '' };
  return `/candidatures/${slug}${below[stage]}`;
}

/** The stored columns that a correction replaces. A new amount or date also overrides the updates that had set one. */
export function correctedColumns({ now, events }: Commitment, typed: CommitmentDraft): object {
  const updates = (kind: CommitmentEventKind): string[] =>
    events.filter((one) => one.kind === kind).map((one) => one.id);
  const isMoney = typed.kind === 'cash' || typed.kind === 'in_kind';
  const amount = {
    amount_cents: typed.amountCents,
    amount_reason_fr: null,
    amount_reason_en: null,
    overridden_amounts: updates('amount_set'),
  };
  const due = {
    due: typed.due,
    due_mark: null,
    due_words_fr: null,
    due_words_en: null,
    overridden_dues: updates('due_changed'),
  };
  return {
    wording_fr: typed.wording.fr,
    wording_en: typed.wording.en,
    owner: typed.owner,
    kind: typed.kind,
    ...((typed.amountCents !== now.amountCents || !isMoney) && amount),
    ...(typed.due !== now.due && due),
    ...(typed.target !== undefined && { target: typed.target }),
    ...(typed.importedAsProposed !== undefined && { imported_as_proposed: typed.importedAsProposed }),
  };
}
