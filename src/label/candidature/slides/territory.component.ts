// The slides on what exists: the directory as the public sees it, and the supporters.
import { readChampions } from '#champions/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Block, Profile } from '#kit/blocks/block.ts';
import { exactValue } from '#kit/blocks/value.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readRanking } from '#register/parts.tsx';
import {
  actorLogos,
  datedSource,
  type Finding,
  findingBlock,
  findingPrefix,
  keptSectors,
  listedActors,
  mainSector,
  monogramOf,
} from '#register/public.ts';
import type { PlanAction } from '../../model/plan.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import { championsId, championsWords } from '../dossier/embeds/champions.queries.ts';
import { championFigures, statedCaveat } from '../dossier/embeds/champions.rules.ts';
import { storedBlock } from '../dossier/embeds/stored-block.rules.ts';
import type { Supporters } from '../letters/supporters/rules.ts';
import { deckWords } from './deck.messages.ts';
import { spokenBlock } from './project.component.ts';
import { blockSlide, type Proposal, sentences } from './talk.rules.ts';

const championsMax = 10;
const supportersMax = 21;
const namesSpoken = 5;

function countedProposal(key: string, block: Block, note: Finding['note'], lang: Lang): Proposal {
  const source = deckWords.source[lang](note.perimeter[lang], datedSource({ note }, lang));
  return {
    key,
    slide: { ...blockSlide(block), source, isCounted: true },
    minutes: 2,
    notes: sentences(block.title, block.kind !== 'picture' && spokenBlock(block, lang), block.caveat),
    method: sentences(block.title, note.definition[lang]),
  };
}

/** `answers` are the actions that answer it, if it is a weakness. */
export function findingProposal(finding: Finding, answers: readonly PlanAction[], lang: Lang): Proposal {
  const block = findingBlock(finding, lang);
  const one = countedProposal(findingPrefix + finding.key, block, finding.note, lang);
  if (answers.length === 0) return { ...one, isFinding: true };
  const remark = deckWords.answer[lang](answers.map((action) => action.title).join(', '));
  const notes = sentences(block.title, block.caveat, remark);
  return { ...one, slide: { ...one.slide, remark }, notes, isFinding: true };
}

/** The key of a data block's slide. Release 0.11 stored that of the landscape without a prefix. */
export function dataKey(id: string): string {
  return id === 'landscape' || id === championsId || id.startsWith(findingPrefix) ? id : `data-${id}`;
}

export function dataProposal(stored: AnswerBlock, lang: Lang): Proposal {
  const both = (name: 'definition' | 'perimeter' | 'source') => ({
    fr: stored.fr[name],
    en: stored.en[name],
  });
  const note = { definition: both('definition'), perimeter: both('perimeter'), source: both('source') };
  const whole = storedBlock(stored, lang);
  // These notes repeat names, which could not be withdrawn from a deck that was sent.
  const block =
    whole.kind === 'picture'
      ? { ...whole, values: whole.values?.map(({ note: _, ...item }) => item) }
      : whole;
  const one = countedProposal(dataKey(stored.id), block, { ...note, day: stored.day }, lang);
  return { ...one, isOptional: true };
}

function withLogo(name: string, logo: { readonly sha256: string } | null | undefined): Profile {
  const { letters, tone } = monogramOf(name);
  return { name, initials: letters, tone, ...(logo && { image: { sha256: logo.sha256, format: 'png' } }) };
}

/** `share` is the kept finding on their share of the funds. It gives the title, and the slide shows as many as it counts. */
export async function championsProposal(
  ctx: Ctx,
  share: Finding | undefined,
  lang: Lang,
): Promise<Proposal[]> {
  const w = inLang(championsWords, lang);
  const day = civilDay(ctx.now());
  const { companies, hasChampions, perimeter } = await readRanking(ctx);
  const count = share?.champions?.count ?? (hasChampions ? companies.length : 4);
  const slugs = companies.slice(0, Math.min(count, championsMax));
  const read = new Map((await readChampions(ctx, slugs, day)).map((one) => [one.actor.slug, one]));
  const shown = slugs.flatMap((slug) => read.get(slug) ?? []);
  if (shown.length === 0) return [];
  const sectors = await keptSectors(ctx);
  const items = shown.map((one) => ({
    ...withLogo(one.actor.name, one.logo),
    detail: [mainSector(one.actor, sectors)?.name[lang], one.actor.commune].filter(Boolean).join(' · '),
    facts: championFigures(one, lang),
    path: `/acteurs/${one.actor.slug}`,
  }));
  const claim = share && findingBlock(share, lang);
  const block: Block = {
    kind: 'profiles',
    items,
    title: claim?.title ?? (hasChampions ? w.claim(companies.length) : w.funded),
    caption: [claim?.caption, count > championsMax && w.first(championsMax)].filter(Boolean).join(', '),
    caveat: [claim?.caveat, statedCaveat(shown, lang, share?.champions?.hasStatedTotal)]
      .filter(Boolean)
      .join(' '),
  };
  const { selected, listed, method, directory } = championsWords;
  const who = hasChampions ? selected : listed;
  const definition = { fr: `${who.fr} ${method.fr}`, en: `${who.en} ${method.en}` };
  const note = share?.note ?? { definition, perimeter, source: directory, day };
  const among = deckWords.among[lang](namesOf(items));
  const one = countedProposal(championsId, block, note, lang);
  const notes = sentences(block.title, among, block.caveat);
  const slide = { ...one.slide, role: 'companies' } as const;
  return [{ ...one, slide, notes, isFinding: share !== undefined, isOptional: !hasChampions }];
}

function namesOf(profiles: readonly Profile[]): string {
  return profiles
    .slice(0, namesSpoken)
    .map((one) => one.name)
    .join(', ');
}

export async function supportersProposal(
  directory: Ctx | null,
  { count, named }: Supporters,
  lang: Lang,
): Promise<Proposal[]> {
  if (count === 0) return [];
  const w = inLang(deckWords, lang);
  const shown = named.slice(0, supportersMax);
  const slugs = shown.flatMap(({ actorSlug, showsLogo }) => (showsLogo && actorSlug) || []);
  const listed = directory ? (await listedActors(directory, slugs)).map((one) => one.slug) : [];
  const logos = directory && (await actorLogos(directory, listed));
  const items = shown.map((one) => withLogo(one.structureName, logos?.get(one.actorSlug ?? '')));
  const title = w.supporters(count);
  const total = { label: w.signatories, value: exactValue(count, 'number') };
  const block: Block =
    items.length > 0 ? { kind: 'profiles', title, items } : { kind: 'figures', title, items: [total] };
  const source = w.signed(named.length > shown.length ? shown.length : null);
  const notes = sentences(title, items.length > 0 ? w.among(namesOf(items)) : w.signed(null));
  return [
    { key: 'supporters', slide: { ...blockSlide(block), source, role: 'supporters' }, minutes: 1, notes },
  ];
}
