import type { AuditCopy, CopiedCommitment } from '../../model/audit-copy.rules.ts';

/** A finding as it is typed. `evidence`: the id of a delivery of the follow-up, `address`, `none`, or nothing chosen. */
export interface FindingDraft {
  readonly commitmentId: string;
  readonly said: string;
  readonly evidence: string;
  readonly url: string;
}

export type FindingRefusal =
  | 'NO_OPEN_AUDIT'
  | 'COMMITMENT_REQUIRED'
  | 'FINDING_REQUIRED'
  | 'PROOF_REQUIRED'
  /** The delivery chosen shows another commitment. */
  | 'PROOF_OF_ANOTHER'
  /** « Nothing was recorded » is only true where nothing was. */
  | 'PROOF_EXISTS'
  | 'URL_INVALID';

interface Known {
  /** The commitments that a finding may cite. */
  readonly commitments: readonly string[];
  readonly deliveries: readonly { readonly id: string; readonly commitmentId: string }[];
}

/** What keeps a finding from being written: it cites a commitment, and what shows it or that nothing does (J11.4). Everything at once. */
export function findingRefusals(draft: FindingDraft, known: Known): FindingRefusal[] {
  const refusals: FindingRefusal[] = [];
  const { commitmentId, evidence, url } = draft;
  if (!known.commitments.includes(commitmentId)) refusals.push('COMMITMENT_REQUIRED');
  if (draft.said.trim() === '') refusals.push('FINDING_REQUIRED');
  const own = known.deliveries.filter((one) => one.commitmentId === commitmentId);
  if (evidence === 'address') {
    if (!/^https?:\/\//.test(url) || !URL.canParse(url)) refusals.push('URL_INVALID');
  } else if (evidence === 'none') {
    if (own.length > 0) refusals.push('PROOF_EXISTS');
  } else if (!known.deliveries.some((one) => one.id === evidence)) refusals.push('PROOF_REQUIRED');
  else if (!own.some((one) => one.id === evidence)) refusals.push('PROOF_OF_ANOTHER');
  return refusals;
}

/** What became of a commitment: new since the label, no longer there, or what differs. */
export interface ComparedCommitment {
  readonly id: string;
  readonly before: CopiedCommitment | null;
  readonly after: CopiedCommitment | null;
  readonly changed: readonly ('amount' | 'due' | 'target')[];
}

/** Each commitment of either copy, once, those of today first. */
export function compareCommitments(before: AuditCopy | null, after: AuditCopy): ComparedCommitment[] {
  const ids = [...after.commitments, ...(before?.commitments ?? [])].map((one) => one.id);
  return [...new Set(ids)].map((id) => {
    const then = before?.commitments.find((one) => one.id === id) ?? null;
    const now = after.commitments.find((one) => one.id === id) ?? null;
    const changed: ('amount' | 'due' | 'target')[] = [];
    if (then !== null && now !== null && then.amountCents !== now.amountCents) changed.push('amount');
    if (then !== null && now !== null && then.due !== now.due) changed.push('due');
    const isSameTarget =
      then?.target?.value === now?.target?.value && then?.target?.indicator === now?.target?.indicator;
    if (then !== null && now !== null && !isSameTarget) changed.push('target');
    return { id, before: then, after: now, changed };
  });
}
