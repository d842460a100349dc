import type { Cents } from '#kit/base/money.ts';
import type { Standing } from '../model/envelope.rules.ts';
import { fundingPath } from '../model/paths.rules.ts';

interface Party {
  readonly name: string;
  readonly siret: string | null;
}

/** A building lent, days of work: public, and never added to cash (L13). */
export interface InKind {
  readonly id: string;
  readonly standing: Standing;
  readonly giver: Party;
  /** An association may have an RNA number and no SIRET. */
  readonly beneficiary: Party & { readonly rna?: string };
  readonly what: string;
  readonly quantity: number;
  readonly unit: string;
  /** How the value was reached; there is no value without it. */
  readonly method: string | null;
  readonly valueCents: Cents | null;
  readonly day: string;
  readonly act: string;
  readonly awardId: string | null;
  readonly evidence: { readonly url: string | null; readonly pieces: number };
  readonly reversed: { readonly day: string; readonly reason: string } | null;
}

export const inKindPath = `${fundingPath}/nature`;
export const inKindBookPath = (standing: Standing) =>
  `${inKindPath}?livres=${standing === 'real' ? 'reels' : 'repetition'}`;

/** Of its acts in the journal and of its files in evidence. */
export const inKindSubject = (id: string) => `funding/in-kind/${id}`;
