import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { capitalised } from '../core/wording.rules.ts';
import { memberName } from '../model/member-list.rules.ts';
import type { SeatNow } from '../model/sitting.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { memberBy, minutesOf } from './build.rules.ts';
import { minutesFaults } from './checks.rules.ts';
import { withCommune } from './count-text.rules.ts';
import { readFullRecord } from './full-record.queries.ts';
import { recordRefusals, recordWords } from './messages.ts';
import type { FullRecord, Minutes } from './minutes.rules.ts';
import { minutesPhrases } from './phrases.rules.ts';
import { findMinutes } from './queries.ts';
import { keptSittingOf } from './request.page.ts';
import { saveWriteUp } from './write-up.actions.ts';

export interface MinutesDraft {
  readonly record: FullRecord;
  readonly minutes: Minutes;
}

/** Members who neither came nor gave a proxy: the clerk says which of them are excused. */
function awaySeats({ sitting, presences }: FullRecord): SeatNow[] {
  const came = new Set(presences.map((one) => one.seatId));
  const proxies = new Set(
    sitting.proxies.filter((one) => one.endedAt === null).map((one) => one.grantorSeatId),
  );
  return sitting.seats.filter((seat) => !came.has(seat.id) && !proxies.has(seat.id));
}

function excuseQuestions({ record }: MinutesDraft, lang: Lang): Question[] {
  const w = inLang(recordWords, lang);
  const member = memberBy(record);
  const questions = awaySeats(record).map(
    (seat): Question => ({
      kind: 'tick',
      name: `excused-${seat.number}`,
      label: capitalised(memberName(withCommune(member(seat.id)), lang)),
      optional: true,
    }),
  );
  if (questions.length === 0) return [];
  return [{ kind: 'group', name: 'excused', label: w.excused, hint: w.excusedHint, folded: true, questions }];
}

/** An item that lacks nothing is folded. */
function itemQuestions({ minutes }: MinutesDraft, lang: Lang): Question[] {
  const w = inLang(recordWords, lang);
  const lacking = new Set(minutesFaults(minutes).flatMap((fault) => fault.ranks));
  return minutes.items
    .filter((item) => item.openedAt !== null)
    .map(({ rank, title }) => ({
      kind: 'group',
      name: `item-${rank}`,
      label: minutesPhrases.itemTitle[lang](rank, title[lang]),
      folded: !lacking.has(rank),
      questions: [
        { kind: 'long', name: `summary-${rank}`, label: w.summary, lines: 6, optional: true },
        {
          kind: 'long',
          name: `report-${rank}`,
          label: w.report,
          hint: w.reportHint,
          lines: 2,
          optional: true,
        },
      ],
    }));
}

/** POST …/proces-verbal: `summary-<rank>`, `report-<rank>` and `excused-<seat>`, for the whole sitting at once. */
export const writeUpForm: DeclaredForm<MinutesDraft> = declareForm({
  load: async (visit) => {
    const found = await findMinutes(visit.ctx, await keptSittingOf(visit, 'minutes.write'));
    const record = await readFullRecord(visit.ctx.db, found.record);
    return { record, minutes: minutesOf(record) };
  },
  form: ({ lang }, draft) => {
    const { sitting, written, excused } = draft.record;
    const texts = sitting.items.flatMap(({ id, rank }) => [
      [`summary-${rank}`, written.get(id)?.summary ?? ''],
      [`report-${rank}`, written.get(id)?.report ?? ''],
    ]);
    const ticks = awaySeats(draft.record).map(({ id, number }) => [
      `excused-${number}`,
      excused.has(id) ? 'yes' : '',
    ]);
    return {
      path: addressOf(sitting, '/proces-verbal'),
      saved: Object.fromEntries([...texts, ...ticks]),
      questions: [...excuseQuestions(draft, lang), ...itemQuestions(draft, lang)],
      button: { label: recordWords.saveAll[lang], kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer }, { record }, sent) =>
    saveWriteUp(ctx, viewer, { record, away: awaySeats(record) }, sent),
  refusals: recordRefusals,
  back: (_visit, { record }) => addressOf(record.sitting, '/proces-verbal'),
});
