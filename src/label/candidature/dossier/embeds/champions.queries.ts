import { type Champion, listCohorts, readChampions, shortened } from '#champions/public.ts';
import { cached } from '#journal/public.ts';
import { counted } from '#kit/base/grammar.ts';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readRanking } from '#register/parts.tsx';
import { keptSectors, mainSector, summaryIn } from '#register/public.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';
import { championFigures, statedCaveat } from './champions.rules.ts';

export const championsId = 'champions';

export const championsWords = {
  title: { fr: 'Les champions du territoire', en: 'The territory’s champions' },
  claim: {
    fr: (count: number) => `Le territoire compte ${counted(count, 'fr', 'champion')}`,
    en: (count: number) => `The territory has ${counted(count, 'en', 'champion')}`,
  },
  funded: { fr: 'Les entreprises qui ont levé le plus de fonds', en: 'The companies that raised the most' },
  order: { fr: 'dans l’ordre des fonds levés', en: 'in order of funds raised' },
  first: {
    fr: (shown: number) => `les ${shown} premières entreprises`,
    en: (shown: number) => `the first ${shown} companies`,
  },
  selected: {
    fr: 'Entreprises de la dernière sélection publiée.',
    en: 'Companies of the latest published selection.',
  },
  listed: { fr: 'Entreprises de l’annuaire.', en: 'Companies of the directory.' },
  method: {
    fr: 'Elles sont en activité et leur fiche est publique. Elles sont classées par le total public des fonds levés depuis leur création, puis par leur dernier effectif public.',
    en: 'They are active and have a public profile. They are ranked by the public total raised since their founding, then by their latest public headcount.',
  },
  directory: { fr: 'Annuaire du territoire', en: 'The territory’s directory' },
} as const;

const [cardsMax, summaryMax, sourcesMax] = [60, 130, 4];

function itemOf(
  champion: Champion,
  sectors: readonly string[],
  lang: Lang,
): AnswerBlock[Lang]['items'][number] {
  const { actor } = champion;
  const summary = summaryIn(actor, lang);
  // Lists often describe a company in English, which a French dossier does not print.
  const text = summary && (lang === 'en' || summary.lang === 'fr') ? summary.text : '';
  return {
    label: actor.name,
    text: [mainSector(actor, sectors)?.name[lang], actor.commune].filter(Boolean).join(' · '),
    value: null,
    note: shortened(text.replace(/\s+/g, ' '), summaryMax),
    figures: championFigures(champion, lang),
  };
}

function sourcesOf(champions: readonly Champion[]): string[] {
  const figures = champions
    .flatMap(({ headlines }) => [headlines.round, headlines.headcount])
    .flatMap(({ stated, facts }) => [...(stated ? [stated] : []), ...facts]);
  return [...new Set(figures.map(({ source }) => source.title))].sort().slice(0, sourcesMax);
}

/** The first `most` champions by rank, as the public sees them. Without a published selection, the best-funded companies. */
async function readLeaders(
  reader: Ctx,
  most: number,
  isExplained = false,
): Promise<{ block: AnswerBlock; hasChampions: boolean } | null> {
  const ctx = { ...reader, seesTeamOnly: false };
  const day = civilDay(ctx.now());
  const { companies, hasChampions, perimeter } = await readRanking(ctx);
  const slugs = companies.slice(0, most);
  const read = new Map((await readChampions(ctx, slugs, day)).map((one) => [one.actor.slug, one]));
  const champions = slugs.flatMap((slug) => read.get(slug) ?? []);
  if (champions.length === 0) return null;
  const cohort = hasChampions
    ? (await listCohorts(ctx)).find((one) => one.owner.id === ctx.territory?.id)
    : null;
  const sectors = await keptSectors(ctx);
  const w = championsWords;
  const isRanked = champions.some(({ headlines }) => headlines.round.quantity !== null);
  const isCut = champions.length < companies.length;
  const texts = (lang: Lang): AnswerBlock[Lang] => ({
    title: (hasChampions ? w.title : w.funded)[lang],
    ...(hasChampions && { claim: w.claim[lang](companies.length) }),
    caption: [isCut && w.first[lang](champions.length), isRanked && w.order[lang]].filter(Boolean).join(', '),
    caveat: statedCaveat(champions, lang, isExplained),
    items: champions.map((one) => itemOf(one, sectors, lang)),
    definition: `${(hasChampions ? w.selected : w.listed)[lang]} ${w.method[lang]}`,
    perimeter: cohort?.owner.name ?? perimeter[lang],
    source: [cohort?.title[lang] ?? w.directory[lang], ...sourcesOf(champions)].join(' · '),
  });
  const logos = champions.map(({ logo }) => (logo ? { sha256: logo.sha256 } : null));
  return {
    hasChampions,
    block: { id: championsId, kind: 'champions', day, fr: texts('fr'), en: texts('en'), logos },
  };
}

export const leadersBlock: typeof readLeaders = cached({
  key: (ctx: Ctx & { places?: unknown }, most: number, isExplained?: boolean) =>
    JSON.stringify([ctx.territory?.id, ctx.places, civilDay(ctx.now()), most, isExplained]),
  load: readLeaders,
});

/** Null until the territory has published a selection. */
export async function championsBlock(ctx: Ctx): Promise<AnswerBlock | null> {
  const leaders = await leadersBlock(ctx, cardsMax);
  return leaders?.hasChampions ? leaders.block : null;
}
