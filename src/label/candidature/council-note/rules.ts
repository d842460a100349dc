import type { ItemPapers } from '#council/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';

export const pledgeKinds = ['cash', 'in_kind', 'result'] as const;

/** A commitment of the dossier, as a note asks for it. */
export interface Pledge extends CommitmentDraft {
  readonly id: string;
  /** What the dossier says. It is null, or differs, only for a request: see requests.rules.ts. */
  readonly recorded: CommitmentDraft | null;
}

/** A pledge in a form or in stored JSON. Cents are a text; null is unknown. Release 0.8 stored no id. */
export interface PledgeRow {
  readonly id?: string | undefined;
  readonly wording: string;
  readonly kind: (typeof pledgeKinds)[number];
  readonly amountCents: string | null;
  readonly due: PartialDate | null;
}

/** Another name under which the dossier has commitments, and whether it is the council's. Nobody answered for the last two. */
export interface OtherOwner {
  readonly name: string;
  readonly answer: 'yes' | 'no' | 'doubtful' | 'unlikely';
  readonly pledges: readonly Pledge[];
}

export interface NoteContent {
  readonly council: string;
  /** Markdown. */
  readonly project: string;
  readonly pledges: readonly Pledge[];
  readonly otherOwners?: readonly OtherOwner[];
}

/** What a note said when it was saved or sent. Release 0.8 kept only the pledges. */
export interface Snapshot {
  readonly pledges: readonly PledgeRow[];
  readonly figures?: readonly { readonly label: string; readonly value: string }[];
}

export type SentNote = ItemPapers & Snapshot;

export interface StoredNote extends Pick<NoteContent, 'council' | 'project'> {
  readonly id: string;
  readonly requests: readonly PledgeRow[];
  readonly owners: readonly Pick<OtherOwner, 'name' | 'answer'>[];
  readonly written: Snapshot | null;
  /** The council of this site to which it was sent. */
  readonly councilId: string | null;
  readonly sent: SentNote | null;
  readonly sentAt: Date | null;
  readonly settledAt: Date | null;
}

export type CouncilNote = StoredNote & Required<NoteContent> & { readonly written: Snapshot };

export function notePath(slug: string, id?: string): string {
  return `/candidatures/${slug}/dossier/notes${id ? `/${id}` : ''}`;
}

export function commitmentOf({ wording, kind, amountCents, due }: PledgeRow, owner: string): CommitmentDraft {
  const cents = amountCents === null ? null : BigInt(amountCents);
  return { wording: { fr: wording, en: null }, owner, kind, amountCents: cents, due };
}

export function rowOf({
  id,
  wording,
  kind,
  amountCents,
  due,
}: CommitmentDraft & Pick<PledgeRow, 'id'>): PledgeRow {
  return {
    id,
    // A row's field has one line.
    wording: wording.fr.replace(/\s*\n\s*/g, ' '),
    kind: kind === 'trajectory' ? 'result' : kind,
    amountCents: amountCents?.toString() ?? null,
    due,
  };
}

/** All that a row says, to tell whether it has changed. */
export function termsOf({ wording, kind, amountCents, due }: PledgeRow): string {
  return JSON.stringify([wording, kind, amountCents, due]);
}

/** The pledge with a row's terms. It keeps what a row cannot say: its owner, translation and target. */
export function withTerms(pledge: Pledge, row: PledgeRow): Pledge {
  const shown = rowOf(pledge);
  return {
    ...pledge,
    ...commitmentOf(row, pledge.owner),
    ...(row.wording === shown.wording && { wording: pledge.wording }),
    ...(row.kind === shown.kind && { kind: pledge.kind }),
  };
}

/** The same, where a blank amount or date leaves the known one. */
export function withKnownTerms(pledge: Pledge, row: PledgeRow): Pledge {
  const known = rowOf(pledge);
  const amountCents = row.kind === 'result' ? null : (row.amountCents ?? known.amountCents);
  return withTerms(pledge, { ...known, kind: row.kind, amountCents, due: row.due ?? known.due });
}
