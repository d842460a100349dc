import type { Target } from '#evidence/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { sourceMarks } from '../../model/past-step.rules.ts';

export const commitmentKinds = ['cash', 'in_kind', 'result', 'trajectory'] as const;
export const amendmentKinds = ['amount_set', 'due_changed', 'fulfilled', 'note'] as const;

/** A commitment as its first words; the amount and the date may be unknown (null, never 0). */
export interface CommitmentDraft {
  readonly wording: { readonly fr: string; readonly en: string | null };
  readonly owner: string;
  readonly kind: (typeof commitmentKinds)[number];
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  /** A correction keeps the target when this is undefined, and removes it when it is null. */
  readonly target?: Target | null | undefined;
  /** Only a dossier file sets or clears it. */
  readonly importedAsProposed?: boolean;
}

/** What happened to a commitment, dated; the first wording stays. */
export interface Amendment {
  readonly kind: (typeof amendmentKinds)[number];
  readonly at: PartialDate | null;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly words: { readonly fr: string; readonly en: string | null };
  readonly sourceId?: string | undefined;
  readonly mark?: (typeof sourceMarks)[number] | undefined;
}
