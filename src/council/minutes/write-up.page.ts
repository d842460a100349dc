import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { addressOf } from '../sittings/request.page.ts';
import { minutesOf } from './build.rules.ts';
import { minutesFaults } from './checks.rules.ts';
import { changedExcuses, excuseFields } from './excuses.component.ts';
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
    const { sitting, written } = draft.record;
    const texts = sitting.items.flatMap(({ id, rank }) => [
      [`summary-${rank}`, written.get(id)?.summary ?? ''],
      [`report-${rank}`, written.get(id)?.report ?? ''],
    ]);
    const excuses = excuseFields(draft.record, lang);
    return {
      path: addressOf(sitting, '/proces-verbal'),
      saved: { ...Object.fromEntries(texts), ...excuses.saved },
      questions: [...excuses.questions, ...itemQuestions(draft, lang)],
      button: { label: recordWords.saveAll[lang], kind: 'secondary' },
    };
  },
  act: async (visit, { record }, sent) => {
    const excuses = changedExcuses(record, await visit.form());
    return saveWriteUp(visit.ctx, visit.viewer, { record, excuses }, sent);
  },
  refusals: recordRefusals,
  back: (_visit, { record }) => addressOf(record.sitting, '/proces-verbal'),
});
