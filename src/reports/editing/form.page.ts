import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { FormValues } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { externalApplications } from '#label/public.ts';
import { surveyResults } from '#register/public.ts';
import { reportedQuestions } from '../content/survey.component.ts';
import { reportWords, sectionTitles } from '../core/messages.ts';
import { both, type Draft, dataSections, type Settings, sectionKeys, teamPath } from '../core/rules.ts';
import { teamReports } from './access.page.ts';
import { saveDraft } from './actions.ts';
import { editRefusals, editWords } from './messages.ts';

const textMax = 10_000;
const yearsOffered = 10;
const blank: Settings = { texts: {}, hiddenSections: [], hiddenQuestions: [], externalCommitments: false };

interface Editing {
  /** The draft, or the last edition when a correction starts; null for a new report. */
  readonly stored: Draft | null;
  readonly suggestedYear: number;
  /** The years that may be chosen, each with its survey's questions. */
  readonly years: ReadonlyMap<number, ReturnType<typeof reportedQuestions>>;
  readonly hasExternalCalls: boolean;
}

async function load(visit: Visit): Promise<Editing> {
  const { ctx } = visit;
  const { drafts, editions, draft, lastEdition } = await teamReports(visit);
  const stored = 'year' in visit.params ? found(draft ?? lastEdition) : null;
  const today = civilDay(ctx.now());
  const thisYear = Number(today.slice(0, 4));
  const recent = Array.from({ length: yearsOffered }, (_, rank) => thisYear - rank);
  const offered = new Set([...(lastEdition ? [] : recent), ...(stored ? [stored.year] : [])]);
  const years = new Map<number, ReturnType<typeof reportedQuestions>>();
  for (const year of offered) {
    const survey = await surveyResults(ctx, year);
    years.set(year, survey ? reportedQuestions(survey) : []);
  }
  const isLastYearDone = [...drafts, ...editions].some((one) => one.year === thisYear - 1);
  return {
    stored,
    suggestedYear: isLastYearDone || today >= `${thisYear}-11` ? thisYear : thisYear - 1,
    years,
    hasExternalCalls: (await externalApplications(ctx, [found(ctx.territory).id])).length > 0,
  };
}

function questions({ years, hasExternalCalls }: Editing, lang: Lang): Question[] {
  const w = inLang(editWords, lang);
  const tick = (name: string, label: string): Question => ({ kind: 'tick', name, label });
  const surveys = [...years].filter(([, asked]) => asked.length > 0);
  return [
    {
      kind: 'choice',
      name: 'year',
      label: w.year,
      width: 'short',
      prompt: false,
      choices: [...years.keys()].map((year) => ({ value: String(year), label: String(year) })),
    },
    {
      kind: 'group',
      name: 'sections',
      label: w.sections,
      questions: [
        ...dataSections.map((key) => tick(`show-${key}`, sectionTitles[key][lang])),
        ...(hasExternalCalls ? [{ ...tick('external', w.external), hint: w.externalHint }] : []),
      ],
    },
    ...surveys.map(
      ([year, asked]): Question => ({
        kind: 'group',
        name: `survey-${year}`,
        label: w.questions(year),
        hint: w.questionsHint,
        when: { name: 'year', is: [String(year)] },
        questions: asked.map(({ key, label }) => tick(`show-${year}-${key}`, label[lang])),
      }),
    ),
    {
      kind: 'group',
      name: 'texts',
      label: w.texts,
      questions: sectionKeys.map((key): Question => {
        const label = sectionTitles[key][lang];
        const text: Question = { kind: 'said', name: key, label, lines: 6, markdown: true, optional: true };
        return { kind: 'group', name: `text-${key}`, label, folded: true, questions: [text] };
      }),
    },
  ];
}

function valuesOf({ year, settings }: Draft, { years }: Editing): FormValues {
  const ticked = (isTicked: boolean): string => (isTicked ? 'yes' : '');
  return Object.fromEntries([
    ['year', String(year)],
    ['external', ticked(settings.externalCommitments)],
    ...dataSections.map((key) => [`show-${key}`, ticked(!settings.hiddenSections.includes(key))]),
    ...[...years].flatMap(([each, asked]) =>
      asked.map(({ key }) => [
        `show-${each}-${key}`,
        ticked(each !== year || !settings.hiddenQuestions.includes(key)),
      ]),
    ),
    ...sectionKeys.flatMap((key) => [
      [`${key}Fr`, settings.texts[key]?.fr ?? ''],
      [`${key}En`, settings.texts[key]?.en ?? ''],
    ]),
  ]);
}

function readDraft(form: Form, { years }: Editing): Result<Draft, Objection<FieldRefusal>> {
  const read = new FormReader(form);
  const year = Number(read.choice('year', [...years.keys()].map(String)));
  const text = (field: string): string => (read.has(field) ? read.text(field, textMax) : '');
  const texts = sectionKeys.map((key) => [key, both((lang) => text(key + (lang === 'fr' ? 'Fr' : 'En')))]);
  const asked = (years.get(year) ?? []).map((one) => one.key);
  return read.result({
    year,
    settings: {
      texts: Object.fromEntries(texts),
      hiddenSections: dataSections.filter((key) => !read.has(`show-${key}`)),
      hiddenQuestions: asked.filter((key) => !read.has(`show-${year}-${key}`)),
      externalCommitments: read.has('external'),
    },
  });
}

/** /territoire/rapports/nouveau and /territoire/rapports/:year/modifier */
export const reportForm: ActScreens = actScreens({
  load,
  page: ({ lang }, editing) => {
    const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
    const { stored, suggestedYear } = editing;
    return {
      title: stored ? w.editTitle : w.create,
      lead: w.formLead,
      crumbs: [{ path: teamPath, label: r.reports }],
      questions: questions(editing, lang),
      values: stored ? {} : valuesOf({ year: suggestedYear, settings: blank }, editing),
      saved: stored ? valuesOf(stored, editing) : undefined,
      button: w.save,
    };
  },
  act: async ({ ctx }, editing, { form, once }) => {
    const draft = readDraft(form, editing);
    return draft.ok ? saveDraft(ctx, editing.stored?.year ?? null, draft.value, once) : draft;
  },
  refusals: editRefusals,
  faultFields: { YEAR_TAKEN: 'year' },
  next: (year) => `${teamPath}/${year}`,
});
