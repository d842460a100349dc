import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope } from '#people/public.ts';
import { delegatePickPath, invitationPickPath, someLackAccess } from '#register/public.ts';
import { announcementPath, type Cohort, newsParameter } from '../core/cohort.rules.ts';
import { cohortWords } from './messages.ts';
import { ChampionPicture } from './picture.component.tsx';
import { findCohort } from './queries.ts';

const picturesShown = 3;

/** What the owner can do with a published cohort. The first step that remains is the dark button. */
export async function nextSteps(visit: Visit, cohort: Cohort): Promise<VNode> {
  const { ctx, lang, url, site } = visit;
  const w = inLang(cohortWords, lang);
  const members = (await findCohort(ctx, cohort.slug))?.members ?? [];
  const isTeam = cohort.owner.kind === 'territory';
  const post = /^[a-z0-9-]+$/.exec(url.searchParams.get(newsParameter) ?? '')?.[0];
  const selection = `?selection=tout&champion=${cohort.slug}`;
  const ids = members.map((one) => one.actorId);
  const territory = isTeam && (await findScope(ctx, 'territory', cohort.owner.id));
  const invites = territory && (await someLackAccess({ ...ctx, territory }, ids));
  const mission = isTeam ? delegatePickPath + selection : '/international';
  const steps = [
    !post &&
      (isTeam || !site.identity.territoryId) && {
        path: `/actualites/nouvelle/${cohort.slug}`,
        label: w.writeNews,
      },
    invites && { path: invitationPickPath + selection, label: w.invite },
    { path: mission, label: w.takeAbroad },
    { path: announcementPath(cohort), label: w.picturesAndBadges },
    post && { path: `/actualites/${post}`, label: w.newsPublished },
  ].flatMap((step) => (step && isOffered(ctx, step) ? step : []));
  return (
    <section class="panel stack no-print" aria-labelledby="annonce">
      <h2 id="annonce">{w.announce}</h2>
      <p class="row champion-steps">
        {steps.map(({ path, label }, rank) => (
          <a key={path} class="button" data-kind={rank > 0 ? 'secondary' : undefined} href={visit.href(path)}>
            {label}
          </a>
        ))}
      </p>
      <div class="champion-pictures">
        {members.slice(0, picturesShown).map((member) => (
          <ChampionPicture key={member.slug} visit={visit} cohort={cohort} member={member} />
        ))}
      </div>
    </section>
  );
}
