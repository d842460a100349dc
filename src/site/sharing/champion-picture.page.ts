import { findCohort } from '#champions/public.ts';
import { found } from '#kit/http/stop.ts';
import { unbreakable } from '#kit/http/typography.ts';
import type { Screen } from '#kit/http/visit.ts';
import { actorLogos, holderOf, listedActors, monogramOf, placeText, sectorsOf } from '#register/public.ts';
import { identityOf, siteState } from '../core/site.queries.ts';
import { shortened } from '../posts/text.rules.ts';
import { drawAward } from './award-image.component.ts';
import { defaultColour, drawnImage, readPicture } from './page.ts';

/** GET /champions/cohortes/:slug/entreprises/:company/champion.png: for a public member of a cohort in force, in its owner's colour. */
export const showChampionPicture: Screen = async (visit) => {
  const { ctx, lang, params } = visit;
  const cohort = found(await findCohort(ctx, params['slug'] ?? ''));
  const asked = await holderOf(ctx, found(/^[a-z0-9-]+$/.exec(params['company'] ?? ''))[0]);
  const { slug, name } = found(cohort.members.find((one) => one.slug === asked));
  const state = await siteState(ctx);
  const territory = state.territories.find((one) => one.id === cohort.owner.id);
  const identity = territory || !state.root ? identityOf(state, territory) : null;
  const actor = found((await listedActors({ db: ctx.db, ...(territory && { territory }) }, [slug]))[0]);
  const texts = {
    title: unbreakable(cohort.title[lang]),
    winner: shortened(name, 90),
    initial: [...monogramOf(name).letters][0] ?? '',
    detail: [sectorsOf(actor)[0]?.name[lang], placeText(actor, lang)].filter(Boolean).join(' · '),
    issuer: shortened(cohort.owner.name, 90),
    colour: identity?.colour ?? defaultColour,
  };
  const logos = { winner: (await actorLogos(ctx, [slug])).get(slug)?.sha256, issuer: identity?.logo?.sha256 };
  const draw = async (): Promise<Buffer | null> => {
    const winnerLogo = await readPicture(visit, logos.winner);
    const issuerLogo = await readPicture(visit, logos.issuer);
    return winnerLogo === 'busy' || issuerLogo === 'busy'
      ? null
      : drawAward({ ...texts, winnerLogo, issuerLogo });
  };
  // Not kept by browsers, so that a logo that was just added shows at once.
  return drawnImage(visit, { texts, logos }, draw, 0);
};
