import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { bulkFieldForm } from '#kit/lists/bulk-form.tsx';
import { selectedRows } from '#kit/lists/rows.ts';
import {
  type Counting,
  countingChoices,
  countingKey,
  countingLabel,
} from '#register/actors/core/counting.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { townField } from '#register/actors/fields/describe.rules.ts';
import { communeContent } from '#register/actors/fields/parse.rules.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { headcountText } from '#register/actors/figures/data/headcount-choice.rules.ts';
import { largeEmployerFrom } from '#register/actors/figures/measure.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { absenceOf, type CountedPerimeter } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';
import { type CountingChanges, saveCounting } from './actions.ts';
import { countingList } from './list.page.tsx';
import type { LocalJobsChange } from './local-jobs.actions.ts';
import { choiceHints, countingRefusals, countingWords } from './messages.ts';
import type { CountingRow } from './queries.ts';

/** A larger selection has no box for each company's local jobs. */
const boxesMax = 50;

interface Answers {
  readonly counting: Counting | 'keep';
  /** As a cell's value. */
  readonly commune: string | null;
  /** By `boxName`. Null for an empty box, undefined for one that was not sent. */
  readonly jobs: Readonly<Record<string, number | null | undefined>>;
  readonly year: number;
}

function boxName({ actor }: CountingRow): string {
  return `jobs-${actor.rank}`;
}

function shownJobs({ localJobs }: CountingRow): number | null {
  return localJobs && Math.round(localJobs.value);
}

function lacksTown({ actor }: CountingRow): boolean {
  return actor.communeCode === null && !(actor.country && isAbroad(actor.country));
}

function jobsBox(
  { actor, localJobs, headcount, hidesStaff }: CountingRow,
  lang: Lang,
): FormField<number | null | undefined> {
  const label = localJobs ? `${actor.name} (${localJobs.year})` : actor.name;
  const total = headcount ? countingWords.totalStaff[lang](headcountText(headcount, lang)) : undefined;
  const hint = hidesStaff ? countingWords.staysHidden[lang] : total;
  return ask.integer(label, { hint, max: 1_000_000 }).optional().ifSent();
}

function townQuestion({ codes }: CountedPerimeter): FormField<string | null> {
  return ask
    .text(countingWords.town, { hint: countingWords.townHint })
    .resolve<string | null>((text, { lang }) => {
      const town = townField(codes).parse(text);
      if (town.ok) return ok(town.value === null ? null : String(town.value));
      return refuse(...town.refusals.map(({ code, message }) => ({ code, sentence: message[lang] })));
    })
    .optional();
}

function jobsFault(
  row: CountingRow,
  answers: Answers,
  perimeter: CountedPerimeter,
): keyof typeof countingRefusals | null {
  const { actor } = row;
  const typed = answers.jobs[boxName(row)];
  if (typeof typed !== 'number' || typed === shownJobs(row)) return null;
  // A small company may have outgrown its last headcount.
  if (typed > Math.max(largeEmployerFrom, row.headcount?.high ?? Infinity)) return 'JOBS_ABOVE_HEADCOUNT';
  const counting = answers.counting === 'keep' ? actor.counting : answers.counting;
  const communeCode =
    answers.commune && lacksTown(row) ? communeContent(answers.commune).code : actor.communeCode;
  return absenceOf({ ...actor, counting, communeCode }, perimeter) === null ? null : 'JOBS_NOT_COUNTED';
}

function fieldsFor(
  rows: readonly CountingRow[],
  perimeter: CountedPerimeter,
  thisYear: number,
  lang: Lang,
): FormField<Answers> {
  const w = inLang(countingWords, lang);
  const boxed = rows.length > boxesMax ? [] : rows;
  const jobs = {
    jobs: ask.group<Answers['jobs']>(
      Object.fromEntries(boxed.map((row) => [boxName(row), jobsBox(row, lang)])),
    ),
    year: boxed.length > 0 ? ask.year(w.year, { max: thisYear }) : ask.fixed(thisYear),
  };
  const counting = ask.one<Answers['counting']>(
    countingLabel,
    ['keep', ...codesOf(countingChoices)],
    (value) =>
      value === 'keep'
        ? { value, label: w.keep }
        : { value, label: countingChoices[value][lang], hint: choiceHints[value][lang] },
    { kind: 'radio' },
  );
  return ask
    .group<Answers>({
      counting,
      commune: townQuestion(perimeter).askedIf(rows.some(lacksTown)),
      ...(boxed.length > 0 ? ask.section(territoryWords.localJobs, jobs, { hint: w.jobsHint }) : jobs),
    })
    .check((answers) =>
      boxed.flatMap((row) => {
        const code = jobsFault(row, answers, perimeter);
        return code ? { field: boxName(row), code } : [];
      }),
    );
}

function changesOf(rows: readonly CountingRow[], answers: Answers): CountingChanges {
  const { counting, commune, year } = answers;
  const edits: FieldEdit[] = [];
  const jobs: LocalJobsChange[] = [];
  for (const row of rows) {
    const { actor, localJobs } = row;
    if (commune && lacksTown(row)) edits.push({ actorId: actor.id, key: 'commune', value: commune });
    // It only waited for its town. Without a choice, the team is still asked about its size.
    if (commune && lacksTown(row) && counting === 'keep' && actor.counting === 'by_town')
      edits.push({ actorId: actor.id, key: countingKey, value: null });
    if (counting !== 'keep' && counting !== actor.counting)
      edits.push({ actorId: actor.id, key: countingKey, value: counting });
    const typed = answers.jobs[boxName(row)];
    if (typed === null && localJobs) jobs.push({ actor, year: localJobs.year, number: null });
    if (typeof typed === 'number' && typed !== shownJobs(row))
      jobs.push({ actor, year, number: String(typed) });
  }
  return { edits, jobs };
}

/** Until July, the latest figures are last year's. A figure entered for an earlier year than the one shown would not replace it. */
function proposedYear(rows: readonly CountingRow[], today: string): number {
  const usual = Number(today.slice(0, 4)) - Number(today.slice(5, 7) < '07');
  return rows.reduce((year, row) => Math.max(year, row.localJobs?.year ?? 0), usual);
}

export const countingForm: ActScreens = bulkFieldForm<CountingRow, Answers>({
  load: async (visit) => {
    const { ctx, lang } = visit;
    const w = inLang(countingWords, lang);
    const list = await countingList(visit);
    const selected = await selectedRows(visit, list);
    const today = civilDay(ctx.now());
    const year = Number(today.slice(0, 4));
    const jobs = Object.fromEntries(selected.slice(0, boxesMax).map((row) => [boxName(row), shownJobs(row)]));
    return {
      list,
      applies: () => true,
      versionOf: (row) => [row.actor.counting, row.actor.communeCode, shownJobs(row)].join(),
      fields: fieldsFor(selected, await countedPerimeter(ctx), year, lang),
      page: {
        title: w.editTitle,
        ...(selected.length > boxesMax && { lead: w.tooMany(boxesMax) }),
        values: { counting: 'keep', year: proposedYear(selected, today), jobs },
        button: w.save,
      },
      act: async (request, rows, { values, key }) => {
        const changes = changesOf(rows, values);
        const changed = new Set([
          ...changes.edits.map((one) => one.actorId),
          ...changes.jobs.map((one) => one.actor.id),
        ]);
        if (changed.size === 0) return ok({ name: 'modification', value: 'aucune' });
        const done = await saveCounting(request, changes, key);
        if (!done.ok) return done;
        const { changeId } = done.value;
        // The table's history does not undo local jobs: they are corrected on this form.
        return ok(
          changeId && changes.jobs.length === 0 ? { name: 'modification', value: changeId } : changed.size,
        );
      },
    };
  },
  refusals: countingRefusals,
});
