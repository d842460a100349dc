import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { openHolding } from '../model/holding.rules.ts';
import { correctMember } from './correction.actions.ts';
import { correctionRefusals, correctionWords } from './correction.messages.ts';
import { memberFormWords, memberWords } from './messages.ts';
import { membersPath } from './request.page.ts';
import { communeQuestions, loadSeat } from './seat-forms.page.tsx';

/** /conseil/membres/:number/correction: the member's name, e-mail address and commune. */
export const correctionForm: ActScreens = actScreens({
  load: async (visit) => {
    const seat = await loadSeat(visit);
    return { ...seat, held: found(openHolding(seat.assembly.holdings, seat.number)) };
  },
  page: ({ lang }, seat) => {
    const { number, held, people, communes, posted } = seat;
    const w = inLang(correctionWords, lang);
    const person = people.get(held.personId);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [
        { path: membersPath, label: memberWords.title[lang] },
        { path: `${membersPath}/${number}`, label: memberWords.seatNumber[lang](number) },
      ],
      hidden: { holding: posted['holding'] ?? held.id },
      saved: {
        name: person?.name ?? '',
        email: person?.email ?? '',
        commune: communes.get(held.personId) ?? '',
      },
      questions: [
        { kind: 'text', name: 'name', label: w.name, maxlength: 200 },
        { kind: 'email', name: 'email', label: w.email, optional: true },
        ...communeQuestions(lang, seat),
      ],
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { number }, sent) => correctMember(ctx, viewer, number, sent),
  refusals: { ...refusalsIn(memberFormWords), ...correctionRefusals },
});
