import { inLang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { Stop } from '#kit/http/stop.ts';
import { seatChoice } from '../core/seat-choice.rules.ts';
import { memberWords } from './messages.ts';
import { ranksFor, savePrecedence } from './precedence.actions.ts';
import { precedenceRefusals, precedenceWords } from './precedence.messages.ts';
import { readPrecedence } from './precedence.queries.ts';
import { membersPath, ownMembersOf } from './request.page.ts';

const ranksInView = 4;

/** /conseil/vice-presidents: the order of the vice-presidents, and the members' dates of birth. */
export const precedenceForm: ActScreens = actScreens({
  load: async (visit) => {
    const { assembly, today, people } = await ownMembersOf(visit);
    const known = await readPrecedence(visit.ctx.db, assembly.id);
    const choices = today.sitting.map(({ number, personId }) => {
      const name = people.get(personId)?.name ?? null;
      const { label } = seatChoice(visit.lang, number, name);
      return { value: personId, label, precedence: known.get(personId) };
    });
    return { assemblyId: assembly.id, choices };
  },
  page: ({ lang }, { assemblyId, choices }) => {
    const w = inLang(precedenceWords, lang);
    const deputies = ranksFor(choices.length).map(
      (rank): Question => ({
        kind: 'picker',
        name: `deputy-${rank}`,
        label: w.deputy(rank),
        prompt: w.nobody,
        choices,
      }),
    );
    const more = deputies.splice(ranksInView);
    if (more.length > 0)
      deputies.push({ kind: 'group', name: 'more', label: w.moreDeputies, folded: true, questions: more });
    const births = choices.map(
      ({ value, label }): Question => ({ kind: 'day', name: `born-${value}`, label }),
    );
    const saved: Record<string, string> = {};
    for (const { value, precedence } of choices) {
      if (precedence?.vicePresidentRank) saved[`deputy-${precedence.vicePresidentRank}`] = value;
      if (precedence?.born) saved[`born-${value}`] = precedence.born;
    }
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
      questions: [
        { kind: 'section', name: 'deputies', label: w.deputies, questions: deputies },
        {
          kind: 'section',
          name: 'births',
          label: w.births,
          hint: w.birthsHint,
          folded: 'always',
          questions: births,
        },
      ],
      saved,
      hidden: { assembly: assemblyId },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, { assemblyId, choices }, sent) => {
    // A clerk of two assemblies must not replace one's list with the other's form.
    if (sent.form.text('assembly') !== assemblyId) throw new Stop('NOT_FOUND');
    return savePrecedence(
      ctx,
      viewer,
      choices.map((one) => one.value),
      sent,
    );
  },
  refusals: precedenceRefusals,
});
