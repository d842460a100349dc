import type { Said } from '#kit/base/i18n.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import type { Form } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { JuryCall } from '../model/call.rules.ts';

/** A jury that can meet. */
export interface MeetingJury
  extends Pick<JuryCall, 'kind' | 'slug' | 'subject' | 'title' | 'path' | 'office'> {
  /** One who is not seated is offered only where the record already names them. */
  readonly jurors: readonly { readonly id: string; readonly name: string; readonly isSeated: boolean }[];
  readonly applications: readonly {
    readonly id: string;
    readonly name: string;
    /** Its place in the ranking now, once it has a score. */
    readonly placing?: {
      readonly rank: number;
      readonly mean: number | null;
      readonly reviews: number;
    } | null;
    /** The jurors known to be in conflict with it. */
    readonly conflicts: readonly string[];
    /** Where its advice becomes a step of its own module. */
    readonly next?: { readonly path: string; readonly label: string } | undefined;
  }[];
  /** The advice that can be given, by stored value. */
  readonly outcomes: Readonly<Record<string, Said>>;
  /** Says who reads the reasons, where they go further than the record. */
  readonly reasonsHint?: string;
  /** Shown on the record's page. */
  readonly warning?: string | undefined;
}

/** For a jury that is kept in another module, and only records its meeting here. */
export interface MeetingKind {
  readonly key: string;
  /** Throws `Stop` for whoever may not keep this record. */
  find(visit: Visit, slug: string): Promise<MeetingJury>;
}

export interface MeetingItem {
  readonly applicationId: string;
  readonly withdrawn: readonly string[];
  readonly advice: string | null;
  readonly reasons: string;
}

export interface MeetingContent {
  readonly present: readonly string[];
  readonly guests: string;
  readonly notes: string;
  readonly items: readonly MeetingItem[];
}

export interface Meeting extends MeetingContent {
  readonly version: number;
  readonly heldOn: string;
  readonly at: Date;
}

export function offeredJurors({ jurors }: MeetingJury, meeting: Meeting | null): MeetingJury['jurors'] {
  return jurors.filter((one) => one.isSeated || meeting?.present.includes(one.id));
}

export function readMeeting(read: FormReader<string>, form: Form, jury: MeetingJury): MeetingContent {
  const ticked = (field: string): MeetingJury['jurors'] => {
    const ids = new Set(form.all(field));
    return jury.jurors.filter((one) => ids.has(one.id));
  };
  const text = (field: string, most: number): string => (read.has(field) ? read.text(field, most) : '');
  const present = ticked('present').map((one) => one.id);
  if (present.length === 0) read.object('present', 'NOBODY_PRESENT');
  const items = jury.applications.map(({ id, conflicts }): MeetingItem => {
    const withdrawn = ticked(`withdrawn-${id}`);
    // The form ticks known conflicts before it knows who came.
    const absent = withdrawn.filter((one) => !present.includes(one.id) && !conflicts.includes(one.id));
    if (absent.length > 0)
      read.object(`withdrawn-${id}`, 'WITHDRAWN_ABSENT', { text: absent.map((one) => one.name).join(', ') });
    return {
      applicationId: id,
      withdrawn: withdrawn.map((one) => one.id).filter((one) => present.includes(one)),
      advice: read.has(`advice-${id}`) ? read.choice(`advice-${id}`, Object.keys(jury.outcomes)) : null,
      reasons: text(`reasons-${id}`, 5000),
    };
  });
  return { present, guests: text('guests', 1000), notes: text('notes', 10_000), items };
}

export function meetingValues(jury: MeetingJury, meeting: Meeting | null): FormValues {
  const items = new Map(meeting?.items.map((one) => [one.applicationId, one]));
  const fields = jury.applications.flatMap(({ id, conflicts }) => [
    [`withdrawn-${id}`, items.get(id)?.withdrawn ?? conflicts],
    [`advice-${id}`, items.get(id)?.advice],
    [`reasons-${id}`, items.get(id)?.reasons],
  ]);
  const { heldOn, present, guests, notes } = meeting ?? {};
  return { heldOn, present, guests, notes, ...Object.fromEntries(fields) };
}
