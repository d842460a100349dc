import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Item } from '#kit/blocks/block.ts';
import type { Visit } from '#kit/http/visit.ts';
import { blockPart, type DesignedDocument, type DocumentPart } from '#kit/pdf/designed-document.ts';
import { documentColours } from '#kit/pdf/document-colours.ts';
import { francePicture } from '#network/parts.tsx';
import { outlinesCredit } from '#register/public.ts';
import { resultsDocument, splitBlocks, tableBlocks } from '../core/document.component.ts';
import { knownFigure, shownFigures } from '../core/figure.rules.ts';
import { resultWords } from '../core/messages.ts';
import { inPeriod, programmePath } from '../core/period.rules.ts';
import { figuresText } from '../core/wording.component.ts';
import { programmeWords } from './messages.ts';
import { allFigures, type ProgrammeResults } from './rules.ts';
import { closingRows, tableColumns } from './table.component.ts';

const territoriesBesideMap = 8;

/** The map, beside the territories that were paid the most. */
function mapBlocks({ lang, site }: Visit, { network, territories }: ProgrammeResults): DocumentPart[] {
  if (!network.territories.some((one) => one.departments.length > 0)) return [];
  const w = inLang(programmeWords, lang);
  const items = territories
    .flatMap(({ name, figures }): Item[] => {
      const paid = knownFigure(figures, 'paid');
      if (!paid?.value) return [];
      const text = figuresText([paid], lang);
      return [{ label: name[lang], value: { precision: 'stored', amount: paid.value, unit: 'cents', text } }];
    })
    .sort((a, b) => (b.value.amount ?? 0) - (a.value.amount ?? 0))
    .slice(0, territoriesBesideMap);
  const svg = francePicture(network, lang, documentColours(site.identity.colour));
  return [
    blockPart({
      kind: 'picture',
      title: w.map,
      image: { svg },
      alt: w.mapAlt,
      credit: outlinesCredit,
      items,
    }),
  ];
}

function territoryBlocks(results: ProgrammeResults, lang: Lang): DocumentPart[] {
  if (results.territories.length === 0) return [];
  const w = inLang(programmeWords, lang);
  const columns = tableColumns(results, lang);
  const { elsewhere, total } = closingRows(results);
  const rows = [...results.territories, ...elsewhere, total].map(({ name, label, figures }) => [
    label && label.state !== 'held'
      ? `${name[lang]} (${resultWords.labelStates[lang][label.state]})`
      : name[lang],
    ...columns.map(({ key, cell }) => {
      const known = cell(figures);
      if (known) return known.note ? `${known.text}\n${known.note}` : known.text;
      return figures.some((one) => one.key === key) ? resultWords.unknown[lang] : '';
    }),
  ]);
  const table = tableBlocks(w.territories, [w.territory, ...columns.map((one) => one.head)], rows);
  return results.covered > 0 ? [...table, { kind: 'markdown', text: w.tableNote(results.covered) }] : table;
}

function governanceBlocks({ governance }: ProgrammeResults, lang: Lang): DocumentPart[] {
  if (governance.length === 0) return [];
  const w = inLang(programmeWords, lang);
  const panels = governance.map(({ role, holders }) => {
    const items = holders.map(({ name, details }) => ({
      name,
      detail: details.map((one) => one[lang]).join(', '),
    }));
    return [
      blockPart({ kind: 'figures', title: w.roles[role], items: [] }),
      blockPart({ kind: 'profiles', title: '', items }),
    ];
  });
  return [
    { kind: 'heading', level: 1, text: w.governance },
    { kind: 'panels', panels },
  ];
}

export function programmeDocument(visit: Visit, results: ProgrammeResults, issuer: string): DesignedDocument {
  const { lang } = visit;
  const w = inLang(programmeWords, lang);
  const outside = results.outsideAxes[0]?.value && figuresText(shownFigures(results.outsideAxes), lang);
  return resultsDocument(visit, {
    title: w.title,
    issuer,
    url: visit.site.publicUrl + visit.href(inPeriod(programmePath, results.period)),
    period: results.period,
    cards: results.axes,
    figures: allFigures(results),
    blocks: [
      ...(outside ? [{ kind: 'markdown', text: `**${w.outsideAxes}.** ${outside}` } as const] : []),
      ...territoryBlocks(results, lang),
      ...mapBlocks(visit, results),
      ...splitBlocks(results.total, lang),
      ...governanceBlocks(results, lang),
    ],
  });
}
