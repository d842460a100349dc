import { grantCalls } from '#funding/decisions/ranking.page.tsx';
import type { CallKind, MeetingKind } from '#jury/public.ts';
import { labelSessions } from '#label/examination/committee/meeting.page.ts';
import { placeCalls } from '#outreach/review/jury.page.ts';
import { addNamedActor } from '#register/team-table/editing/actions.ts';

/** The kinds of call that a jury scores. */
export const juryCallKinds: readonly CallKind[] = [grantCalls, placeCalls(addNamedActor)];

/** The other juries that keep a record of their meeting. */
export const otherMeetingKinds: readonly MeetingKind[] = [labelSessions];
