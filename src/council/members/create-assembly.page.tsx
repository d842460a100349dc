import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { createAssembly } from '../assemblies/create.actions.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { acceptRepeat, refusalsIn } from '../core/form.rules.ts';
import { legalProfileField } from './assembly-fields.component.tsx';
import { memberFormWords, memberWords } from './messages.ts';
import { membersPath } from './request.page.ts';

const { show, post } = fieldScreens({
  load: ({ viewer }) => viewer.acting?.organisationName ?? '',
  fields: ({ lang }) => ({
    name: ask
      .text(memberFormWords.assemblyName, { max: 200 })
      .check((name) => !/[a-z0-9]/i.test(name) && 'REQUIRED')
      .codes({ default: 'ASSEMBLY_NAME_REQUIRED' }),
    profile: legalProfileField(lang),
  }),
  page: ({ lang }, name) => {
    const w = inLang(memberFormWords, lang);
    return {
      kicker: name,
      title: w.assemblyTitle,
      lead: w.assemblyLead,
      crumbs: [{ path: '/conseil', label: memberWords.council[lang] }],
      values: { name },
      button: w.create,
    };
  },
  act: async ({ ctx, viewer }, _name, { values: { name, profile }, once }) =>
    acceptRepeat(await createAssembly(ctx, viewer, { name, ...profile, once })),
  refusals: refusalsIn(memberFormWords),
  next: () => membersPath,
});

/** GET /conseil/assemblee: the assembly of the secretariat's organisation, to create once; then there are its members. */
export const showAssemblyForm: Screen = async (visit) => {
  const own = await assemblyOfOrganisation(visit.ctx, visit.viewer.acting?.organisationId ?? '');
  return own === null ? show(visit) : redirect(visit, membersPath);
};

export const postAssemblyForm: Screen = post;
