import { inLang } from '#kit/base/i18n.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { fictitiousSubstitute } from '../model/assembly.rules.ts';
import { substituteEndings } from '../model/substitute.rules.ts';
import { memberFormWords } from './messages.ts';
import { substituteNoticeOf } from './request.page.ts';
import { personQuestions, seatForm } from './seat-forms.page.tsx';
import { endSubstitute, nameSubstitute } from './substitutes.actions.ts';
import { substituteEndWords, substituteWords } from './substitutes.messages.ts';

/** /conseil/membres/:number/suppleant: who sits in this seat when its member is away, from when. */
export const substituteForm: ActScreens = seatForm({
  title: substituteWords.name,
  lead: substituteWords.nameLead,
  sendsMail: true,
  questions: (lang, seat) => {
    const w = inLang(substituteWords, lang);
    return [
      { kind: 'note', name: 'unchecked', label: w.unchecked },
      ...personQuestions(lang, seat, w.nameGiven(fictitiousSubstitute(seat.assembly, seat.number))),
      { kind: 'day', name: 'starts', label: w.starts, hint: w.startsHint },
    ];
  },
  act: (visit, { assembly, number }, { form, once }) => {
    const given = {
      number,
      name: form.text('name'),
      email: form.text('email'),
      startsOn: form.text('starts'),
      once,
    };
    return nameSubstitute(visit.ctx, visit.viewer, given, substituteNoticeOf(visit, assembly));
  },
});

/** /conseil/membres/:number/suppleant/fin: why and from when they no longer are the substitute. */
export const substituteEndForm: ActScreens = seatForm({
  title: substituteWords.end,
  lead: substituteWords.endLead,
  leaver: 'substitute',
  questions: (lang) => [
    {
      kind: 'choice',
      name: 'cause',
      label: memberFormWords.cause[lang],
      choices: choicesOf(inLang(substituteEndWords, lang), substituteEndings),
    },
    { kind: 'day', name: 'ends', label: substituteWords.ends[lang] },
  ],
  act: (visit, { number }, { form, once }) =>
    endSubstitute(visit.ctx, visit.viewer, {
      number,
      substituteId: form.text('substitute'),
      cause: form.text('cause'),
      endsOn: form.text('ends'),
      once,
    }),
});
