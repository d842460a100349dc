import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok } from '#kit/base/result.ts';
import { plainWords } from '#kit/base/text.ts';
import { found } from '#kit/http/stop.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { reducedField } from '#kit/imports/guess.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import type { ImportTarget, TargetField } from '#kit/imports/target.ts';
import type { UnstoredImportSpec } from '#kit/imports/unstored-routes.ts';
import { linksTerritories, proposalText } from '#label/parts.tsx';
import { readTerritories } from '#label/public.ts';
import { placeText } from '#register/public.ts';
import { memberWords } from '../members/messages.ts';
import { activeMembers } from '../members/queries.ts';
import { membersPath, yearOf } from '../model/member.rules.ts';
import { measureNames, networkWords, refusals, valueText } from '../model/messages.ts';
import { type Measure, measures, type Total } from '../model/summary.rules.ts';
import { usualYear } from '../model/totals.rules.ts';
import { membersIn, type Network } from '../national/network.rules.ts';
import { readNetwork } from '../national/queries.ts';
import { type ImportEvent, importFigures, lockDeclared, storeDeclared } from './actions.ts';
import { finalYearsWarning } from './final-years.component.tsx';
import { spreadsheetWords as words } from './messages.ts';
import { type Declared, type PlannedRow, planFigures, raisedGains } from './plan.rules.ts';
import { destinationsByName, destinationsByTerritory } from './territories.component.ts';

export const importPath = `${membersPath}/import`;

function count(name: Measure, headings: readonly string[]): TargetField {
  return {
    name,
    label: measureNames[name],
    headings,
    type: 'number',
    isWhole: true,
    repeats: true,
    decides: true,
  };
}

/** A figure's heading may carry its year, and that of the funds raised its unit or its period. */
function measureOfHeading(heading: string): string | null {
  const plain = plainWords(heading);
  if (
    /^(?:(?:total|cumul|cumulative)(?: des)? )?(?:fonds leves|levees de fonds|montants? leves?|funds raised|raised)\b/.test(
      plain,
    )
  )
    return 'raised';
  const undated = plain.replace(/ (?:en |in |fin )?(?:19|20)\d\d$/, '');
  const field = undated === plain ? null : reducedField(target, undated);
  return measures.find((one) => one === field) ?? null;
}

export const target: ImportTarget = {
  name: 'territories',
  label: words.target,
  rowsMax: 3000,
  yearField: 'year',
  required: [['territory'], ['year'], [...measures]],
  fillers: ['nombre', 'number', 'total'],
  fieldOfHeading: measureOfHeading,
  // An unknown column of numbers, such as « Startups », may be one of the figures.
  suspects: () => true,
  ignores: (_, cells) => !mostly('number', cells),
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
      isLargeInEuros: true,
      repeats: true,
    },
    count('champions', ['champions']),
    { name: 'department', label: words.department, headings: ['département', 'départements', 'department'] },
    { name: 'source', label: words.source, headings: ['source'] },
    { name: 'city', label: words.city, headings: ['ville', 'city', 'town', 'commune'] },
    { name: 'country', label: words.country, headings: ['pays', 'country'] },
  ],
};

function figureText({ measure, value }: Total, lang: Lang): string {
  const text = measure === 'raised' ? formatAmount(BigInt(value), lang) : valueText(measure, value, lang);
  return `${measureNames[measure][lang]} ${text}`;
}

/** Null unless the import makes the network's page show another year's funds raised. */
function yearChange(network: Network, items: readonly Declared[], lang: Lang): string | null {
  const members = membersIn(network);
  const written = new Map(items.map((one) => [one.id, one.totals]));
  const totals = [
    ...members
      .flatMap((one) => (one.kind === 'spreadsheet' ? (one.sheets ?? []) : one))
      .flatMap((one) => written.get(one.id) ?? one.content?.totals ?? []),
    ...items.flatMap((one) => (one.id === null ? one.totals : [])),
  ];
  const [before, after] = [network.years.raised, usualYear(totals, network.years.latest)];
  const isShown = network.totals.raised.value !== null && totals.some((one) => one.measure === 'raised');
  return isShown && after !== before ? words.otherYear[lang](after, before) : null;
}

function previewRow(
  { line, name, outcome, totals, erased, erasedSources, changed = [], abroad, unread, territory }: PlannedRow,
  lang: Lang,
): PreviewRow {
  const w = inLang(words, lang);
  if (typeof outcome === 'string') {
    const parts = [
      (totals[0] ?? erased[0])?.year,
      ...totals.map((one) => figureText(one, lang) + (one.year === totals[0]?.year ? '' : ` (${one.year})`)),
      abroad && placeText(abroad, lang),
      unread && w.unreadPlace(unread),
      ...changed.map((one) => w.replaced(figureText(one, lang))),
      ...erased.map((one) => w.erased(figureText(one, lang))),
      ...erasedSources.map((source) => w.erased(`${w.source} ${source}`)),
      territory && outcome !== 'unchanged' && proposalText(territory, lang),
    ];
    return { line, name, outcome, detail: parts.filter(Boolean).join(' · ') };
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

function territoryCount(items: readonly Declared[]): number {
  return new Set(items.map(({ name, territories: [one] }) => one?.id ?? one?.name ?? name)).size;
}

export const figuresImport: UnstoredImportSpec<{ readonly isExample: boolean }, Declared, ImportEvent> = {
  names: { file: 'file', post: 'apercu' },
  refusals,
  words: {
    apply: {
      fr: (_, items) => words.apply.fr(territoryCount(items)),
      en: (_, items) => words.apply.en(territoryCount(items)),
    },
  },
  load: ({ site }) => ({ isExample: site.example }),
  path: () => importPath,
  page: ({ lang }) => ({
    title: words.title[lang],
    lead: words.lead[lang],
    questions: linksTerritories.parts.questions('linksTerritories', lang),
    values: { linksTerritories: 'yes' },
    crumbs: [{ path: membersPath, label: memberWords.title[lang] }],
  }),
  owner: ({ viewer }) => found(viewer.acting).organisationId,
  target: () => target,
  plan: async ({ ctx, today }, { place, sent }, file) => {
    const members = await activeMembers(ctx);
    const destinationOf =
      sent.text('linksTerritories') === ''
        ? destinationsByName(members)
        : destinationsByTerritory(members, await readTerritories(ctx), file);
    const { items, rows } = planFigures(file, { ...place, destinationOf, thisYear: yearOf(today) });
    const erased = rows.flatMap((row) => row.erased).length;
    const notes = [
      erased > 0 ? words.erasedCount[file.lang](erased) : null,
      yearChange(await readNetwork(ctx), items, file.lang),
    ].filter((one) => one !== null);
    const totals = raisedGains(members, items).map(([year, cents]) => ({
      label: `${measureNames.raised[file.lang]} ${year}`,
      cents,
    }));
    return {
      items,
      notes,
      totals,
      rows: rows.map((row) => previewRow(row, file.lang)),
    };
  },
  preview: finalYearsWarning,
  write: ({ ctx }, write) => importFigures(ctx, write),
  lock: lockDeclared,
  apply: async (tx, { ctx }, _, items) =>
    ok({ added: [], events: await storeDeclared(tx, items, ctx.now()) }),
  next: () => membersPath,
};
