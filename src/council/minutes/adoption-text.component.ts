import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { memberName } from '../model/member-list.rules.ts';
import { memberBy } from './build.rules.ts';
import type { MinutesAdoption } from './checks.rules.ts';
import { recordWords } from './messages.ts';
import type { MinutesFound } from './queries.ts';
import type { MinutesText } from './text.rules.ts';

// Minutes that were signed before their files were stored are rendered later, so each `wording` must keep its exact words.

/** Which sitting adopted the minutes, and by what vote. */
export function adoptionLine({ by, votes }: MinutesAdoption, { wording }: MinutesText, lang: Lang): string {
  const w = inLang(recordWords, lang);
  const [title, day] = [by.title[lang], formatDay(by.openedAt, lang)];
  const result = votes === null ? w.withoutVote : w.withVote(votes.for, votes.against, votes.abstain);
  return `${wording && namesDay(title, by.openedAt) ? w.adoptedAt(title) : w.adoptedBy(title, day)} ${result}`;
}

/** Whether a title holds this day, in either language or in figures. */
function namesDay(title: string, at: Date): boolean {
  const plain = (text: string): string =>
    ` ${text
      .toLowerCase()
      .replace(/(?<=\d)(er|st|nd|rd|th)\b|\b0(?=\d)/g, '')
      .replace(/[^\p{L}\d]+/gu, ' ')} `;
  const days = [formatDay(at, 'fr'), formatDay(at, 'en'), civilDay(at).split('-').reverse().join(' ')];
  return days.some((day) => plain(title).includes(plain(day)));
}

export function signatureLines(
  { life, record }: MinutesFound,
  { wording }: MinutesText,
  lang: Lang,
): string[] {
  const w = inLang(recordWords, lang);
  const member = memberBy(record);
  return life.signatures.map(({ seatId, capacity, signedOn }) => {
    const [who, day] = [memberName(member(seatId), lang), formatPartialDate(signedOn, lang)];
    if (!wording) return w.signed(who, w[capacity], day);
    return w.signature(who, capacity === 'president' ? w.chairing : w.secretary, day);
  });
}
