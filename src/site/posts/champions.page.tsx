// The form of a news item, filled in with a cohort of champions.
import {
  type Cohort,
  cohortPath,
  findCohort,
  isTeamChoice,
  newsParameter,
  readShowcase,
} from '#champions/public.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Actor, placeText, sectorsOf } from '#register/public.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { sitePath, siteState } from '../core/site.queries.ts';
import { championNewsWords } from './champions.messages.ts';
import { type PreparedPost, postScreens } from './posts.page.tsx';
import { listPosts } from './queries.ts';
import { literal, shortened } from './text.rules.ts';

const namedMax = 50;

/** A summary in the other language is left out. */
function lineOf(actor: Actor, lang: Lang): string {
  const details = [sectorsOf(actor)[0]?.name[lang], placeText(actor, lang)].filter(Boolean).join(', ');
  const summary = actor.summary[lang];
  const about = (details ? ` (${details})` : '') + (summary ? ` – ${shortened(summary, 200)}` : '');
  return `- **${literal(actor.name)}** ${literal(about.trim())}`.trimEnd();
}

function bodyOf(cohort: Cohort, actors: readonly Actor[], url: string, lang: Lang): string {
  const w = inLang(championNewsWords, lang);
  const opening = literal(w.opening(cohort.owner.name, cohort.title[lang]));
  return [
    isTeamChoice(cohort) ? `${opening} ${w.picked}` : opening,
    actors.map((actor) => lineOf(actor, lang)).join('\n'),
    `[${w.link}](${url})`,
  ].join('\n\n');
}

async function prepare({ ctx, viewer, params, site, lang, href }: Visit): Promise<PreparedPost> {
  await requireEditor(ctx, viewer, 'post.write');
  const { members: _, ...cohort } = found(await findCohort(ctx, params['cohort'] ?? ''));
  const { champions } = await readShowcase(ctx, cohort, civilDay(ctx.now()));
  const actors = champions
    .filter((one) => !one.archived)
    .slice(0, namedMax)
    .map((one) => one.actor);
  const path = sitePath(await siteState(ctx), ctx.territory, `/champions?cohort=${cohort.slug}`);
  const title = (one: Lang): string => championNewsWords.title[one](cohort.title[one], cohort.selected);
  const body = (one: Lang): string => bodyOf(cohort, actors, site.publicUrl + addressIn(one, path), one);
  const earlier = (await listPosts(ctx, { limit: 100, state: 'any' })).find((post) =>
    post.body.fr.includes(`${path})`),
  );
  const link = earlier && <a href={href(earlier.path)}>{earlier.title[lang]}</a>;
  return {
    texts: { titleFr: title('fr'), titleEn: title('en'), bodyFr: body('fr'), bodyEn: body('en') },
    notice: link && { kind: 'info', text: [championNewsWords.exists[lang], link] },
    next: (slug) => `${cohortPath(cohort)}?${newsParameter}=${slug}`,
  };
}

/** /actualites/nouvelle/:cohort */
export const championNewsScreens: ActScreens = postScreens(prepare);
