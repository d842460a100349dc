import { inLang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { readErasedPeople } from '#people/public.ts';
import { actorFinder } from '../actors/finder.queries.ts';
import { importedRefusals } from '../contacts/mail-refusals.actions.ts';
import { importMemberships, storeMemberships } from './actions.ts';
import { type ImportedMembership, newPrefix, planImport } from './import.rules.ts';
import { membersTarget } from './import-target.rules.ts';
import { duesGains, paymentsNote } from './import-totals.rules.ts';
import { yearChoices } from './import-years.rules.ts';
import { askedYear, thisYear, yearPath } from './list.page.tsx';
import { memberRefusals, memberWords } from './messages.ts';
import { storeRepeats } from './payments/repeats.actions.ts';
import { readImportHistory, readMemberships } from './queries.ts';
import { membersPath } from './rules.ts';

interface Years {
  readonly suggested: number;
  readonly choices: readonly string[];
}

export const membersImport: UnstoredImportSpec<Years, ImportedMembership, never> = {
  names: { file: 'files', post: 'apercu' },
  refusals: memberRefusals,
  mailRefusals: importedRefusals,
  words: { apply: memberWords.importCount },
  load: (visit) => ({ suggested: askedYear(visit), choices: yearChoices(thisYear(visit), askedYear(visit)) }),
  path: () => `${membersPath}/import`,
  page: ({ lang }, { suggested, choices }) => {
    const w = inLang(memberWords, lang);
    const years = choices
      .filter((one) => Math.abs(Number(one) - suggested) <= 6)
      .map((one) => ({ value: one, label: one }));
    return {
      title: w.import,
      lead: w.importLead,
      crumbs: [{ path: yearPath(suggested), label: w.title }],
      questions: [
        {
          kind: 'choice',
          name: 'year',
          label: w.importYear,
          hint: w.ifUnstated,
          prompt: false,
          choices: years,
        },
      ],
      values: { year: String(suggested) },
    };
  },
  owner: ({ ctx }) => found(ctx.territory).id,
  target: () => membersTarget,
  plan: async ({ ctx }, { place }, file) => {
    const [all, history] = [await readMemberships(ctx), await readImportHistory(ctx)];
    const isErased = await readErasedPeople(ctx);
    const plan = planImport(
      { all, ...history, isErased, findActor: await actorFinder(ctx), year: place },
      file,
    );
    const totals = duesGains(all, plan.items).map(({ year, cents }) => ({
      label: memberWords.importGain[file.lang](year),
      cents,
    }));
    return { ...plan, totals, notes: [paymentsNote(plan, file.lang), ...(plan.notes ?? [])] };
  },
  write: ({ ctx }, write) => importMemberships(ctx, write),
  apply: async (tx, { ctx }, { id }, items, repeated) => {
    const planned = new Set(items.flatMap((row) => [row.id, row.holder]));
    const ids = new Map([...planned].map((one) => [one, one.startsWith(newPrefix) ? newId(ctx.now()) : one]));
    const rows = items.map((row) => ({
      ...row,
      id: ids.get(row.id) ?? row.id,
      holder: ids.get(row.holder) ?? row.holder,
    }));
    await storeMemberships(tx, ctx, rows, id);
    await storeRepeats(tx, id, repeated);
    return ok({ added: [...new Set(items.map((row) => String(row.year)))].sort(), events: [] });
  },
  next: ({ id, place }, years, sent) => {
    const year = years.find((one) => one === sent.text('year')) ?? years.at(-1) ?? place.suggested;
    return `${yearPath(Number(year))}&modification=${id}`;
  },
};
