import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import type {
  OfficeApplication,
  OfficeRecord,
  RecordedDecision,
} from '../../model/office-application.rules.ts';

export interface HomeDossier extends RecordedDecision {
  readonly candidature_id: string;
  readonly callName: Said;
  readonly call_slug: string | null;
  readonly renews: string | null;
  readonly isDeleted: boolean;
  readonly office_slug: string | null;
  readonly office_record: OfficeRecord | null;
}

type Test = (dossier: HomeDossier, application: OfficeApplication) => boolean;

const wasUploaded: Test = (dossier, { homeId }) => dossier.candidature_id === homeId;

const answersSameCall: Test = (dossier, { homeId, call, renews }) =>
  homeId === null &&
  (dossier.renews === null || renews !== null) &&
  (dossier.call_slug === null
    ? plainWords(dossier.callName.fr) === plainWords(call.name.fr)
    : dossier.call_slug === call.slug);

/** A label and its renewal request answer the same call. */
const isSameLabel: Test = (dossier, application) =>
  answersSameCall(dossier, application) && application.renews === null && dossier.decision === 'awarded';

/** Each dossier's application at this office. Where several could be, none is chosen: the lead is asked. */
export function matchApplications<Dossier extends HomeDossier>(
  dossiers: readonly Dossier[],
  applications: readonly OfficeApplication[],
  officeUrl: string,
): Map<Dossier, OfficeApplication> {
  const matches = new Map<Dossier, OfficeApplication>();
  const wasLinked: Test = (dossier, { slug }) =>
    dossier.office_slug === slug && dossier.office_record?.office.url === officeUrl;
  for (const test of [wasLinked, wasUploaded, answersSameCall, isSameLabel, answersSameCall]) {
    const taken = new Set(matches.values());
    const free = applications.filter((one) => !taken.has(one));
    const open = dossiers.filter((one) => !one.isDeleted && one.office_slug !== '' && !matches.has(one));
    for (const application of free) {
      const [dossier, other] = open.filter((one) => test(one, application));
      if (dossier && !other && free.filter((one) => test(dossier, one)).length === 1)
        matches.set(dossier, application);
    }
  }
  return matches;
}

/** The office's decision, or what was typed while the office has given none. */
export function decisionFrom({ application, typed }: OfficeRecord): RecordedDecision {
  const { decision, decidedOn, until } = application;
  if (decision === null || decidedOn === null) return typed;
  return {
    decision,
    decided_on: decidedOn,
    label_from: decision === 'awarded' ? decidedOn : null,
    label_until: until,
  };
}

/** The state of a label that was withdrawn or has expired, or of a request that was closed unanswered. */
export function endAtOffice({
  office_record: record,
}: Pick<HomeDossier, 'office_record'>): OfficeApplication['state'] {
  const { state, decision } = record?.application ?? {};
  if (state === 'closed') return decision === null ? state : null;
  return state === 'not_confirmed' || state === 'expired' ? state : null;
}

/** The last renewal of a label that is under way or was granted, or else the label's own dossier. */
export function latestDossier<Dossier extends HomeDossier>(label: Dossier, all: readonly Dossier[]): Dossier {
  const renewal = all.find(
    (one) =>
      one.renews === label.candidature_id && !one.isDeleted && (one.decision ?? 'awarded') === 'awarded',
  );
  return renewal ? latestDossier(renewal, all) : label;
}

/** The first period ends with the office's audit, and needs no new application. */
export function awaitsAudit({ office_record: record }: Pick<HomeDossier, 'office_record'>): boolean {
  return record?.application.state === 'labelled_trial' || record?.application.state === 'in_audit';
}
