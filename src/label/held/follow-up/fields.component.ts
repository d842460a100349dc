// What is asked to follow a label: a meeting, and what became of a commitment.

import { lastDay } from '#kit/dates/calendar.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { documentExtensions } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { dateField } from '../../candidature/commitments/fields.component.ts';
import { pieceWords } from '../../candidature/dossier/pieces/messages.ts';
import { outcomes } from '../../model/commitment-standing.rules.ts';
import type { FollowUp, Meeting } from './follow-up-form.rules.ts';
import { followUpWords as w } from './messages.ts';

/** A meeting to come is not a meeting yet. */
export const meetingFields = {
  heldOn: ask.day(w.heldOn, { past: true }).named('held_on'),
  present: ask.text(w.present, { hint: w.presentHint, max: 1000 }),
  said: ask.long(w.saidThen, { lines: 6, max: 5000 }),
} as const;

export const newMeetingFields: FormField<Meeting> = ask.group({
  heldOn: meetingFields.heldOn.codes({ DAY_TO_COME: 'HELD_ON_FUTURE', default: 'HELD_ON_REQUIRED' }),
  present: meetingFields.present.codes({ REQUIRED: 'PRESENT_REQUIRED' }),
  said: meetingFields.said.codes({ REQUIRED: 'SAID_REQUIRED' }),
});

const followUpNames = {
  kept: w.isKept,
  partly_kept: w.isPartlyKept,
  due_changed: w.isPutOff,
  not_kept: w.isNotKept,
  void: w.isVoid,
};

/** `fault` is for a date that is known, and on the wrong side of today. */
function knownDate(
  name: string,
  date: FormField<PartialDate | null>,
  required: string,
  fault: (date: PartialDate, today: string) => string | false,
): FormField<PartialDate | null> {
  return date.codes({ DUE_INVALID: required }).check((known, { today }) => {
    const code = known === null ? required : fault(known, today);
    return code ? { field: name, code } : null;
  });
}

const evidenceFields = {
  url: ask.text(w.url, { max: 1000 }).ifBlank(null).onlyWith('what', outcomes),
  seenOn: ask
    .day(w.seen, { past: true })
    .codes({ DAY_TO_COME: 'SEEN_FUTURE', default: 'SEEN_REQUIRED' })
    .onlyIf((answers) => answers('url') !== '')
    .onlyWith('what', outcomes)
    .named('seen_on'),
  file: ask.file(w.file, { hint: pieceWords.accepted, accept: documentExtensions }).ifBlank(null),
} as const;

/** Kept, wholly or in part, is shown by a file or an address, and never by both. */
function evidenceFault(what: FollowUp['what'], url: string | null, hasFile: boolean): string | false {
  if (url === null) return (what === 'kept' || what === 'partly_kept') && !hasFile && 'EVIDENCE_REQUIRED';
  if (hasFile) return 'EVIDENCE_TWICE';
  return !(/^https?:\/\//.test(url) && URL.canParse(url)) && 'URL_INVALID';
}

interface FollowUpAnswers {
  readonly followUp: FollowUp;
  readonly file: IncomingFile | null;
}

/** How a commitment ended, or its new date, which has not passed. */
export const followUpFields: FormField<FollowUpAnswers> = ask
  .group({
    what: ask.choice(w.what, followUpNames, { width: 'medium' }).codes({ default: 'WHAT_REQUIRED' }),
    said: ask.long(w.why, { max: 2000 }).codes({ REQUIRED: 'SAID_REQUIRED' }),
    happened: knownDate(
      'happened',
      dateField('happened', w.since),
      'HAPPENED_REQUIRED',
      (date, today) => earliestDay(date) > today && 'HAPPENED_FUTURE',
    ).when('what', outcomes),
    due: knownDate(
      'due',
      dateField('due', w.newDue),
      'DUE_REQUIRED',
      (date, today) => lastDay(date) < today && 'DUE_PAST',
    ).when('what', ['due_changed']),
    ...ask.section(w.evidence, evidenceFields, {
      hint: w.evidenceHint,
      when: { name: 'what', is: outcomes },
    }),
  })
  .check(({ what, url, file }) => {
    const code = evidenceFault(what, url, file !== null);
    return code ? { field: 'url', code } : null;
  })
  .map(({ what, said, happened, due, url, seenOn, file }): FollowUpAnswers => {
    if (what === 'due_changed') return { followUp: { what, said, due: due ?? '' }, file };
    const address = url === null || seenOn === null ? null : { url, seenOn };
    return { followUp: { what, said, happened: happened ?? '', address }, file };
  });
