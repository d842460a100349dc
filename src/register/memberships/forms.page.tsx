import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { fieldScreens } from '#kit/fields/record-form.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ImportFile, ShortImport } from '#kit/imports/short-import.tsx';
import { actorFinder } from '../actors/finder.queries.ts';
import { describeNamesakes } from '../actors/lookup.queries.ts';
import { contactRefusals } from '../contacts/messages.ts';
import { linkFaultWords } from '../links/messages.ts';
import { actorSuggestions } from '../search/suggestions.component.ts';
import { changeMemberships, saveMembership, setPublicYear } from './actions.ts';
import { memberFields } from './fields.rules.ts';
import { type FindActor, membersTarget, organisationName, planImport } from './import.rules.ts';
import { askedYear, thisYear, yearPath } from './list.page.tsx';
import { memberRefusals, memberWords } from './messages.ts';
import { membershipYears, publicYear, readMemberships } from './queries.ts';
import { type Membership, membersPath } from './rules.ts';

export const refusals = {
  ...memberRefusals,
  ADDRESS_INVALID: contactRefusals.ADDRESS_INVALID,
  ACTOR_AMBIGUOUS: linkFaultWords.OTHER_AMBIGUOUS,
};

/** /territoire/adherents/nouvelle and /territoire/adherents/:id */
export const membershipForm: ActScreens = fieldScreens({
  fields: memberFields,
  load: async (visit) => {
    const [year, id] = [askedYear(visit), visit.params['id']];
    const row =
      id === undefined ? null : found((await readMemberships(visit.ctx)).find((one) => one.id === id));
    return { row, year: row?.year ?? year };
  },
  page: (visit, { row, year }) => {
    const w = inLang(memberWords, visit.lang);
    return {
      title: row ? w.edit : w.add,
      crumbs: [{ path: yearPath(year), label: w.title }],
      adjust: { organisation: { data: actorSuggestions(visit) } },
      values: { year },
      saved: row,
      button: w.save,
      after: row && (
        <p>
          <a href={visit.href(`${membersPath}/selection/suppression?annee=${year}&ligne=${row.id}`)}>
            {w.delete}
          </a>
        </p>
      ),
    };
  },
  act: ({ ctx }, { row }, { changes, once }) => saveMembership(ctx, { id: row?.id ?? null }, changes, once),
  refusals,
  next: ({ year }) => `${yearPath(year)}&fait=enregistrement`,
});

/** /territoire/adherents/affichage */
export const displayForm: ActScreens = actScreens({
  load: async (visit) => {
    const [year, shown] = [askedYear(visit), await publicYear(visit.ctx)];
    const years = new Set([year, shown ?? year, ...(await membershipYears(visit.ctx))]);
    return { shown, years: [...years].sort((a, b) => b - a) };
  },
  page: ({ lang }, { shown, years }) => {
    const w = inLang(memberWords, lang);
    const choices = years.map((year) => ({ value: String(year), label: `${w.title} ${year}` }));
    return {
      title: w.display,
      lead: w.displayLead,
      crumbs: [{ path: membersPath, label: w.title }],
      questions: [
        {
          kind: 'radio',
          name: 'year',
          label: w.shown,
          choices: [{ value: 'none', label: w.none }, ...choices],
        },
      ],
      saved: { year: String(shown ?? 'none') },
      button: w.save,
    };
  },
  act: async ({ ctx }, { years }, { form, once }) => {
    const read = new FormReader(form);
    const year = read.result(read.choice('year', ['none', ...years.map(String)]));
    return year.ok ? setPublicYear(ctx, Number(year.value) || null, once) : year;
  },
  refusals,
  next: () => `${membersPath}?fait=enregistrement`,
});

async function plannerOf(
  { ctx, lang }: Visit,
  file: ImportFile,
): Promise<(all: readonly Membership[]) => ReturnType<typeof planImport>> {
  const find = await actorFinder(ctx);
  const findActor: FindActor = (name, siren) => find({ name, siren }).actor;
  const shared = new Map<string, string>();
  for (const name of new Set(file.rows.map(({ cells }) => organisationName(cells)))) {
    const { candidates } = find({ name });
    if (candidates.length > 1) shared.set(name, await describeNamesakes(ctx.db, candidates));
  }
  return (all) => planImport(all, file, { findActor, shared, lang, newId: () => newId(ctx.now()) });
}

export const membersImport: ShortImport<number> = {
  target: membersTarget,
  load: askedYear,
  page: (visit, year) => {
    const w = inLang(memberWords, visit.lang);
    const recent = Array.from({ length: 7 }, (_, age) => thisYear(visit) + 1 - age);
    const years = [...new Set([year, ...recent])].map(String);
    const question = { kind: 'choice', hint: w.ifUnstated, prompt: false } as const;
    return {
      path: `${membersPath}/import`,
      title: w.import,
      back: { path: yearPath(year), label: w.title },
      questions: [
        {
          ...question,
          name: 'year',
          label: w.year,
          choices: years.map((one) => ({ value: one, label: one })),
        },
        { ...question, name: 'paid', label: w.dues, choices: choicesOf({ yes: w.paid, no: w.unpaid }) },
      ],
    };
  },
  preview: async (visit, _, file) => (await plannerOf(visit, file))(await readMemberships(visit.ctx)).preview,
  apply: async (visit, _, file, once) => {
    const plan = await plannerOf(visit, file);
    const done = await changeMemberships(visit.ctx, (all) => plan(all).writes, once);
    if (done.ok) return ok(`${yearPath(Number(file.answers['year']))}&modification=${done.value}`);
    const sentence = memberRefusals.ALREADY_MEMBER[visit.lang];
    return refuse(...done.refusals.map((one) => (one === 'ALREADY_MEMBER' ? { code: one, sentence } : one)));
  },
};
