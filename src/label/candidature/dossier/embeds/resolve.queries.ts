// Finds the pictures and counts the blocks that a draft's answers name. An id means something within its own dossier only.
import { cached } from '#journal/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { directoryBlock, directoryBlockChoices } from '#register/parts.tsx';
import { type Audience, type BlockChoice, findingPrefix, lowerBoundWords } from '#register/public.ts';
import {
  type AnswerBlock,
  type AnswerImage,
  type DossierAsset,
  planPrefix,
  type RichAnswer,
} from '../../../model/rich-answer.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { countPersonalSupporters } from '../../letters/offers/queries.ts';
import { embedsOf, type WrittenText } from '../answers/rules.ts';
import { directoryReader, type InDirectory, presentedOwnFigures } from '../figures/counts.queries.ts';
import { isCountedMinimum, kindOf } from '../figures/counts.rules.ts';
import { championsBlock, championsId, championsWords } from './champions.queries.ts';
import { communityBlock, communityId, communityWords } from './community.queries.ts';
import { dossierPlan, planAnswerBlock, planBlockChoices } from './plan-block.queries.ts';
import { readAssets } from './queries.ts';

type Dossier = Pick<Candidature, 'id'>;

export async function blockChoices(reader: Ctx, dossier: Dossier, lang: Lang): Promise<BlockChoice[]> {
  const ctx = await directoryReader(reader, dossier.id);
  const ofPlan = await planBlockChoices(reader, dossier.id, lang);
  if (!ctx) return ofPlan;
  const hasChampions = hasArea(ctx, 'champions') && (await championsBlock(ctx)) !== null;
  const champions = hasChampions ? [{ id: championsId, label: championsWords.title[lang] }] : [];
  const hasCommunity = (await countedBlock(reader, dossier, communityId)) !== null;
  const community = hasCommunity ? [{ id: communityId, label: communityWords.title[lang] }] : [];
  return [...(await directoryBlockChoices(ctx, lang)).toSpliced(2, 0, ...champions), ...community, ...ofPlan];
}

export async function findBlock(
  reader: Ctx,
  dossier: Dossier,
  assets: readonly DossierAsset[],
  id: string,
): Promise<AnswerBlock | null> {
  if (id.startsWith(planPrefix))
    return planAnswerBlock(await dossierPlan(reader, dossier.id), id, reader.now());
  const imported = assets.filter((one) => one.kind === 'block').find((one) => one.content.id === id);
  if (imported) return imported.content;
  const block = await countedBlock(reader, dossier, id, 'dossier');
  return block && withPresentedCounts(reader, dossier, block);
}

/** A dossier gives one count of each thing: where it presents an earlier count as a figure, a block gives that one, with its date. */
async function withPresentedCounts(ctx: Ctx, dossier: Dossier, block: AnswerBlock): Promise<AnswerBlock> {
  if (!block.fr.items.some((one) => one.counts)) return block;
  const presented = (await presentedOwnFigures(ctx, dossier.id)).map((one) => one.figure);
  const texts = (lang: Lang): AnswerBlock[Lang] => ({
    ...block[lang],
    items: block[lang].items.map((item) => {
      const figure = presented.find((one) => kindOf(one) === item.counts);
      if (!figure || figure.value === null) return item;
      const number = formatNumber(figure.value, lang);
      const text = isCountedMinimum(figure) ? `${lowerBoundWords.atLeast[lang]} ${number}` : number;
      if (text === item.text) return item;
      return { ...item, text, note: `${figure.perimeter[lang]}, ${formatPartialDate(figure.asOf, lang)}` };
    }),
  });
  return { ...block, fr: texts('fr'), en: texts('en') };
}

/** Any write can change a block, but for the writing of a dossier. */
const cachedBlock = cached({
  ignoredEvents: ['answer.saved', 'dossier_picture.added', 'question_comment.added', 'piece.added'],
  key: (ctx: Ctx & InDirectory, id: string, audience?: Audience) =>
    JSON.stringify([ctx.territory.id, ctx.places, civilDay(ctx.now()), id, audience]),
  limit: 32,
  load: directoryBlock,
});

/** As the public directory gives it today, in the candidature's places. */
export async function countedBlock(
  reader: Ctx,
  dossier: Dossier,
  id: string,
  audience?: Audience,
): Promise<AnswerBlock | null> {
  const ctx = await directoryReader(reader, dossier.id);
  if (!ctx) return null;
  if (id === championsId) return championsBlock(ctx);
  if (id === communityId) return communityBlock(ctx, await countPersonalSupporters(ctx, dossier.id));
  const block = await cachedBlock(ctx, id, id.startsWith(findingPrefix) ? audience : undefined);
  return block && { ...block, id };
}

/** Adds `rich` to each text of syntax 2. `previewed` are pictures that the dossier does not have yet. Only the blocks that are `isNeeded` are counted. */
export async function withEmbeds<Text extends WrittenText>(
  ctx: Ctx,
  dossier: Dossier,
  texts: readonly Text[],
  previewed: readonly AnswerImage[] = [],
  knownBlocks: readonly AnswerBlock[] = [],
  isNeeded: (blockId: string) => boolean = () => true,
): Promise<(Text & { readonly rich?: RichAnswer })[]> {
  if (texts.every(({ syntax }) => syntax !== 2)) return [...texts];
  const assets = await readAssets(ctx, dossier.id);
  const images = new Map(
    assets.filter((one) => one.kind === 'image').map(({ content }) => [content.id, content]),
  );
  for (const image of previewed) images.set(image.id, image);
  const idsIn = (text: Text, kind: string): string[] => [
    ...new Set(embedsOf(text).flatMap((one) => (one.kind === kind ? one.id : []))),
  ];
  const blocks = new Map<string, AnswerBlock | null>();
  for (const id of new Set(texts.flatMap((text) => idsIn(text, 'block')).filter(isNeeded)))
    blocks.set(id, knownBlocks.find((one) => one.id === id) ?? (await findBlock(ctx, dossier, assets, id)));
  return texts.map((one) => {
    if (one.syntax !== 2) return one;
    const rich = {
      text: one.text,
      images: idsIn(one, 'image').flatMap((id) => images.get(id) ?? []),
      blocks: idsIn(one, 'block').flatMap((id) => blocks.get(id) ?? []),
    };
    return { ...one, rich };
  });
}
