import { type Cohort, listCohorts } from '#champions/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { externalApplications } from '#label/public.ts';
import { surveyResults } from '#register/public.ts';
import { headlineChoices } from '../content/headline-choices.component.ts';
import { defaultHeadlines, headlinesMax } from '../content/headlines.rules.ts';
import { reportedQuestions } from '../content/survey.component.ts';
import { reportWords, sectionTitles } from '../core/messages.ts';
import {
  type Draft,
  dataSections,
  type Highlight,
  noText,
  type Photo,
  type SectionKey,
  type Settings,
  teamPath,
} from '../core/rules.ts';
import { teamReports } from './access.page.ts';
import { saveDraft } from './actions.ts';
import { coverField, highlightsField, uploadLimits } from './highlight-fields.page.tsx';
import { editRefusals, editWords, highlightWords } from './messages.ts';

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
  readonly cohorts: readonly Cohort[];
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
    cohorts: (await listCohorts(ctx)).filter((one) => one.owner.id === ctx.territory?.id),
    hasExternalCalls: (await externalApplications(ctx, [found(ctx.territory).id])).length > 0,
  };
}

/** A box `<prefix><key>` for each part, by key. Gives the keys of the unticked ones. */
function hiddenParts<Key extends string>(
  prefix: string,
  labels: ReadonlyMap<Key, Said>,
): FormField<readonly Key[]> {
  const others = (some: readonly Key[]): readonly Key[] =>
    [...labels.keys()].filter((key) => !some.includes(key));
  return ask
    .ticked([...labels.keys()], (key) => ask.tick(labels.get(key) ?? key).named(prefix + key))
    .map(others, others);
}

function surveyField(
  [year, asked]: readonly [number, ReturnType<typeof reportedQuestions>],
  lang: Lang,
): FormField<{ hidden: readonly string[] }> {
  const hidden = hiddenParts(`show-${year}-`, new Map(asked.map(({ key, label }) => [key, label])));
  const when = { name: 'year', is: [String(year)] };
  const look = { kind: 'group', hint: editWords.questionsHint, when } as const;
  return ask.group(ask.section(editWords.questions[lang](year), { hidden }, look));
}

/** Either language may be blank: neither stands for the other. */
function textField(key: SectionKey, lang: Lang): FormField<Said> {
  const title = sectionTitles[key][lang];
  const text = (language: Said, name: string): FormField<string> =>
    ask.markdown(`${title}, ${language[lang]}`, { lines: 6, max: textMax }).named(name).or('');
  const both = { fr: text(formWords.inFrench, `${key}Fr`), en: text(formWords.inEnglish, `${key}En`) };
  return ask.group(key === 'introduction' ? both : ask.section(title, both, { kind: 'group', folded: true }));
}

/** A list for each place. */
function headlinesField(lang: Lang): FormField<readonly string[]> {
  const places = Array.from({ length: headlinesMax }, (_, rank) => rank);
  const nameOf = (rank: number): string => `headline-${rank + 1}`;
  const place = (rank: number): FormField<string> =>
    ask
      .choice(editWords.headline[lang](rank + 1), Object.fromEntries(headlineChoices), {
        prompt: editWords.noHeadline,
      })
      .ifBlank('')
      .named(nameOf(rank));
  return ask
    .each(places, place)
    .check((keys) => {
      const repeated = keys.findIndex((key, rank) => key !== '' && keys.indexOf(key) < rank);
      return repeated >= 0 && { field: String(repeated), code: 'HEADLINE_REPEATED' };
    })
    .map<readonly string[]>(
      (keys) => keys.filter(Boolean),
      (keys) => places.map((rank) => keys[rank] ?? ''),
    );
}

function internalField(stored: boolean | undefined): FormField<boolean> {
  const answers = { no: editWords.keepInternal, yes: editWords.showInternal };
  return ask
    .choice(editWords.internal, answers, { kind: 'radio', hint: editWords.internalHint })
    .map<boolean>(
      (answer) => answer === 'yes',
      (isShown) => (isShown ? 'yes' : 'no'),
    )
    .ifBlank(stored ?? false)
    .named('internal');
}

function cohortField({ cohorts, stored }: Editing, lang: Lang): FormField<string> {
  const choices = cohorts.map(
    ({ slug, title, asOf }) => [slug, `${title[lang]} (${formatPartialDate(asOf, lang)})`] as const,
  );
  return ask
    .choice(editWords.cohort, Object.fromEntries(choices), { prompt: editWords.cohortOfYear })
    .ifBlank(cohorts.length > 0 ? '' : (stored?.settings.cohort ?? ''))
    .askedIf(cohorts.length > 0);
}

function illustrationFields(
  visit: Visit,
  draft: Draft,
): { highlights: FormField<readonly Highlight[]>; cover: FormField<Photo | null> } {
  const w = highlightWords;
  const [highlights, cover] = [highlightsField(visit, draft), coverField(visit, draft)];
  return {
    ...ask.section(sectionTitles.highlights, { highlights }, { kind: 'group', hint: w.hint }),
    ...ask.section(w.cover, { cover }, { kind: 'group', hint: w.coverHint }),
  };
}

function draftFields(visit: Visit, editing: Editing): FormField<Draft> {
  const { lang } = visit;
  const { stored, suggestedYear, years, hasExternalCalls } = editing;
  const w = editWords;
  const offered = [...years.keys()];
  const sections = {
    hiddenSections: hiddenParts<SectionKey>(
      'show-',
      new Map(dataSections.map((key) => [key, sectionTitles[key]])),
    ),
    externalCommitments: ask
      .tick(w.external, { hint: w.externalHint })
      .named('external')
      .askedIf(hasExternalCalls),
    cohort: cohortField(editing, lang),
  };
  const foreword = {
    introduction: textField('introduction', lang),
    signedBy: ask.text(w.signedBy, { hint: w.signedByHint, max: 120 }).or(''),
  };
  const headlines = headlinesField(lang);
  const texts = ask.group<Settings['texts']>(
    Object.fromEntries([...dataSections, 'outlook' as const].map((key) => [key, textField(key, lang)])),
  );
  return ask
    .group({
      year: ask.one(w.year, offered, (year) => ({ value: `${year}`, label: `${year}` }), {
        width: 'short',
        prompt: false,
      }),
      ...ask.section(w.headlines, { headlines }, { kind: 'group', hint: w.headlinesHint }),
      ...ask.section(sectionTitles.introduction, foreword, { kind: 'group' }),
      ...ask.section(w.sections, sections, { kind: 'group' }),
      internalFigures: internalField(stored?.settings.internalFigures),
      surveys: ask.each([...years], (survey) => surveyField(survey, lang)),
      ...ask.section(w.texts, { texts }, { kind: 'group' }),
      ...illustrationFields(visit, stored ?? { year: suggestedYear, settings: blank }),
    })
    .map<Draft>(
      ({ year, surveys, introduction, ...settings }) => ({
        year,
        settings: {
          ...settings,
          texts: { introduction, ...settings.texts },
          hiddenQuestions: surveys[offered.indexOf(year)]?.hidden ?? [],
        },
      }),
      ({ year, settings }) => ({
        ...settings,
        year,
        introduction: settings.texts.introduction ?? noText,
        signedBy: settings.signedBy ?? '',
        cohort: settings.cohort ?? '',
        headlines: settings.headlines ?? defaultHeadlines,
        internalFigures: settings.internalFigures ?? false,
        highlights: settings.highlights ?? [],
        cover: settings.cover ?? null,
        surveys: offered.map((one) => ({ hidden: one === year ? settings.hiddenQuestions : [] })),
      }),
    );
}

/** /territoire/rapports/nouveau and /territoire/rapports/:year/modifier */
export const reportForm: ActScreens = fieldScreens({
  load,
  fields: draftFields,
  page: ({ lang }, { stored, suggestedYear }) => {
    const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
    return {
      title: stored ? w.editTitle : w.create,
      lead: w.formLead,
      crumbs: [{ path: teamPath, label: r.reports }],
      values: { year: suggestedYear, settings: blank },
      saved: stored,
      button: w.save,
    };
  },
  act: ({ ctx }, { stored }, sent) => saveDraft(ctx, stored?.year ?? null, sent),
  files: uploadLimits,
  takesPlainPost: true,
  refusals: { ...editRefusals, ...imageRefusals, ...photoRefusals },
  faultFields: { YEAR_TAKEN: 'year' },
  next: (year) => `${teamPath}/${year}`,
});
