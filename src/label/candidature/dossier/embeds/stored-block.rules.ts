// Reads a data block as a dossier stores it, in any release. Its texts are printed as they are.
import type { Lang } from '#kit/base/i18n.ts';
import type { Block, BlockContent, Item } from '#kit/blocks/block.ts';
import { monogramOf } from '#register/public.ts';
import { noteText } from '../../../model/block-notes.rules.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';
import { blockCaption, blockCaveat, blockTitle } from '../../../model/rich-answer-text.rules.ts';
import { colouredMap, svgIn } from './map.rules.ts';

type Stored = Omit<AnswerBlock, 'id'> & { readonly id?: string };
type StoredItem = AnswerBlock[Lang]['items'][number];

interface Options {
  /** The title that its writer typed. */
  readonly label?: string;
  /** The territory's, for the discs of a map. */
  readonly colour?: string | null | undefined;
}

const words = {
  notDrawn: { fr: (row: string) => `${row}, hors graphique :`, en: (row: string) => `${row}, not drawn:` },
  mapAlt: {
    fr: 'Carte du nombre d’entreprises par commune. La liste qui suit donne les principales.',
    en: 'Map of the number of companies in each town. The list that follows gives the main ones.',
  },
} as const;

function itemOf({ label, text, value, unit, precision, note, isHighlighted, path }: StoredItem): Item {
  return {
    label,
    value:
      precision === 'unknown' && unit
        ? { precision, amount: null, unit }
        : { precision: 'stored', amount: value, unit: unit ?? null, text },
    ...(note && { note }),
    ...(isHighlighted && { isHighlighted }),
    ...(path && { path }),
  };
}

/** A known count that is not on its chart's scale, such as that of all earlier years. Up to 0.11, only one chart had any. */
function isOffScale({ id, kind }: Stored, { value, precision }: StoredItem): boolean {
  return (
    kind === 'chart' && value === null && (precision ? precision !== 'unknown' : id === 'chart-creations')
  );
}

function contentOf(stored: Stored, items: readonly Item[], lang: Lang, { colour }: Options): BlockContent {
  const { kind, shape, isWide, credit } = stored;
  if (kind === 'figures') return { kind, items };
  if (kind === 'champions') {
    const profiles = stored[lang].items.map(({ label, text, note, figures = [] }, rank) => {
      const { letters, tone } = monogramOf(label);
      const logo = stored.logos?.[rank];
      return {
        name: label,
        initials: letters,
        tone,
        ...(logo && { image: { sha256: logo.sha256, format: 'png' as const } }),
        detail: text,
        text: note,
        facts: figures,
      };
    });
    return { kind: 'profiles', items: profiles, isRanked: true };
  }
  const svg = svgIn(stored, lang);
  const image = svg ? { svg: colouredMap(svg, colour) } : stored.picture;
  if (image && !shape && isWide)
    return { kind: 'picture', image, alt: stored[lang].title, items: [], values: items };
  if (image && !shape)
    return { kind: 'picture', image, alt: words.mapAlt[lang], credit: credit ?? '', items };
  // Another site's file may give a shape that its values cannot take.
  const [count = -1, total = 0] = items.map(({ value }) => value.amount ?? -1);
  const hasDots = items.length === 2 && Number.isInteger(total) && total > 0 && count >= 0 && count <= total;
  return { kind: 'chart', shape: !shape || (shape === 'dots' && !hasDots) ? 'bars' : shape, items };
}

export function storedBlock(stored: Stored, lang: Lang, options: Options = {}): Block {
  const block = { id: '', ...stored };
  const title = blockTitle({ label: options.label ?? '' }, block, lang);
  if (block.described) return { ...block.described[lang], title, note: noteText(block, lang) };
  const { items } = block[lang];
  const apart = items.every((one) => isOffScale(block, one))
    ? []
    : items.filter((one) => isOffScale(block, one));
  const drawn = items.filter((one) => !apart.includes(one)).map(itemOf);
  const remarks = apart.map((one) => `${words.notDrawn[lang](one.label)} ${one.text}.`);
  const caption = blockCaption(block, lang);
  const caveat = [...remarks, blockCaveat(block, lang)].filter(Boolean).join(' ');
  return {
    ...contentOf(block, drawn, lang, options),
    title,
    ...(caption && { caption }),
    ...(caveat && { caveat }),
    note: noteText(block, lang),
  };
}
