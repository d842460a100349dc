import type { Commitment } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CandidatureState } from './candidature-states.rules.ts';
import type { Outcome } from './commitment-standing.rules.ts';
import type { NamedLabel } from './label-request.rules.ts';

/** The steps that an office tells a territory's site. */
export const announcedEvents = [
  'deposited',
  'labelled',
  'sent_back',
  'refused',
  'audit_opened',
  'confirmed',
  'not_confirmed',
  'put_back_in_play',
  'renewed',
  'not_renewed',
  'suspended',
  'suspension_lifted',
  'withdrawn',
  'revoked',
] as const;

interface Terms {
  readonly cents: number | null;
  readonly due: PartialDate | null;
}

/** A published commitment as the office has recorded it, without what the territory reports. */
export interface OfficeCommitment extends Pick<Commitment, 'id' | 'wording' | 'owner' | 'kind' | 'asOf'> {
  readonly homeId: string | null;
  readonly first: Terms;
  readonly now: Terms;
  readonly changes: (Terms & {
    readonly kind: 'amount_set' | 'due_changed' | 'fulfilled';
    readonly at: PartialDate | null;
  })[];
  readonly findings: { readonly outcome: Outcome; readonly happened: PartialDate }[];
}

/** What is public of an application on the office's site. */
export interface OfficeApplication {
  readonly slug: string;
  readonly title: Said;
  readonly call: { readonly slug: string; readonly name: Said };
  /** For a renewal request, the slug of its label. */
  readonly renews: string | null;
  /** The id, on the territory's site, of the dossier that was uploaded. */
  readonly homeId: string | null;
  readonly state: CandidatureState | null;
  readonly decision: 'awarded' | 'refused' | 'withdrawn' | null;
  readonly decidedOn: PartialDate | null;
  /** The label's last day, after every confirmation, renewal or withdrawal. */
  readonly until: PartialDate | null;
  /** The last one granted, where a decision names one of the call's several labels. */
  readonly labelGranted?: NamedLabel | undefined;
  readonly steps: { readonly event: (typeof announcedEvents)[number]; readonly on: PartialDate | null }[];
  /** Those of the label and of its renewals. Absent from an office on release 99730aa7. */
  readonly commitments?: OfficeCommitment[] | undefined;
}

export interface RecordedDecision {
  readonly decision: OfficeApplication['decision'];
  readonly decided_on: string | null;
  readonly label_from: string | null;
  readonly label_until: string | null;
}

/** What a territory's dossier keeps of it. */
export interface OfficeRecord {
  readonly office: { readonly name: string; readonly url: string };
  readonly application: OfficeApplication;
  /** What the dossier said before, which comes back if the lead separates the two. */
  readonly typed: RecordedDecision;
}

export function isFiledAtOffice({
  office_record: record,
}: {
  readonly office_record: OfficeRecord | null;
}): boolean {
  return record?.application.steps.some((one) => one.event === 'deposited') ?? false;
}
