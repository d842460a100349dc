import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { importedRefusals } from '../contacts/mail-refusals.actions.ts';
import { importMemberships } from './actions.ts';
import { storeImportedMemberships } from './import/actions.ts';
import type { ImportedMembership } from './import/entries.rules.ts';
import { planMemberships } from './import/queries.ts';
import { membersTarget } from './import-target.rules.ts';
import { yearChoices } from './import-years.rules.ts';
import { askedYear, thisYear, yearPath } from './list.page.tsx';
import { memberRefusals, memberWords } from './messages.ts';
import { membersPath } from './rules.ts';

interface Years {
  readonly suggested: number;
  readonly choices: readonly string[];
}

function wholeImportLink({ href, lang }: Visit): VNode {
  return (
    <p>
      <a href={href('/acteurs/imports/nouveau')}>{memberWords.importWhole[lang]}</a>
    </p>
  );
}

export const membersImport: UnstoredImportSpec<Years, ImportedMembership, never> = {
  names: { file: 'files', post: 'apercu' },
  refusals: memberRefusals,
  mailRefusals: importedRefusals,
  words: { apply: memberWords.importCount },
  load: (visit) => ({ suggested: askedYear(visit), choices: yearChoices(thisYear(visit), askedYear(visit)) }),
  path: () => `${membersPath}/import`,
  page: (visit, { suggested, choices }) => {
    const w = inLang(memberWords, visit.lang);
    const years = choices
      .filter((one) => Math.abs(Number(one) - suggested) <= 6)
      .map((one) => ({ value: one, label: one }));
    return {
      title: w.import,
      lead: w.importLead,
      before: wholeImportLink(visit),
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
  plan: ({ ctx }, { place }, file) => planMemberships(ctx, file, { year: place }),
  preview: (visit, items) =>
    items.some(({ organisation, actorId }) => organisation !== null && actorId === null) ? (
      <Notice kind="info" text={memberWords.importUnlisted[visit.lang]}>
        {wholeImportLink(visit)}
      </Notice>
    ) : null,
  write: ({ ctx }, write) => importMemberships(ctx, write),
  apply: async (tx, { ctx }, { id }, items, repeated) => {
    await storeImportedMemberships(tx, ctx, id, { items, repeated });
    return ok({ added: [...new Set(items.map((row) => String(row.year)))].sort(), events: [] });
  },
  next: ({ id, place }, years, sent) => {
    const year = years.find((one) => one === sent.text('year')) ?? years.at(-1) ?? place.suggested;
    return `${yearPath(Number(year))}&modification=${id}`;
  },
};
