import type { ItemPapers } from '#council/public.ts';
import type { Commitment } from '#evidence/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { CommitmentDraft } from '../commitments/commitment-form.rules.ts';

export const pledgeKinds = ['cash', 'in_kind', 'result'] as const;

/** What a council is asked to pledge. Cents are a text, as in a filed version; null is unknown. */
export interface Pledge {
  readonly wording: string;
  readonly kind: (typeof pledgeKinds)[number];
  readonly amountCents: string | null;
  readonly due: PartialDate | null;
}

export interface NoteContent {
  readonly council: string;
  /** Markdown. */
  readonly project: string;
  readonly pledges: readonly Pledge[];
}

export interface SentNote extends ItemPapers {
  readonly pledges: readonly Pledge[];
}

export interface CouncilNote extends NoteContent {
  readonly id: string;
  /** The council of this site to which it was sent. */
  readonly councilId: string | null;
  readonly sent: SentNote | null;
  readonly sentAt: Date | null;
  readonly settledAt: Date | null;
}

export function notePath(slug: string, id?: string): string {
  return `/candidatures/${slug}/dossier/notes${id ? `/${id}` : ''}`;
}

export function commitmentOf({ wording, kind, amountCents, due }: Pledge, owner: string): CommitmentDraft {
  const cents = amountCents === null ? null : BigInt(amountCents);
  return { wording: { fr: wording, en: null }, owner, kind, amountCents: cents, due };
}

export function pledgeOf({ wording, kind, now }: Commitment): Pledge {
  return {
    wording: wording.fr,
    kind: kind === 'trajectory' ? 'result' : kind,
    amountCents: now.amountCents?.toString() ?? null,
    due: now.due,
  };
}

/** The same for equal pledges. */
export function pledgeKey({ wording, kind, amountCents, due }: Pledge): string {
  return JSON.stringify([wording, kind, amountCents, due]);
}

export function commitmentsBy(council: string, commitments: readonly Commitment[]): Commitment[] {
  return commitments.filter(({ owner }) => isSameOrganisation(owner, council));
}

export interface UncountedPledge {
  readonly pledge: Pledge;
  /** The dossier's commitment with the same words, and another amount or date. */
  readonly replaces: Commitment | null;
}

/** The pledges that are not among the dossier's commitments as they stand. */
export function uncountedPledges(
  { council, pledges }: NoteContent,
  all: readonly Commitment[],
): UncountedPledge[] {
  const own = commitmentsBy(council, all);
  const counted = new Set(own.map((one) => pledgeKey(pledgeOf(one))));
  const asked = new Set(pledges.map(pledgeKey));
  const others = new Map(
    own.filter((one) => !asked.has(pledgeKey(pledgeOf(one)))).map((one) => [one.wording.fr, one]),
  );
  return pledges
    .filter((pledge) => !counted.has(pledgeKey(pledge)))
    .map((pledge) => {
      const replaces = others.get(pledge.wording) ?? null;
      others.delete(pledge.wording);
      return { pledge, replaces };
    });
}
