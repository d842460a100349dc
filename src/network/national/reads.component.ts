import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { NetworkReads } from '#kit/http/network-reads.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { mainOrganisation } from '#people/public.ts';
import { asMinimum, lowerBoundWords } from '#register/public.ts';
import { awardTerritories } from '../awards/attribution.queries.ts';
import { definitionTexts, measureName, measureNames, networkWords, valueText } from '../model/messages.ts';
import type { Measure } from '../model/summary.rules.ts';
import { nationalWords } from './messages.ts';
import { isKeyFigure, membersIn, type Network } from './network.rules.ts';
import { readNetwork } from './queries.ts';
import { shownMeasures } from './table.component.tsx';

function measureBlocks(network: Network, measure: Measure, lang: Lang): PdfBlock[] {
  const w = inLang(nationalWords, lang);
  const total = network.totals[measure];
  if (total.value === null) return [];
  const { figureYears, definitions, known } = total;
  const value = asMinimum(valueText(measure, total.value, lang), total, lang);
  const coverage = [
    w.covers(total.territories, network.territories.length),
    ...(figureYears ? [networkWords.years[lang](figureYears.first, figureYears.last)] : []),
  ];
  const sentences = [
    ...definitions.map((one) => definitionTexts[one][lang]),
    ...(total.inBrackets ? [lowerBoundWords.rule[lang]] : []),
    ...(isKeyFigure(network, measure) ? [] : [w.partialTotal(value)]),
    ...(known === null ? [] : [w.knownFor(formatNumber(known, lang))]),
  ];
  const label = measureName(measure, network.years.raised, lang);
  return [
    isKeyFigure(network, measure)
      ? { kind: 'figures', items: [{ label, value, note: coverage.join(', ') }] }
      : { kind: 'facts', rows: [{ label, value: `${value} (${coverage.join(', ')})` }] },
    { kind: 'paragraph', text: sentences.join(' ') },
  ];
}

function figureBlocks(network: Network, lang: Lang): PdfBlock[] {
  const w = inLang({ ...nationalWords, ...networkWords }, lang);
  const rows = network.territories.map(({ name, member, figures: { companies } }) => [
    name[lang],
    companies ? formatNumber(companies.value, lang) : w.unknown,
    member?.readAt ? formatDay(member.readAt, lang) : w.unknown,
  ]);
  const notes = [
    w.once(formatNumber(network.totals.companies.duplicates, lang)),
    w.withoutSiren(formatNumber(network.withoutSiren, lang)),
  ];
  return [
    ...shownMeasures.flatMap((measure) => measureBlocks(network, measure, lang)),
    { kind: 'table', caption: w.network, head: [w.territory, measureNames.companies[lang], w.updated], rows },
    { kind: 'paragraph', text: notes.join(' ') },
  ];
}

export const networkReads: NetworkReads = {
  awardLabels: awardTerritories,
  siteIds: async (ctx) =>
    membersIn(await readNetwork(ctx)).flatMap((one) => (one.kind === 'instance' ? one.id : [])),
  pressFigures: async (ctx, lang) => {
    const network = await readNetwork(ctx);
    const members = membersIn(network).filter((one) => one.kind !== 'example');
    const isLocal = members.every((one) => one.kind === 'hosted');
    if (members.length === 0 || (isLocal && (await mainOrganisation(ctx, 'territory')))) return null;
    return figureBlocks(network, lang);
  },
};
