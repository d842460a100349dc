// What the company's own page adds to its public one.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Route } from '#kit/http/route.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { shownActor } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { companiesOf } from '#register/community/companies/company.queries.ts';
import { companyPath, companyPermissions } from '#register/community/companies/company.rules.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { removeLinks } from './edit.actions.ts';
import { ownPageWords } from './messages.ts';
import { readOwnAdditions } from './queries.ts';
import { hostOf, ownPageTab } from './rules.ts';

/** Where this reader edits the page; null unless it is one of their companies. */
export async function ownPagePath({ ctx, viewer }: Visit, slug: string): Promise<string | null> {
  const company = (await companiesOf(ctx, viewer)).find((one) => one.slugs.includes(slug));
  return company ? companyPath(company, ownPageTab) : null;
}

const teamOrCompany = {
  'actor.edit': [...registerPermissions['actor.edit'], ...companyPermissions['company.read']],
} as const;

/** The team's forms for a profile and its logo lead the company's own people to their tab. */
export function leadingToOwnPage(route: Route): Route {
  if (route.method !== 'GET' || !/^\/acteurs\/:slug\/(modifier|logo)$/.test(route.path)) return route;
  const screen: Screen = async (visit) => {
    if (may(visit.viewer, registerPermissions, 'actor.edit')) return route.screen(visit);
    const path = await ownPagePath(visit, visit.params['slug'] ?? '');
    if (path === null) throw new Stop('FORBIDDEN');
    return redirect(visit, path);
  };
  return { ...route, gate: those(teamOrCompany, 'actor.edit'), screen };
}

/** The company's own people need no claim link. A post that can send one still does. */
export function skippingClaim(route: Route): Route {
  if (route.path !== '/acteurs/:slug/revendication') return route;
  const screen: Screen = async (visit) => {
    const path = await ownPagePath(visit, visit.params['slug'] ?? '');
    if (path === null) return route.screen(visit);
    const answer = route.method === 'POST' ? await route.screen(visit) : null;
    return answer && answer.status !== 422 ? answer : redirect(visit, path);
  };
  return { ...route, screen };
}

/** POST /acteurs/:slug/autres-liens/retrait */
export const linksRemoval: DeclaredForm<{ readonly slug: string }> = fieldForm({
  load: (visit: Visit) => {
    actingOf(visit);
    return { slug: visit.params['slug'] ?? '' };
  },
  form: ({ lang }, { slug }) => ({
    path: `/acteurs/${slug}/autres-liens/retrait`,
    button: { label: ownPageWords.removeLinks[lang], kind: 'quiet' },
  }),
  act: async (visit, { slug }) => removeLinks(visit, found(await shownActor(visit.ctx.db, slug)).id),
  refusals: {},
  back: (_, { slug }) => `/acteurs/${slug}`,
});

export async function ownSections(visit: Visit, slug: string, isTeam: boolean): Promise<VNode> {
  const w = inLang(ownPageWords, visit.lang);
  const { founders, links } = await readOwnAdditions(visit.ctx.db, slug);
  return (
    <>
      {founders.length > 0 && (
        <section aria-labelledby="founders">
          <h2 id="founders">{w.founders}</h2>
          <ul class="profile-chips">
            {founders.map(({ id, name, jobTitle }) => (
              <li key={id}>
                <bdi>{jobTitle ? `${name}, ${jobTitle}` : name}</bdi>{' '}
              </li>
            ))}
          </ul>
        </section>
      )}
      {links.length > 0 && (
        <section aria-labelledby="other-links">
          <h2 id="other-links">{w.links}</h2>
          <ul class="profile-chips">
            {links.map((url) => (
              <li key={url}>
                <a href={url} rel="external nofollow ugc">
                  {links.filter((one) => hostOf(one) === hostOf(url)).length > 1 ? url : hostOf(url)}
                </a>{' '}
              </li>
            ))}
          </ul>
          <p class="profile-more">{w.givenByCompany}</p>
          {isTeam && <linksRemoval.Form visit={visit} thing={{ slug }} />}
        </section>
      )}
    </>
  );
}
