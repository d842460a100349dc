// What is asked about a sitting that is being prepared.
import type { Said } from '#kit/base/i18n.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { NoticeType } from '../law/profile.rules.ts';
import { addressLengthMax, type BroadcastTyped, publicAddress } from '../sittings/broadcast.rules.ts';
import { videoWords } from '../video/messages.ts';
import type { PlanTyped, Schedule } from './form.rules.ts';
import { preparationWords } from './messages.ts';

type ScheduleWords = Readonly<
  Record<'day' | 'hour' | 'hourHint' | 'venue' | 'hall' | 'video' | 'place', Label>
>;

/** When and where a sitting is held. */
export function scheduleField(
  w: ScheduleWords,
  hints: { readonly day?: Label; readonly place?: Label } = {},
): FormField<Schedule> {
  return ask
    .group<Schedule>({
      day: ask.day(w.day, { hint: hints.day }).codes({ REQUIRED: 'DAY_REQUIRED', default: 'DAY_INVALID' }),
      hour: ask.hour(w.hour, { hint: w.hourHint }).codes({ default: 'HOUR_INVALID' }),
      venue: ask
        .choice(w.venue, { hall: w.hall, video: w.video }, { prompt: false })
        .codes({ default: 'VENUE_REQUIRED' }),
      place: ask.text(w.place, { hint: hints.place, max: 300 }).codes({ REQUIRED: 'PLACE_REQUIRED' }),
    })
    .check(
      // The hour that is skipped when clocks go forward.
      ({ day, hour }) => momentOf(day, hour) === null && { field: 'hour', code: 'HOUR_INVALID' },
    );
}

const w = preparationWords;

/** The title of a sitting or of one of its items. */
export const titleFields = {
  titleFr: ask.text(w.titleFr, { max: 300 }).codes({ REQUIRED: 'TITLE_REQUIRED' }),
  titleEn: ask.text(w.titleEn, { hint: w.titleEnHint, max: 300 }).optional(),
} as const;

export type PlanAnswers = Omit<PlanTyped, 'plannedAt' | 'venue' | 'place'> & { readonly schedule: Schedule };

/** A sole kind of convocation is not asked. The action refuses a kind that this sitting cannot have. */
export function planFields(kinds: readonly NoticeType[], dayHint: string): FormField<PlanAnswers> {
  const names = { first: w.first, urgent: w.urgent, second: w.second };
  return ask.group<PlanAnswers>({
    ...titleFields,
    schedule: scheduleField(w, { day: dayHint, place: w.placeHint }),
    notice: ask
      .choice(w.notice, names)
      .codes({ default: 'NOTICE_REQUIRED' })
      .askedAs(ask.choice(w.notice, names, { among: kinds }))
      .askedIf(kinds.length > 1),
    urgencyReason: ask
      .long(w.urgencyReason, { hint: w.urgencyReasonHint, max: 2000 })
      .optional()
      .shownWhen('notice', ['urgent'])
      .askedIf(kinds.length > 1),
  });
}

function addressField(label: Said, hint: Said, isAsked: boolean): FormField<string | null | undefined> {
  return ask
    .text(label, { hint, max: addressLengthMax })
    .parse(publicAddress, 'ADDRESS_INVALID', String)
    .codes({ default: 'ADDRESS_INVALID' })
    .ifBlank(isAsked ? null : undefined)
    .askedIf(isAsked);
}

/** The page asks for one of the two addresses. */
export function broadcastFields(asked: keyof BroadcastTyped): FormField<BroadcastTyped> {
  const { live, liveHint, recordingField, recordingHint } = videoWords;
  return ask.group<BroadcastTyped>({
    live: addressField(live, liveHint, asked === 'live'),
    recording: addressField(recordingField, recordingHint, asked === 'recording'),
  });
}
