import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { found } from '#kit/http/stop.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportTarget, TargetField } from '#kit/imports/target.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { memberWords } from '../members/messages.ts';
import { activeMembers } from '../members/queries.ts';
import { membersPath, yearOf } from '../model/member.rules.ts';
import { measureNames, networkWords, refusals, valueText } from '../model/messages.ts';
import { type Measure, measures } from '../model/summary.rules.ts';
import { importFigures, lockDeclared, storeDeclared } from './actions.ts';
import { spreadsheetWords as words } from './messages.ts';
import { type Declared, type PlannedRow, planFigures } from './plan.rules.ts';

export const importPath = `${membersPath}/import`;

function count(name: Measure, headings: readonly string[]): TargetField {
  return { name, label: measureNames[name], headings, type: 'number', isWhole: true };
}

const target: ImportTarget = {
  name: 'territories',
  label: words.target,
  rowsMax: 3000,
  required: [['territory'], ['year'], [...measures]],
  fillers: ['nombre', 'number', 'total'],
  // The heading of the funds raised often carries a unit.
  fieldOfHeading: (heading) =>
    /^(fonds leves|levees de fonds|montants? leves?|funds raised|raised)\b/.test(plainWords(heading))
      ? 'raised'
      : null,
  fields: [
    {
      name: 'territory',
      label: networkWords.territory,
      headings: ['territoire', 'territory', 'nom', 'name', 'métropole', 'communauté'],
      holds: 'name',
    },
    { name: 'year', label: words.year, headings: ['année', 'year', 'exercice', 'millésime'] },
    count('organisations', ['organisations', 'organizations', 'acteurs']),
    count('companies', ['entreprises', 'companies']),
    count('jobs', ['emplois', 'jobs', 'effectif', 'effectifs', 'headcount']),
    {
      name: 'raised',
      label: measureNames.raised,
      type: 'amount',
    },
    count('champions', ['champions']),
    { name: 'department', label: words.department, headings: ['département', 'départements', 'department'] },
    { name: 'source', label: words.source, headings: ['source'] },
  ],
};

function previewRow({ line, name, outcome, totals }: PlannedRow, lang: Lang): PreviewRow {
  const w = inLang(words, lang);
  if (typeof outcome === 'string') {
    const figures = totals.map(({ measure, value }) => {
      const text = measure === 'raised' ? formatAmount(BigInt(value), lang) : valueText(measure, value, lang);
      return `${measureNames[measure][lang]} ${text}`;
    });
    return { line, name, outcome, detail: [totals[0]?.year ?? [], ...figures].flat().join(' · ') };
  }
  if (outcome.code !== 'badCell') return { line, name, outcome: 'skipped', detail: w[outcome.code] };
  const column = outcome.field === 'department' ? w.department : measureNames[outcome.field][lang];
  return {
    line,
    name,
    outcome: 'skipped',
    detail: w.badCell(column, outcome.text.slice(0, 80).toWellFormed()),
  };
}

export const figuresImport: UnstoredImportSpec<{ readonly isExample: boolean }, Declared, string> = {
  names: { file: 'file', post: 'apercu' },
  refusals,
  words: { apply: words.apply },
  load: ({ site }) => ({ isExample: site.example }),
  path: () => importPath,
  page: ({ lang }) => ({
    title: words.title[lang],
    lead: words.lead[lang],
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
  }),
  owner: ({ viewer }) => found(viewer.acting).organisationId,
  target: () => target,
  plan: async ({ ctx, today }, { place }, file) => {
    const { items, rows } = planFigures(file, {
      ...place,
      members: await activeMembers(ctx),
      thisYear: yearOf(today),
    });
    return { items, rows: rows.map((row) => previewRow(row, file.lang)) };
  },
  write: ({ ctx }, write) => importFigures(ctx, write),
  lock: lockDeclared,
  apply: async (tx, { ctx }, _, items) =>
    ok({ added: [], events: await storeDeclared(tx, items, ctx.now()) }),
  next: () => membersPath,
};
