import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { createAssembly } from '../assemblies/create.actions.ts';
import { readNewAssembly } from '../assemblies/new-assembly.rules.ts';
import { assemblyOfOrganisation } from '../assemblies/queries.ts';
import { acceptRepeat, refusalsIn } from '../core/form.rules.ts';
import { statutesSay } from '../law/association.rules.ts';
import { profileWords, ruleWords } from '../law/profile.messages.ts';
import { type ProfileName, profileNames } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { memberFormWords, memberWords } from './messages.ts';
import { membersPath } from './request.page.ts';

/** What an association declares from its statutes: three clauses, each left undeclared at first, and their articles. */
function statutesQuestion(lang: Lang): Question {
  const w = inLang(profileWords, lang);
  const clause = (name: string, rule: keyof typeof statutesSay): Question => ({
    kind: 'choice',
    name,
    label: ruleWords[rule].title[lang],
    prompt: w.undeclared,
    choices: Object.entries<Said>(statutesSay[rule]).map(([value, says]) => ({ value, label: says[lang] })),
  });
  return {
    kind: 'section',
    name: 'statutes',
    label: w.statutes,
    hint: w.statutesHint,
    when: { name: 'profile', is: ['association'] },
    questions: [
      clause('statutesQuorum', 'quorum'),
      clause('statutesMajority', 'majority'),
      clause('statutesCastingVote', 'castingVote'),
      { kind: 'text', name: 'statutesArticle', label: w.statutesArticle, hint: w.statutesArticleHint },
    ],
  };
}

const { show, post } = actScreens({
  load: ({ viewer }) => viewer.acting?.organisationName ?? '',
  page: ({ lang }, name) => {
    const w = inLang(memberFormWords, lang);
    const choices = profileNames.map((one) => ({ value: one, label: profileLabel(one, lang) }));
    const content = (
      <ul class="field-hint stack" data-gap="small">
        {profileNames.map((one) => (
          <li key={one}>{profiles[one].offers[lang]}</li>
        ))}
      </ul>
    );
    return {
      kicker: name,
      title: w.assemblyTitle,
      lead: w.assemblyLead,
      crumbs: [{ path: '/conseil', label: memberWords.council[lang] }],
      values: { name },
      questions: [
        { kind: 'text', name: 'name', label: w.assemblyName },
        { kind: 'number', name: 'seats', label: w.seats, hint: w.seatsHint },
        { kind: 'choice', name: 'profile', label: w.profile, choices },
        { kind: 'note', name: 'offers', label: w.profile, content },
        { kind: 'text', name: 'sourceTitle', label: w.sourceTitle, hint: w.sourceTitleHint },
        { kind: 'url', name: 'sourceUrl', label: w.sourceUrl, optional: true },
        statutesQuestion(lang),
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

/** The EPCI first: its profile is named after the common law, which says little to who chooses. */
function profileLabel(name: ProfileName, lang: Lang): string {
  const label = name === 'common' ? memberFormWords.common[lang] : profiles[name].name[lang];
  return label.charAt(0).toUpperCase() + label.slice(1);
}
