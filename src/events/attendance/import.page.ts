import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { ShortImport } from '#kit/imports/short-import.tsx';
import { ownEvent } from '../core/access.page.ts';
import { eventWords } from '../core/messages.ts';
import { eventsPath, registrationsPath, type TerritoryEvent } from '../core/rules.ts';
import { changeRegistrations } from '../registrations/actions.ts';
import { registrationRefusals, registrationWords } from '../registrations/messages.ts';
import { readRegistrations } from '../registrations/queries.ts';
import { attendeesTarget, planImport } from './import.rules.ts';
import { attendanceWords } from './messages.ts';

function planning({ ctx, lang }: Visit): Parameters<typeof planImport>[2] {
  return { lang, newId: () => newId(ctx.now()) };
}

export const attendeesImport: ShortImport<TerritoryEvent> = {
  target: attendeesTarget,
  load: ownEvent,
  page: ({ lang }, event) => {
    const w = inLang(attendanceWords, lang);
    const { registered, attended } = inLang(eventWords, lang);
    return {
      path: `${eventsPath}/${event.id}/import`,
      title: registrationWords.import[lang],
      back: { path: registrationsPath(event), label: event.title },
      questions: [
        {
          kind: 'choice',
          name: 'as',
          label: w.importAs,
          hint: w.importHint,
          prompt: false,
          choices: choicesOf({ registered, attended }),
        },
      ],
    };
  },
  preview: async (visit, event, file) =>
    planImport(await readRegistrations(visit.ctx, event.id), file, planning(visit)).preview,
  apply: async (visit, event, file, once) => {
    const done = await changeRegistrations(
      visit,
      event.id,
      (held) => planImport(held, file, planning(visit)).writes,
      once,
    );
    if (done.ok) return ok(`${registrationsPath(event)}?modification=${done.value}`);
    return refuse(
      ...done.refusals.map((one) =>
        typeof one === 'string' ? { code: one, sentence: registrationRefusals[one][visit.lang] } : one,
      ),
    );
  },
};
