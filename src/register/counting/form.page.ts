import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActScreens, Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { queryParameters, readQuery, withParameters } from '#kit/lists/query.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { countingChoices, countingKey, countingLabel, countingPath } from '../core/counting.rules.ts';
import { isAbroad } from '../core/country.rules.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { townField } from '../fields/describe.rules.ts';
import { communeContent } from '../fields/parse.rules.ts';
import type { FieldEdit } from '../fields/queries.ts';
import { headcountText } from '../figure-data/headcount-choice.rules.ts';
import { territoryWords } from '../figures/territory.messages.ts';
import { absenceOf, type CountedPerimeter } from '../places/in-perimeter.rules.ts';
import { countedPerimeter } from '../places/local-rows.queries.ts';
import { bulkForm } from '../table/bulk.page.tsx';
import { headcountField, isExact } from '../table/headcount.rules.ts';
import { type CountingChanges, saveCounting } from './actions.ts';
import { countingList, jobsSaved } from './list.page.tsx';
import type { LocalJobsChange } from './local-jobs.actions.ts';
import { choiceHints, countingRefusals, countingWords } from './messages.ts';
import type { CountingRow } from './queries.ts';

/** A larger selection has no box for each company's local jobs. */
const boxesMax = 50;

interface Selection {
  readonly rows: readonly { readonly id: string; readonly name: string; readonly seen: string }[];
  readonly back: string;
  readonly companies: readonly CountingRow[];
  readonly perimeter: CountedPerimeter;
  readonly thisYear: number;
}

async function load(visit: Visit): Promise<Selection> {
  const list = await countingList(visit);
  const companies = await selectedRows(visit, list);
  return {
    rows: companies.map(({ actor: { id, name, counting, communeCode }, localJobs }) => ({
      id,
      name,
      seen: [counting, communeCode, localJobs?.value, localJobs?.year].join(),
    })),
    back: withParameters(countingPath, queryParameters(readQuery(list, visit.url.searchParams))),
    companies,
    perimeter: await countedPerimeter(visit.ctx),
    thisYear: Number(civilDay(visit.ctx.now()).slice(0, 4)),
  };
}

function boxName({ actor }: CountingRow): string {
  return `jobs-${actor.rank}`;
}

function lacksTown({ actor }: CountingRow): boolean {
  return actor.communeCode === null && !(actor.country && isAbroad(actor.country));
}

function questions(lang: Lang, { companies }: Selection): Question[] {
  const w = inLang(countingWords, lang);
  const choices = codesOf(countingChoices).map((value) => ({
    value,
    label: countingChoices[value][lang],
    hint: choiceHints[value][lang],
  }));
  const asked: Question[] = [
    {
      kind: 'radio',
      name: countingKey,
      label: countingLabel[lang],
      choices: [{ value: 'keep', label: w.keep }, ...choices],
    },
  ];
  if (companies.some(lacksTown))
    asked.push({ kind: 'text', name: 'commune', label: w.town, hint: w.townHint, optional: true });
  if (companies.length > boxesMax) return asked;
  const boxes = companies.map(
    (one): Question => ({
      kind: 'number',
      name: boxName(one),
      label: one.localJobs ? `${one.actor.name} (${one.localJobs.year})` : one.actor.name,
      ...(one.headcount && { hint: w.totalStaff(headcountText(one.headcount, lang)) }),
      optional: true,
    }),
  );
  const year: Question = { kind: 'number', name: 'year', label: w.year };
  const label = territoryWords.localJobs[lang];
  return [...asked, { kind: 'group', name: 'jobs', label, hint: w.jobsHint, questions: [...boxes, year] }];
}

type Fault = FormRefusal<FieldRefusal>;

function fault(field: string | null, code: keyof typeof countingRefusals, lang: Lang): Fault {
  return { field, code, sentence: countingRefusals[code][lang] };
}

function readChanges(selection: Selection, { form }: Sent, lang: Lang): Result<CountingChanges, Fault> {
  const { companies, perimeter, thisYear } = selection;
  const faults: Fault[] = [];
  const choice = codesOf(countingChoices).find((one) => one === form.text(countingKey));
  if (!choice && !['', 'keep'].includes(form.text(countingKey)))
    faults.push(fault(countingKey, 'CHOICE_UNKNOWN', lang));
  const town = townField(perimeter.codes).parse(form.text('commune'));
  if (!town.ok)
    faults.push(
      ...town.refusals.map((one) => ({ field: 'commune', code: one.code, sentence: one.message[lang] })),
    );
  const year = Number(form.text('year') || thisYear);
  if (!Number.isInteger(year) || year < 1900 || year > thisYear)
    faults.push(fault('year', 'YEAR_INVALID', lang));
  const edits: FieldEdit[] = [];
  const jobs: LocalJobsChange[] = [];
  for (const company of companies) {
    const { actor, localJobs } = company;
    const newTown = town.ok && lacksTown(company) ? town.value : null;
    if (newTown) edits.push({ actorId: actor.id, key: 'commune', value: newTown });
    if (choice && choice !== actor.counting)
      edits.push({ actorId: actor.id, key: countingKey, value: choice });
    const name = boxName(company);
    if (!Object.hasOwn(form.values, name) || form.text(name) === String(localJobs?.value ?? '')) continue;
    const typed = headcountField(thisYear).parse(form.text(name), { lang });
    const after = {
      ...actor,
      counting: choice ?? actor.counting,
      communeCode: newTown ? communeContent(String(newTown)).code : actor.communeCode,
    };
    if (typed.ok && typed.value === null) {
      if (localJobs) jobs.push({ actor, year: localJobs.year, number: null });
    } else if (!typed.ok || !isExact(typed.value)) faults.push(fault(name, 'JOBS_INVALID', lang));
    else if (absenceOf(after, perimeter) !== null) faults.push(fault(name, 'JOBS_NOT_COUNTED', lang));
    else jobs.push({ actor, year, number: String(typed.value) });
  }
  return faults.length > 0 ? refuse(...faults) : ok({ edits, jobs });
}

export const countingForm: ActScreens = bulkForm<Selection>({
  listTitle: countingWords.title,
  load,
  page: (lang, selection) => {
    const w = inLang(countingWords, lang);
    const { companies, thisYear } = selection;
    const held = companies.flatMap((one) =>
      one.localJobs ? [[boxName(one), String(one.localJobs.value)]] : [],
    );
    return {
      title: w.editTitle,
      ...(companies.length > boxesMax && { lead: w.tooMany(boxesMax) }),
      questions: questions(lang, selection),
      values: { [countingKey]: 'keep', year: String(thisYear), ...Object.fromEntries(held) },
      button: w.save,
    };
  },
  act: async (visit, selection, sent) => {
    const changes = readChanges(selection, sent, visit.lang);
    if (!changes.ok) return changes;
    const { edits, jobs } = changes.value;
    if (edits.length + jobs.length === 0) return ok({ changeId: null });
    const done = await saveCounting(visit, changes.value, sent.once);
    if (done.ok) return jobs.length > 0 ? ok({ changeId: jobsSaved }) : done;
    return refuse(
      ...done.refusals.map(({ field, code }) =>
        code === 'INDICATOR_UNUSABLE' ? fault(null, code, visit.lang) : { field, code },
      ),
    );
  },
});
