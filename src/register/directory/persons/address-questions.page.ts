import { nameWithAddress } from '#kit/base/email.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type AddressQuestion, readAddressQuestions } from '#people/public.ts';
import { addressQuestionWords } from '#register/community/contacts/address-questions.messages.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { addressQuestionsPath, personsPath } from '#register/community/contacts/paths.rules.ts';
import { answerAddressQuestions } from './actions.ts';
import { personWords } from './messages.ts';

const shownMax = 100;

export const addressQuestionsForm: ActScreens = fieldScreens({
  load: async (visit: Visit) =>
    (await readAddressQuestions(found(isTeam(visit) ? visit.ctx : null))).slice(0, shownMax),
  fields: ({ lang }: Visit, rows: AddressQuestion[]) => {
    const w = inLang(addressQuestionWords, lang);
    const choices = { same: w.same, other: w.other, later: w.later };
    return {
      answers: ask.each(rows, ({ id, formerName, formerEmail, name, email }) => {
        const former = formerEmail ? nameWithAddress({ name: formerName, email: formerEmail }) : w.erased;
        const hint = name === null ? undefined : w.listedAs(name);
        return ask
          .choice(w.question(email ?? '', former), choices, { kind: 'radio', hint })
          .ifBlank('later')
          .named(`address-${id}`);
      }),
    };
  },
  page: ({ lang }, rows) => {
    const w = inLang(addressQuestionWords, lang);
    return {
      title: w.title,
      lead: rows.length > 0 ? w.lead : undefined,
      crumbs: [{ path: personsPath, label: personWords.title[lang] }],
      closed: rows.length === 0 ? w.none : null,
      values: { answers: rows.map(() => 'later' as const) },
      button: w.save,
    };
  },
  act: ({ ctx }, rows, { values }) =>
    answerAddressQuestions(ctx, new Map(rows.map((row, rank) => [row.id, values.answers[rank]]))),
  refusals: {},
  next: () => addressQuestionsPath,
});
