import { inLang } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { seatChoice } from '../core/seat-choice.rules.ts';
import { memberList } from '../model/member-list.rules.ts';
import { sittingCrumbs } from '../sittings/request.page.ts';
import { memberBy } from './build.rules.ts';
import { takesLateChair } from './chair.rules.ts';
import { nameSecretaries } from './draft.actions.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { findMinutes } from './queries.ts';
import { keptSittingOf } from './request.page.ts';

const otherFields = ['seats2', 'seats3', 'seats4', 'seats5'];

/** What is not a number names the seat 0, which nobody holds: it is refused, not dropped. */
function seatNumber(text: string): number {
  return /^\d{1,4}$/.test(text) ? Number(text) : 0;
}

/** /conseil/seances/:slug/secretaires: who is named, and the form that names. */
export const secretariesForm: ActScreens = actScreens({
  load: async (visit) => findMinutes(visit.ctx, await keptSittingOf(visit, 'secretaries.name')),
  page: (visit, { record }) => {
    const w = inLang(recordWords, visit.lang);
    const member = memberBy(record);
    const named = record.secretarySeatIds?.map((id) => member(id)) ?? [];
    const choices = record.sitting.seats.map(({ id, number }) =>
      seatChoice(visit.lang, number, member(id).name),
    );
    const others = otherFields.map(
      (name, index): Question => ({
        kind: 'picker',
        name,
        label: w.otherSecretary(index + 2),
        optional: true,
        choices,
      }),
    );
    const chair: Question = {
      kind: 'picker',
      name: 'chair',
      label: w.lateChair,
      hint: w.lateChairHint,
      optional: true,
      choices,
    };
    return {
      title: w.secretaries,
      lead: w.secretariesLead,
      button: w.nameThem,
      crumbs: sittingCrumbs(visit, record.sitting),
      before: <p>{named.length === 0 ? w.noSecretary : w.secretariesAre(memberList(named, visit.lang))}</p>,
      hidden: { version: String(record.namings) },
      questions: [
        { kind: 'picker', name: 'seats', label: w.seats, choices },
        { kind: 'group', name: 'others', label: w.moreSecretaries, folded: true, questions: others },
        ...(takesLateChair(record) ? [chair] : []),
      ],
    };
  },
  act: (visit, { record }, { form, once }) =>
    nameSecretaries(visit.ctx, visit.viewer, {
      slug: record.sitting.slug,
      seats: ['seats', ...otherFields]
        .map((name) => form.text(name))
        .filter((text) => text !== '')
        .map(seatNumber),
      chair: form.text('chair') === '' ? null : seatNumber(form.text('chair')),
      namings: Number(form.text('version') || 'NaN'),
      once,
    }),
  refusals: recordRefusals,
});
