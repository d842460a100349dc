import type { Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { OfficeApplication } from '#label/public.ts';
import type { Failure, Issuer } from '../model/member.rules.ts';
import type { NetworkFile } from '../national/network-file.rules.ts';
import type { OfficeParts } from '../national/office-parts.rules.ts';

/** What a territory is compared with. */
export type Medians = Pick<NetworkFile, 'raisedYear' | 'totals' | 'territoryTotals'>;

/** What a territory keeps of its office's network. */
export interface OfficeContent extends Medians {
  readonly name: string;
  readonly issuer: Issuer;
  /** Absent from a reading by an earlier release. */
  readonly parts?: OfficeParts;
  /** Whether the office has added this territory. */
  readonly isListed: boolean;
  /** `isValid`: its credential is in force, and signed with the office's pinned key. */
  readonly label: {
    readonly slug: string;
    readonly title: Said;
    readonly isValid: boolean;
    /** The last day of that credential. */
    readonly until?: string | null;
  } | null;
}

export interface Office {
  readonly territoryId: string;
  readonly url: string;
  readonly publicKey: string;
  readonly content: OfficeContent;
  readonly readAt: Date;
  readonly triedAt: Date;
  readonly version: string | null;
  readonly failure: Failure | null;
  readonly offeredKey: string | null;
}

/** The territory's own applications at its office. An earlier release's office gives none. */
export function ownApplications({
  territoryId,
  content,
}: Pick<Office, 'territoryId' | 'content'>): OfficeApplication[] {
  const own = content.parts?.applications?.filter((one) => one.territoryId === territoryId) ?? [];
  // The territory may have a dossier for a renewal and none for its label.
  return own.map((one) => {
    const { commitments } = own.find(({ slug }) => slug === one.renews) ?? {};
    return commitments ? { ...one, commitments } : one;
  });
}

const stepsWithCredential: readonly OfficeApplication['steps'][number]['event'][] = [
  'labelled',
  'audit_opened',
  'confirmed',
  'put_back_in_play',
  'renewed',
];

/** An office signs a credential shortly after its decision, and the last reading came between the two. */
export function awaitsCredential(office: Office): boolean {
  const { label } = office.content;
  if (!label || label.isValid || office.failure) return false;
  const last = ownApplications(office)
    .find((one) => one.slug === label.slug)
    ?.steps.at(-1);
  return last?.on === civilDay(office.readAt) && stepsWithCredential.includes(last.event);
}
