// The part of a form that says which absent members are excused: `excused-<seat>`.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { versionField, versionOf } from '#kit/forms/form-version.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import { capitalised } from '../core/wording.rules.ts';
import { memberList, memberName } from '../model/member-list.rules.ts';
import type { SeatNow } from '../model/sitting.rules.ts';
import { memberBy } from './build.rules.ts';
import { withCommune } from './count-text.rules.ts';
import { recordWords } from './messages.ts';
import type { FullRecord } from './minutes.rules.ts';

/** Members who neither came nor gave a proxy. */
function awaySeats({ sitting, presences }: FullRecord): SeatNow[] {
  const came = new Set(presences.map((one) => one.seatId));
  const proxies = new Set(
    sitting.proxies.filter((one) => one.endedAt === null).map((one) => one.grantorSeatId),
  );
  return sitting.seats.filter((seat) => !came.has(seat.id) && !proxies.has(seat.id));
}

interface ExcuseFields {
  readonly questions: readonly Question[];
  readonly saved: Readonly<Record<string, string>>;
}

export function excuseFields(record: FullRecord, lang: Lang): ExcuseFields {
  const w = inLang(recordWords, lang);
  const member = memberBy(record);
  const away = awaySeats(record);
  const none = { questions: [], saved: {} };
  if (away.length === 0) return none;
  if (record.areExcusesFinal) {
    const excused = away.filter(({ id }) => record.excused.has(id)).map(({ id }) => member(id));
    const label = w.excusesFinal(memberList(excused, lang));
    return { ...none, questions: [{ kind: 'note', name: 'excused', label }] };
  }
  const questions = away.map(
    (seat): Question => ({
      kind: 'tick',
      name: `excused-${seat.number}`,
      label: capitalised(memberName(withCommune(member(seat.id)), lang)),
      optional: true,
    }),
  );
  return {
    questions: [{ kind: 'group', name: 'excused', label: w.excused, hint: w.excusedHint, questions }],
    saved: Object.fromEntries(
      away.map(({ id, number }) => [`excused-${number}`, record.excused.has(id) ? 'yes' : '']),
    ),
  };
}

/** The answers that differ from the record, by id of seat. `form` is the post as received, with its version. */
export function changedExcuses(record: FullRecord, form: Form): Map<string, boolean> {
  // An unticked box sends nothing. The version tells that a page opened before the list was final showed it ticked.
  const shown = form.text(versionField).split('.');
  const isAnswered = (name: string): boolean =>
    !record.areExcusesFinal || name in form.values || shown.includes(versionOf([name], { [name]: 'yes' }));
  return new Map(
    awaySeats(record)
      .filter(({ number }) => isAnswered(`excused-${number}`))
      .map(({ id, number }) => [id, form.text(`excused-${number}`) !== ''] as const)
      .filter(([id, excused]) => excused !== record.excused.has(id)),
  );
}
