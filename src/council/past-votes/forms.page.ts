import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { preparationWords } from '../agenda/messages.ts';
import { type Dossiers, dossierChoices } from '../agenda/request.page.ts';
import type { AssemblyDescribed } from '../assemblies/assembly.rules.ts';
import { assemblyWords } from '../assemblies/messages.ts';
import { listDescriptions } from '../assemblies/queries.ts';
import { ownPublicAssembly } from '../assemblies/scope.page.ts';
import { blockWords, outcomeWords } from '../deliberations/messages.ts';
import { countNames } from '../model/deliberation.rules.ts';
import { describeGroups, recordPastDeliberation } from './actions.ts';
import { pastRefusals, pastWords } from './messages.ts';
import { descriptionList } from './withdrawal.page.tsx';

export function sourceQuestions(lang: Lang, prefix = ''): Question[] {
  return [
    { kind: 'text', name: `${prefix}title`, label: pastWords.sourceTitle[lang] },
    { kind: 'text', name: `${prefix}url`, label: pastWords.sourceUrl[lang], optional: true },
  ];
}

/** Asks which described group is meant; nothing while no source describes any. */
export function describedGroupQuestions(lang: Lang, { descriptions }: AssemblyDescribed): Question[] {
  const choices = descriptions.flatMap(({ groups, source }) =>
    groups.map((group) => ({ value: group.id, label: `${group.name} (${source.title})` })),
  );
  if (choices.length === 0) return [];
  return [{ kind: 'choice', name: 'described', label: pastWords.described[lang], optional: true, choices }];
}

/** /conseil/groupes/description: the groups as one source describes them. */
export const groupsDescriptionForm: ActScreens = actScreens({
  load: async (visit) => {
    const assembly = await ownPublicAssembly(visit);
    return { assembly, saved: await listDescriptions(visit.ctx, assembly.id) };
  },
  page: (visit, { assembly, saved }) => {
    const { lang } = visit;
    const w = inLang(pastWords, lang);
    const a = inLang(assemblyWords, lang);
    return {
      title: w.groupsTitle,
      lead: w.groupsLead,
      button: w.save,
      crumbs: [{ path: '/conseil', label: assembly.name }],
      questions: [
        ...sourceQuestions(lang, 'source-'),
        { kind: 'day', name: 'asOf', label: w.asOf, optional: true },
        {
          kind: 'rows',
          name: 'group',
          label: a.group,
          more: w.moreGroups,
          questions: [
            { kind: 'text', name: 'name', label: w.groupName },
            { kind: 'text', name: 'leaning', label: a.leaning, optional: true },
            { kind: 'number', name: 'seats', label: a.seats, optional: true },
            ...describedGroupQuestions(lang, assembly),
          ],
        },
        { kind: 'said', name: 'note', label: w.note, optional: true },
      ],
      after: descriptionList(visit, saved),
    };
  },
  act: (visit, { assembly }, sent) => describeGroups(visit.ctx, visit.viewer, assembly, sent),
  refusals: pastRefusals,
});

/** /conseil/deliberation-passee: a vote held outside Totem, with its sources. */
export function pastDeliberationForm(dossiers: Dossiers): ActScreens {
  return actScreens({
    load: async (visit) => ({
      assembly: await ownPublicAssembly(visit),
      choices: await dossierChoices(visit, dossiers),
    }),
    page: ({ lang }, { assembly, choices }) => ({
      title: pastWords.deliberationTitle[lang],
      lead: pastWords.deliberationLead[lang],
      button: pastWords.save[lang],
      crumbs: [
        { path: '/conseil', label: assembly.name },
        { path: '/conseil/deliberations', label: assemblyWords.deliberations[lang] },
      ],
      questions: [
        ...decisionQuestions(lang, choices),
        countQuestions(lang),
        ...debateQuestions(lang, assembly),
      ],
    }),
    act: (visit, { assembly, choices }, sent) =>
      recordPastDeliberation(
        visit.ctx,
        visit.viewer,
        { assembly, subjects: choices.map((one) => one.value) },
        sent,
      ),
    refusals: pastRefusals,
    next: (slug) => `/conseil/deliberations/${slug}`,
  });
}

function decisionQuestions(lang: Lang, dossiers: readonly Choice[]): Question[] {
  const w = inLang(pastWords, lang);
  const outcomes = choicesOf(inLang(outcomeWords, lang), ['adopted', 'rejected', 'not_adopted']);
  return [
    { kind: 'said', name: 'title', label: w.title },
    { kind: 'long', name: 'object', label: preparationWords.object[lang], optional: true },
    {
      kind: 'choice',
      name: 'subject',
      label: preparationWords.subject[lang],
      optional: true,
      choices: dossiers,
    },
    { kind: 'choice', name: 'outcome', label: w.outcome, choices: outcomes },
    { kind: 'said', name: 'wording', label: w.wording, hint: w.wordingHint },
    { kind: 'day', name: 'date', label: w.date, optional: true },
    { kind: 'day', name: 'notBefore', label: w.notBefore, optional: true },
    { kind: 'day', name: 'notAfter', label: w.notAfter, optional: true },
    {
      kind: 'rows',
      name: 'source',
      label: assemblyWords.source[lang],
      more: w.moreSources,
      questions: sourceQuestions(lang),
    },
  ];
}

function countQuestions(lang: Lang): Question {
  const questions = countNames.flatMap((name): Question[] => [
    { kind: 'number', name, label: blockWords[name][lang], optional: true },
    {
      kind: 'tick',
      name: `${name}Inferred`,
      label: `${blockWords[name][lang]} (${pastWords.inferred[lang]})`,
    },
  ]);
  return { kind: 'group', name: 'counts', label: pastWords.counts[lang], questions };
}

function debateQuestions(lang: Lang, assembly: AssemblyDescribed): Question[] {
  const w = inLang(pastWords, lang);
  const positions = choicesOf(w, ['for', 'against', 'reservations', 'not_mentioned']);
  return [
    {
      kind: 'group',
      name: 'debate',
      label: w.debate,
      questions: [
        { kind: 'text', name: 'rapporteur', label: preparationWords.rapporteur[lang], optional: true },
        { kind: 'said', name: 'capacity', label: w.capacity, optional: true },
        { kind: 'number', name: 'presentationMin', label: w.presentationMin, optional: true },
        { kind: 'number', name: 'totalMin', label: w.totalMin, optional: true },
      ],
    },
    {
      kind: 'rows',
      name: 'position',
      label: w.position,
      hint: w.positionHint,
      more: w.morePositions,
      optional: true,
      questions: [
        { kind: 'text', name: 'group', label: w.groupName },
        { kind: 'choice', name: 'position', label: w.position, choices: positions },
        { kind: 'tick', name: 'publicMoney', label: w.publicMoney },
        ...describedGroupQuestions(lang, assembly),
      ],
    },
    { kind: 'said', name: 'note', label: w.note, optional: true },
  ];
}
