import { inLang } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { createAssembly } from '../assemblies/create.actions.ts';
import { readNewAssembly } from '../assemblies/new-assembly.rules.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { acceptRepeat, refusalsIn } from '../core/form.rules.ts';
import { lawQuestions, seatsQuestion } from './assembly-questions.component.tsx';
import { memberFormWords, memberWords } from './messages.ts';
import { membersPath } from './request.page.ts';

const { show, post } = actScreens({
  load: ({ viewer }) => viewer.acting?.organisationName ?? '',
  page: ({ lang }, name) => {
    const w = inLang(memberFormWords, lang);
    return {
      kicker: name,
      title: w.assemblyTitle,
      lead: w.assemblyLead,
      crumbs: [{ path: '/conseil', label: memberWords.council[lang] }],
      values: { name },
      questions: [
        { kind: 'text', name: 'name', label: w.assemblyName },
        seatsQuestion(lang),
        ...lawQuestions(lang),
      ],
      button: w.create,
    };
  },
  act: async ({ ctx, viewer }, _name, { form, once }) => {
    const read = readNewAssembly((field) => form.text(field));
    return read.ok ? acceptRepeat(await createAssembly(ctx, viewer, { ...read.value, once })) : read;
  },
  refusals: refusalsIn(memberFormWords),
  next: () => membersPath,
});

/** GET /conseil/assemblee: the assembly of the secretariat's organisation, to create once; then there are its members. */
export const showAssemblyForm: Screen = async (visit) => {
  const own = await assemblyOfOrganisation(visit.ctx, visit.viewer.acting?.organisationId ?? '');
  return own === null ? show(visit) : redirect(visit, membersPath);
};

export const postAssemblyForm: Screen = post;
