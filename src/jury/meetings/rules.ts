import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { RuleFault } from '#kit/fields/form-field.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { JuryCall } from '../model/call.rules.ts';

/** A jury that can meet. */
export interface MeetingJury
  extends Pick<JuryCall, 'kind' | 'slug' | 'subject' | 'title' | 'path' | 'office'> {
  /** One who is not seated is offered only where the record already names them. */
  readonly jurors: readonly {
    readonly id: string;
    readonly name: string;
    /** False where `name` stands for an erased one. */
    readonly hasName: boolean;
    readonly isSeated: boolean;
  }[];
  /** Some names are hidden from this visitor of a demonstration, who is not given the stored file. */
  readonly hidesNames?: boolean;
  readonly applications: readonly {
    readonly id: string;
    readonly name: string;
    /** Its place in the ranking now, once it has a score. */
    readonly placing?: {
      readonly rank: number;
      readonly mean: number | null;
      readonly reviews: number;
    } | null;
    /** Shown under its name in the form, instead of `placing`. It is not in the record. */
    readonly summary?: string | undefined;
    /** The jurors known to be in conflict with it. */
    readonly conflicts: readonly string[];
    /** Where its advice becomes a step of its own module. */
    readonly next?: { readonly path: string; readonly label: string } | undefined;
  }[];
  /** The advice that can be given, by stored value. */
  readonly outcomes: Readonly<Record<string, Said>>;
  /** The same step as an application's `next`, for all of them at once. */
  readonly next?: { readonly path: string; readonly label: string };
  /** The document that the jury reads for the meeting. */
  readonly briefing?: { readonly path: string; readonly label: string };
  /** The page's title, where the jury has another name. */
  readonly meetingName?: string;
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
  /** For the record's file. Null if the subject is not of this kind. Checks no right. */
  read(ctx: Ctx, subject: string, lang: Lang): Promise<MeetingJury | null>;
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

export interface NewMeeting extends MeetingContent {
  readonly heldOn: string;
}

export interface Meeting extends NewMeeting {
  readonly version: number;
  readonly at: Date;
  /** Who sat, and the ranking, when it was saved. */
  readonly juryState?: {
    readonly seated: readonly string[];
    readonly placings: readonly Pick<MeetingJury['applications'][number], 'id' | 'placing'>[];
  };
}

export function offeredJurors({ jurors }: MeetingJury, meeting: Meeting | null): MeetingJury['jurors'] {
  return jurors.filter((one) => one.isSeated || meeting?.present.includes(one.id));
}

/** An absent juror cannot withdraw. Known conflicts are excepted, since the form ticks them before it knows who came. */
export function withdrawalFaults(jury: MeetingJury, { present, items }: MeetingContent): RuleFault[] {
  const absent = jury.jurors.filter((one) => !present.includes(one.id));
  return jury.applications.flatMap(({ id, conflicts }, index) => {
    const names = absent
      .filter((one) => items[index]?.withdrawn.includes(one.id) && !conflicts.includes(one.id))
      .map((one) => one.name);
    return names.length > 0
      ? { field: `withdrawn-${id}`, code: 'WITHDRAWN_ABSENT', text: names.join(', ') }
      : [];
  });
}

/** What is stored: only those who were present have withdrawn. */
export function contentOf({ present, guests, notes, items }: MeetingContent): MeetingContent {
  const kept = items.map((one) => ({
    ...one,
    withdrawn: one.withdrawn.filter((id) => present.includes(id)),
  }));
  return { present, guests, notes, items: kept };
}

/** An item for each of the jury's applications, in their order. */
export function itemsOf(jury: MeetingJury, meeting: Meeting | null): MeetingItem[] {
  const saved = new Map(meeting?.items.map((one) => [one.applicationId, one]));
  return jury.applications.map(
    ({ id, conflicts }) =>
      saved.get(id) ?? { applicationId: id, withdrawn: conflicts, advice: null, reasons: '' },
  );
}
