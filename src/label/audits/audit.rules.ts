import type { AuditCopy, CopiedCommitment } from '../model/audit-copy.rules.ts';
import type { DepositFigure, Filled } from '../model/deposit-content.rules.ts';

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

type FigureSide = Filled<DepositFigure> | null;

/** What became of a figure between the two copies; `apart`: both are known and cannot be subtracted, for these reasons. */
export type FigureChange =
  | { readonly kind: 'same' | 'given' | 'gone' | 'unknown' | 'reworded' }
  | { readonly kind: 'changed'; readonly by: number }
  | { readonly kind: 'apart'; readonly why: readonly ('UNIT' | 'PERIMETER')[] };

export interface ComparedFigure {
  readonly indicator: string;
  readonly before: FigureSide;
  readonly after: FigureSide;
  readonly change: FigureChange;
}

/** What became of a commitment: new since the label, no longer there, or what differs. */
export interface ComparedCommitment {
  readonly id: string;
  readonly before: CopiedCommitment | null;
  readonly after: CopiedCommitment | null;
  readonly changed: readonly ('amount' | 'due')[];
}

/** Each indicator of either copy, once, in the order of the later one (JRY-23). A figure left blank is unknown, never zero. */
export function compareFigures(before: AuditCopy | null, after: AuditCopy): ComparedFigure[] {
  const keys = [...after.figures, ...(before?.figures ?? [])].map((one) => one.indicator);
  return [...new Set(keys)].map((indicator) => {
    const of = (copy: AuditCopy | null): FigureSide =>
      copy?.figures.find((one) => one.indicator === indicator)?.figure ?? null;
    const sides = { before: of(before), after: of(after) };
    return { indicator, ...sides, change: changeOf(given(sides.before), given(sides.after)) };
  });
}

function given(side: FigureSide): DepositFigure | null {
  return side !== null && 'given' in side ? side.given : null;
}

function changeOf(before: DepositFigure | null, after: DepositFigure | null): FigureChange {
  if (before === null || after === null)
    return { kind: before !== null ? 'gone' : after !== null ? 'given' : 'unknown' };
  if (before.id === after.id) return { kind: 'same' };
  const why = [
    ...(before.unit.fr === after.unit.fr ? [] : (['UNIT'] as const)),
    ...(before.perimeter.fr === after.perimeter.fr ? [] : (['PERIMETER'] as const)),
  ];
  if (why.length > 0) return { kind: 'apart', why };
  if (before.value === null || after.value === null) return { kind: 'reworded' };
  return { kind: 'changed', by: after.value - before.value };
}

/** Each commitment of either copy, once, those of today first. */
export function compareCommitments(before: AuditCopy | null, after: AuditCopy): ComparedCommitment[] {
  const ids = [...after.commitments, ...(before?.commitments ?? [])].map((one) => one.id);
  return [...new Set(ids)].map((id) => {
    const then = before?.commitments.find((one) => one.id === id) ?? null;
    const now = after.commitments.find((one) => one.id === id) ?? null;
    const changed: ('amount' | 'due')[] = [];
    if (then !== null && now !== null && then.amountCents !== now.amountCents) changed.push('amount');
    if (then !== null && now !== null && then.due !== now.due) changed.push('due');
    return { id, before: then, after: now, changed };
  });
}
