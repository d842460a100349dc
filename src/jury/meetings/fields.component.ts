import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { scoreText } from '../ranking/reviews.component.tsx';
import { meetingWords as w } from './messages.ts';
import {
  type Meeting,
  type MeetingItem,
  type MeetingJury,
  type NewMeeting,
  offeredJurors,
  withdrawalFaults,
} from './rules.ts';

function placingHint(placing: MeetingJury['applications'][number]['placing']): Label | undefined {
  if (!placing) return undefined;
  const { rank, mean } = placing;
  return { fr: w.placing.fr(rank, scoreText(mean, 'fr')), en: w.placing.en(rank, scoreText(mean, 'en')) };
}

export function meetingFields(jury: MeetingJury, meeting: Meeting | null): FormField<NewMeeting> {
  const offered = offeredJurors(jury, meeting);
  // A juror who was removed since the page was shown is still read.
  const known = (lines: string): string[] => {
    const ticked = new Set(lines.split('\n'));
    return jury.jurors.map((one) => one.id).filter((id) => ticked.has(id));
  };
  const jurors = (label: Label, conflicts: readonly string[] = []): FormField<readonly string[]> =>
    ask
      .several(label, offered, ({ id, name }, lang) => ({
        value: id,
        label: name,
        hint: conflicts.includes(id) ? w.inConflict[lang] : undefined,
      }))
      .asText()
      .map<readonly string[]>(known, (ids) => ids.join('\n'));
  const items = ask.each(jury.applications, ({ id, name, conflicts, summary, placing }) => {
    const details = {
      withdrawn: jurors(w.withdrawn, conflicts).or([]).named(`withdrawn-${id}`),
      reasons: ask
        .long(w.reasons, { hint: jury.reasonsHint ?? w.reasonsStay, max: 5000 })
        .or('')
        .named(`reasons-${id}`),
    };
    const item = {
      applicationId: ask.fixed(id),
      advice: ask.choice(w.advice, jury.outcomes, { prompt: w.noAdvice }).ifBlank(null).named(`advice-${id}`),
      ...ask.section(w.details, details, { kind: 'group', folded: true }),
    };
    return ask.group<MeetingItem>(
      ask.section(name, item, { kind: 'group', hint: summary ?? placingHint(placing) }),
    );
  });
  return ask
    .group<NewMeeting>({
      heldOn: ask.day(w.heldOn, { past: true }),
      present: jurors(w.present).check((ids) => ids.length === 0 && 'NOBODY_PRESENT'),
      guests: ask.text(w.guests, { max: 1000 }).or(''),
      notes: ask.long(w.notes, { max: 10_000 }).or(''),
      ...ask.section(w.advices, { items }),
    })
    .check((typed) => withdrawalFaults(jury, typed));
}
