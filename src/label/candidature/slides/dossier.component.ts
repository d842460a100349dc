// The slides that come from the dossier: its key figures, and each table, picture or data block of its answers.
import type { Lang } from '#kit/base/i18n.ts';
import type { Block } from '#kit/blocks/block.ts';
import { labelled } from '#kit/blocks/text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { inlineRuns } from '#kit/formats/markdown-tree.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { headerRows, placedCells, type RichTable } from '#kit/formats/rich-table.ts';
import { richParts } from '#kit/formats/rich-text.ts';
import { type CallContent, repeatsItsName } from '../../model/call-content.rules.ts';
import type { Frozen } from '../../model/deposit-content.rules.ts';
import type { RichAnswer } from '../../model/rich-answer.rules.ts';
import { exportedFigure } from '../dossier/figures/figure.component.tsx';
import { PrintedFigures } from '../downloads/figures.component.ts';
import { deckWords } from './deck.messages.ts';
import { spokenBlock } from './project.component.ts';
import { blockSlide, type Proposal, sentences } from './talk.rules.ts';
import { dataProposal } from './territory.component.ts';

const figuresMax = 3;

export function figuresProposal(call: CallContent, draft: Frozen, lang: Lang): Proposal[] {
  const given = new PrintedFigures(call, draft, lang).keyOnes().slice(0, figuresMax);
  const items = given.map(({ indicator, figure }) => ({
    label: indicator.name[lang],
    value: {
      precision: 'stored',
      amount: figure.value,
      unit: null,
      text: exportedFigure(figure, lang),
    } as const,
    note: `${(figure.shortPerimeter ?? figure.perimeter)[lang]}, ${formatPartialDate(figure.asOf, lang)}`,
  }));
  const [title] = items.map(({ label, value }) => labelled(label, value.text, lang));
  if (title === undefined) return [];
  const block: Block = { kind: 'figures', title, items };
  const source = sentences(...new Set(given.map(({ figure }) => figure.source?.name)));
  const notes = sentences(spokenBlock(block, lang), source && labelled('Source', source, lang));
  return [{ key: 'figures', slide: { ...blockSlide(block), source }, minutes: 1, notes }];
}

/** Its cells keep their texts. A merged cell is written in its first column, and a merged heading over each. */
function tableBlock(table: RichTable, title: string): Block {
  const placed = placedCells(table);
  const width = Math.max(0, ...placed.flat().map(({ column, colspan }) => column + colspan));
  const count = headerRows(table);
  const texts = placed.map((cells, rank) =>
    Array.from({ length: width }, (_, at) => {
      const cell = cells.find(
        ({ column, colspan }) => column <= at && at < column + (rank < count ? colspan : 1),
      );
      const runs = inlineRuns(cell?.text ?? '');
      return withoutLiteralMarks(runs.map((run) => run.text).join(''));
    }),
  );
  const head = Array.from({ length: width }, (_, at) =>
    texts
      .slice(0, count)
      .flatMap((cells) => cells[at] || [])
      .join(', '),
  );
  return { kind: 'table', title, head, rows: texts.slice(count).map((cells) => ({ cells })) };
}

function answerProposals(question: string, heading: string, rich: RichAnswer, lang: Lang): Proposal[] {
  const parts = richParts(rich.text);
  const proposal = (key: string, block: Block): Proposal => ({
    key,
    slide: { ...blockSlide(block), source: deckWords.fromDossier[lang] },
    minutes: 1,
    notes: sentences(spokenBlock(block, lang)),
    isOptional: true,
  });
  const tables = parts.filter((part) => part.kind === 'table');
  const tableSlides = tables.map((table, at) => {
    const title = tables.length > 1 ? deckWords.table[lang](heading, at + 1) : heading;
    return proposal(`table-${question}-${at + 1}`, tableBlock(table, title));
  });
  const pictures = rich.images.map(({ id, ...image }) => {
    const [alt = heading] = parts.flatMap((part) => ('id' in part && part.id === id && part.label) || []);
    return proposal(`image-${id}`, { kind: 'picture', title: alt, image, alt, items: [] });
  });
  return [...tableSlides, ...pictures, ...rich.blocks.map((block) => dataProposal(block, lang))];
}

export function dossierProposals(call: CallContent, { answers }: Frozen, lang: Lang): Proposal[] {
  return call.criteria.flatMap((criterion) =>
    criterion.questions.flatMap(({ key, ask }) => {
      const rich = answers.find((one) => one.question === key)?.rich;
      const heading = (repeatsItsName(criterion) ? criterion.name : ask)[lang];
      return rich ? answerProposals(key, heading, rich, lang) : [];
    }),
  );
}
