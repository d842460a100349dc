// A mission's press kit as a PDF: its booklet, with figures, sources and the press contact.
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type ContactBlock,
  type DesignedDocument,
  type NoteGroup,
  printedFigure,
  type Story,
} from '#kit/pdf/designed-document.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { headlineOf, headlineText, publicFacts } from '#register/public.ts';
import { delegationOf, type Mission } from '../core/model.rules.ts';
import { missionBooklet } from '../missions/booklet.page.ts';
import { readDelegateCards } from '../missions/delegation.queries.ts';
import { pressSettingsWords } from '../press/messages.ts';
import { all } from './blocks.component.ts';
import { delegationName, type PressKit, sourceBlocks, territoryIntroduction } from './document.component.ts';

const colons = { fr: '\u00a0: ', en: ': ' } as const;

function factLines(block: PdfBlock, colon: string): readonly string[] {
  if (block.kind === 'facts') return block.rows.map(({ label, value }) => label + colon + value);
  if (block.kind === 'table') return block.rows.map((row) => row.join(colon));
  if (block.kind === 'figures')
    return block.items.map(({ label, value, note }) => `${label}${colon}${value} (${note})`);
  return block.kind === 'list' ? block.items : [];
}

/** One note for each heading of the page's sources: its facts, and beside them its sentences. */
export function sourceNotes(kit: PressKit, firstNumber: number): NoteGroup[] {
  const colon = colons[kit.visit.lang];
  const parts: { label: string; blocks: PdfBlock[] }[] = [];
  for (const block of sourceBlocks(kit)) {
    if (block.kind === 'heading') parts.push({ label: block.text, blocks: [] });
    else parts.at(-1)?.blocks.push(block);
  }
  return parts
    .filter(({ blocks }) => blocks.length > 0)
    .map(({ label, blocks }, rank) => ({
      notes: [
        {
          label,
          number: firstNumber + rank,
          text: ['', ...blocks.flatMap((one) => factLines(one, colon))].join('\n'),
        },
      ],
      shared: blocks.flatMap((one) => (one.kind === 'paragraph' ? one.text : [])).join('\n'),
    }));
}

function territoryStories(kit: PressKit): Story[] {
  const { lang } = kit.visit;
  return territoryIntroduction(kit).flatMap((block) =>
    block.kind === 'paragraph'
      ? { title: '', titleLang: lang, paragraphs: [block.text], lang: block.lang ?? lang, picture: null }
      : [],
  );
}

export function withPressContact({ visit, known }: PressKit, block: ContactBlock): ContactBlock {
  const { name, email, phone } = known.settings;
  if (!email) return block;
  const lines = [
    { text: name, link: null },
    { text: email, link: `mailto:${email}` },
    { text: phone, link: null },
  ];
  return {
    ...block,
    title: pressSettingsWords.contact[visit.lang],
    lines: [...lines.filter((one) => one.text), ...block.lines],
  };
}

/** By slug, each company's public funds and headcount, as on its profile. */
async function cardFigures(
  { visit: { ctx, lang } }: PressKit,
  mission: Mission,
): Promise<Map<string, string[]>> {
  const slugs = delegationOf(mission).map((one) => one.slug);
  const lines = new Map<string, string[]>();
  for (const [slug, facts] of await publicFacts({ db: ctx.db }, slugs)) {
    const known = (['round', 'headcount'] as const).flatMap((type) => {
      const { label, value, note } = headlineText(headlineOf(facts, type, civilDay(ctx.now())), lang);
      return value === null ? [] : `${label}${colons[lang]}${value} (${note})`;
    });
    lines.set(slug, known);
  }
  return lines;
}

export async function missionPressDocument(kit: PressKit, mission: Mission): Promise<DesignedDocument> {
  const { visit, figures } = kit;
  const w = inLang(all, visit.lang);
  const cards = await readDelegateCards(visit.ctx, mission);
  const booklet = await missionBooklet({ visit, mission, cards }, await cardFigures(kit, mission));
  const items = figures.map(printedFigure);
  const source = { notes: [{ label: booklet.title, number: 1, text: booklet.coverLink ?? '' }], shared: '' };
  return {
    ...booklet,
    subtitle: `${w.title} · ${booklet.subtitle}`,
    blocks: [
      { kind: 'heading', level: 1, text: delegationName(kit, mission) },
      { kind: 'block', block: { kind: 'figures', title: '', items }, itemNotes: items.map(() => 1) },
      ...booklet.blocks.filter(({ kind }) => kind === 'stories' || kind === 'block'),
      { kind: 'stories', items: territoryStories(kit) },
      { kind: 'heading', level: 1, text: w.sources },
      { kind: 'notes', groups: [source, ...sourceNotes(kit, 2)] },
      ...booklet.blocks.flatMap((block) => (block.kind === 'contact' ? withPressContact(kit, block) : [])),
    ],
  };
}
