import { findCohort, listCohorts, shortened } from '#champions/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { actorLogos, listedActors, sectorsOf, summaryIn } from '#register/public.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';

export const championsId = 'champions';

export const championsWords = {
  title: { fr: 'Les champions du territoire', en: 'The territory’s champions' },
  definition: {
    fr: (shown: number, all: number) =>
      `Entreprises de la dernière sélection publiée, par ordre alphabétique : ${shown} sur ${all}.`,
    en: (shown: number, all: number) =>
      `Companies of the latest published selection, in alphabetical order: ${shown} out of ${all}.`,
  },
} as const;

const cardsMax = 60;
const summaryMax = 130;

/** The members of the territory's latest published cohort that have a public profile. */
export async function championsBlock(ctx: Ctx): Promise<AnswerBlock | null> {
  const cohorts = hasArea(ctx, 'champions') ? await listCohorts(ctx) : [];
  const latest = cohorts.find((one) => one.owner.id === ctx.territory?.id);
  const cohort = latest && (await findCohort(ctx, latest.slug));
  if (!cohort || cohort.members.length === 0) return null;
  const slugs = cohort.members.slice(0, cardsMax).map((one) => one.slug);
  const actors = await listedActors(ctx, slugs);
  const logos = await actorLogos(ctx, slugs);
  const texts = (lang: Lang): AnswerBlock[Lang] => ({
    title: championsWords.title[lang],
    items: actors.map((actor) => ({
      label: actor.name,
      text: [sectorsOf(actor)[0]?.name[lang], actor.commune].filter(Boolean).join(' · '),
      value: null,
      note: shortened((summaryIn(actor, lang)?.text ?? '').replace(/\s+/g, ' '), summaryMax),
    })),
    definition: championsWords.definition[lang](
      actors.length,
      Math.max(cohort.selected, cohort.members.length),
    ),
    perimeter: cohort.owner.name,
    source: cohort.title[lang],
  });
  return {
    id: championsId,
    kind: 'champions',
    day: cohort.asOf,
    fr: texts('fr'),
    en: texts('en'),
    logos: actors.map(({ slug }) => {
      const logo = logos.get(slug);
      return logo ? { sha256: logo.sha256 } : null;
    }),
  };
}
