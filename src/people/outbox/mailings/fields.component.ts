// The questions that say to which groups a mailing goes, and when.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { timeZoneName } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { AudienceGroup } from '#kit/lists/list.ts';
import { groupNames, writingWords } from './messages.ts';

export interface OfferedGroup {
  readonly group: AudienceGroup;
  /** Of those who can be written to. */
  readonly count: number;
}

/** The recipients are chosen before the form is read, so these answers are only shown again. */
export function groupFields(
  offered: readonly OfferedGroup[],
  lang: Lang,
): Record<string, FormField<boolean>> {
  const ticks = offered.map(({ group, count }): [string, FormField<boolean>] => [
    `to-${group}`,
    ask.tick(`${groupNames[group][lang]} (${count.toLocaleString(lang)})`),
  ]);
  return ask.section(writingWords.groups, Object.fromEntries(ticks), {
    kind: 'group',
    hint: writingWords.groupsHint,
  });
}

export interface SendingTime {
  readonly when: 'now' | 'later';
  readonly sendDay: string | null;
  readonly sendHour: string | null;
}

export function timeFields(lang: Lang): { readonly [Key in keyof SendingTime]: FormField<SendingTime[Key]> } {
  const w = inLang(writingWords, lang);
  return {
    when: ask.choice(w.when, { now: w.now, later: w.later }, { kind: 'radio' }).ifBlank('now'),
    sendDay: ask.day(w.day).when('when', ['later']),
    sendHour: ask.hour(w.hour, { hint: `(${timeZoneName(lang)})` }).when('when', ['later']),
  };
}
