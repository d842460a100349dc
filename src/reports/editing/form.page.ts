import { isDeepStrictEqual } from 'node:util';
import { type Cohort, listCohorts } from '#champions/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { SomeField } from '#kit/fields/grouped-fields.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { imageRefusals } from '#kit/files/images.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { externalApplications } from '#label/public.ts';
import { surveyResults } from '#register/public.ts';
import { withTargetsAsText } from '../content/former-targets.component.ts';
import { headlineChoices } from '../content/headline-choices.component.ts';
import { defaultHeadlines, headlinesMax } from '../content/headlines.rules.ts';
import { reportedQuestions } from '../content/survey.component.ts';
import { draftTitle, reportWords, sectionTitles } from '../core/messages.ts';
import {
  type Draft,
  dataSections,
  noText,
  reportKey,
  type SectionKey,
  type Settings,
  teamPath,
} from '../core/rules.ts';
import { teamReports } from './access.page.ts';
import { saveDraft } from './actions.ts';
import { coverField, highlightsField, uploadLimits } from './highlight-fields.page.tsx';
import { editRefusals, editWords, highlightWords } from './messages.ts';
import { type Covered, periodField } from './period-fields.page.ts';

const textMax = 10_000;
const yearsOffered = 10;
const blank: Settings = {
  texts: {},
  hiddenSections: [],
  hiddenQuestions: [],
  externalCommitments: false,
  headlines: defaultHeadlines,
};

interface Editing {
  /** The draft, or the last edition when a correction starts; null for a new report. */
  readonly stored: Draft | null;
  /** Its first edition fixed its period. */
  readonly isPublished: boolean;
  /** The territory's drafts and editions, without that draft. */
  readonly others: readonly Draft[];
  readonly suggestedYear: number;
  /** The years that may be chosen, each with its survey's questions. */
  readonly years: ReadonlyMap<number, ReturnType<typeof reportedQuestions>>;
  readonly hasExternalCalls: boolean;
  readonly cohorts: readonly Cohort[];
}

async function load(visit: Visit): Promise<Editing> {
  const { ctx } = visit;
  const { drafts, editions, draft, lastEdition } = await teamReports(visit);
  const read = 'year' in visit.params ? found(draft ?? lastEdition) : null;
  const stored = read && { ...read, settings: withTargetsAsText(read.settings) };
  const today = civilDay(ctx.now());
  const thisYear = Number(today.slice(0, 4));
  const recent = Array.from({ length: yearsOffered }, (_, rank) => thisYear - rank);
  const offered = new Set([...(lastEdition ? [] : recent), ...(stored ? [stored.year] : [])]);
  const years = new Map<number, ReturnType<typeof reportedQuestions>>();
  for (const year of offered) {
    const survey = await surveyResults(ctx, year);
    years.set(year, survey ? reportedQuestions(survey) : []);
  }
  const isLastYearDone = [...drafts, ...editions].some((one) => one.key === thisYear - 1);
  return {
    stored,
    isPublished: lastEdition !== undefined,
    others: [...drafts.filter((one) => one !== draft), ...editions],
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
function textField(key: SectionKey, lang: Lang, isOpen: boolean): FormField<Said> {
  const title = sectionTitles[key][lang];
  const text = (language: Said, name: string): FormField<string> =>
    ask.markdown(`${title}, ${language[lang]}`, { lines: 6, max: textMax }).named(name).or('');
  const both = { fr: text(formWords.inFrench, `${key}Fr`), en: text(formWords.inEnglish, `${key}En`) };
  return ask.group(isOpen ? both : ask.section(title, both, { kind: 'group', folded: true }));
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

type Values = Omit<Draft, 'key'>;

/** The fields of a part, which is folded unless the draft's link asked for it. */
function partOf(
  visit: Visit,
): <F extends Readonly<Record<string, SomeField>>>(name: string, label: Said, fields: F, hint?: Said) => F {
  const asked = visit.url.searchParams.get('partie');
  // A refused form opens the filled ones, since their files must be chosen again.
  const folded = visit.request.method === 'POST' || 'always';
  return (name, label, fields, hint) =>
    ask.section(label, fields, { kind: 'group', hint, ...(name !== asked && { folded }) });
}

function sectionFields(editing: Editing, stored: Draft, lang: Lang) {
  const w = editWords;
  return {
    hiddenSections: hiddenParts<SectionKey>(
      'show-',
      new Map(dataSections.map((key) => [key, sectionTitles[key]])),
    ),
    externalCommitments: ask
      .tick(w.external, { hint: w.externalHint })
      .named('external')
      .askedIf(editing.hasExternalCalls),
    cohort: cohortField(editing, lang),
    internalFigures: internalField(stored.settings.internalFigures),
    surveys: ask.each([...editing.years], (survey) => surveyField(survey, lang)),
  };
}

function draftFields(visit: Visit, editing: Editing): FormField<Values> {
  const { lang } = visit;
  const [w, h, part, stored] = [editWords, highlightWords, partOf(visit), found(editing.stored)];
  const offered = [...editing.years.keys()];
  const foreword = {
    introduction: textField('introduction', lang, true),
    signedBy: ask.text(w.signedBy, { hint: w.signedByHint, max: 120 }).or(''),
  };
  const { fr, en } = stored.settings.texts.targets ?? noText;
  const written: SectionKey[] = [...(fr || en ? ['targets' as const] : []), ...dataSections, 'outlook'];
  const asked = written.find((key) => key === visit.url.searchParams.get('partie'));
  const texts = ask.group<Settings['texts']>(
    Object.fromEntries(
      [...new Set([asked ?? [], written].flat())].map((key) => [key, textField(key, lang, key === asked)]),
    ),
  );
  const covered: FormField<Covered> = editing.isPublished
    ? ask.fixed({ year: stored.year, period: stored.settings.period })
    : periodField(offered);
  return ask
    .group({
      ...part('period', w.period, { covered }),
      ...part('headlines', w.headlines, { headlines: headlinesField(lang) }, w.headlinesHint),
      ...part('introduction', sectionTitles.introduction, foreword),
      ...part('highlights', sectionTitles.highlights, { highlights: highlightsField(visit, stored) }, h.hint),
      ...part('cover', h.cover, { cover: coverField(visit, stored) }, h.coverHint),
      ...part('sections', w.sections, sectionFields(editing, stored, lang)),
      ...part(asked ?? 'texts', w.texts, { texts }),
    })
    .map<Values>(
      ({ covered: { year, period }, surveys, introduction, ...settings }) => ({
        year,
        settings: {
          ...settings,
          period,
          texts: { introduction, ...settings.texts },
          hiddenQuestions: surveys[offered.indexOf(year)]?.hidden ?? [],
        },
      }),
      ({ year, settings }) => ({
        ...settings,
        covered: { year, period: settings.period },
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

async function save(
  ctx: Ctx,
  { stored, others }: Editing,
  sent: Submitted<Values>,
): Promise<Result<number, 'PERIODS_TOO_MANY'> | Awaited<ReturnType<typeof saveDraft>>> {
  const { year, settings } = sent.values;
  const isSame = stored?.year === year && isDeepStrictEqual(stored.settings.period, settings.period);
  const key = isSame ? stored.key : reportKey(year, settings.period, others);
  if (key === null) return refuse('PERIODS_TOO_MANY');
  return saveDraft(ctx, stored?.key ?? null, { ...sent, values: { key, year, settings } });
}

/** /territoire/rapports/nouveau: asks for the period, and leads to the draft. */
export const newReportForm: ActScreens = fieldScreens({
  load,
  fields: (_, { years }) => periodField([...years.keys()]),
  page: ({ lang }, { suggestedYear }) => ({
    title: editWords.create[lang],
    lead: editWords.formLead[lang],
    crumbs: [{ path: teamPath, label: reportWords.reports[lang] }],
    values: { year: suggestedYear },
    button: editWords.save[lang],
  }),
  act: ({ ctx }, editing, { values: { year, period }, ...sent }) =>
    save(ctx, editing, { ...sent, values: { year, settings: { ...blank, period } } }),
  refusals: editRefusals,
  faultFields: { YEAR_TAKEN: 'year' },
  next: (key) => `${teamPath}/${key}`,
});

/** /territoire/rapports/:year/modifier?partie=<name> */
export const reportForm: ActScreens = fieldScreens({
  load,
  fields: draftFields,
  page: ({ lang }, { stored }) => {
    const [w, r] = [inLang(editWords, lang), inLang(reportWords, lang)];
    return {
      kicker: draftTitle(found(stored), lang),
      title: w.editTitle,
      crumbs: [{ path: teamPath, label: r.reports }],
      saved: stored,
      button: w.save,
    };
  },
  act: ({ ctx }, editing, sent) => save(ctx, editing, sent),
  files: uploadLimits,
  takesPlainPost: true,
  refusals: { ...editRefusals, ...imageRefusals, ...photoRefusals },
  faultFields: { YEAR_TAKEN: 'year' },
  next: (key) => `${teamPath}/${key}`,
});
