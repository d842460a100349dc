// Reads an entry as a report stores it, in any release. Its texts are printed as they are.
import type { Lang } from '#kit/base/i18n.ts';
import type { Block, BlockContent, Item, Profile } from '#kit/blocks/block.ts';
import { monogramOf, summaryIn } from '#register/public.ts';
import type { Bar, Champion, Entry } from '../core/rules.ts';
import { readingWords } from './messages.ts';
import { detailsOf, previousBarText, valueText } from './wording.component.ts';

function profileOf(champion: Champion, lang: Lang): Profile {
  const { name, logo, isNew, detail } = champion;
  const { letters, tone } = monogramOf(name);
  const summary = summaryIn(champion, lang);
  return {
    name,
    initials: letters,
    tone,
    detail: detail[lang],
    ...(logo && { image: { sha256: logo, format: 'png' } }),
    ...(isNew && { badge: readingWords.isNew[lang] }),
    ...(summary && { text: summary.text, textLang: summary.lang }),
  };
}

function contentOf(entry: Entry, year: number, lang: Lang): BlockContent {
  const { display } = entry;
  const itemOf = (bar: Bar): Item => ({
    label: bar.label[lang],
    value: { precision: 'stored', amount: bar.value, unit: bar.unit ?? null, text: bar.text[lang] },
    note: bar.note?.[lang] ?? previousBarText(entry, bar, year, lang),
    isHighlighted: bar.isHighlighted ?? false,
  });
  switch (display.kind) {
    case 'figure': {
      const value = { precision: 'stored', amount: null, unit: null, text: valueText(entry, lang) } as const;
      return { kind: 'figures', items: [{ label: entry.label[lang], value }] };
    }
    case 'chart':
      return { kind: 'chart', shape: display.shape ?? 'bars', items: display.bars.map(itemOf) };
    case 'block':
      return display.block[lang];
    case 'champions':
      return { kind: 'profiles', items: display.champions.map((one) => profileOf(one, lang)) };
    case 'timeline':
      return {
        kind: 'profiles',
        items: display.items.map(({ when, title, details }) => ({
          name: title[lang],
          detail: when[lang],
          text: details.map((one) => one[lang]).join('\n'),
        })),
      };
    case 'map': {
      const { svg, credit, towns } = display;
      return {
        kind: 'picture',
        image: { svg },
        alt: readingWords.mapAlt[lang],
        credit,
        items: towns.map(itemOf),
      };
    }
    case 'table':
      return {
        kind: 'table',
        head: display.head.map((one) => one[lang]),
        rows: display.rows.map((row) => ({ cells: row.map((one) => one[lang]) })),
      };
  }
}

/** Its note is in the annex, under `entry.number`. */
export function entryBlock(entry: Entry, year: number, lang: Lang): Block {
  const caption = detailsOf(entry, year, lang).join(' · ');
  return { ...contentOf(entry, year, lang), title: entry.label[lang], ...(caption && { caption }) };
}
