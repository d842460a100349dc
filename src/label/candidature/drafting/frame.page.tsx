import type { VNode } from 'preact';
import { hasClosed } from '#intake/public.ts';
import { offered } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { backgroundHeader } from '#kit/http/background-header.ts';
import type { Route } from '#kit/http/route.ts';
import type { RecordTab, Visit } from '#kit/http/visit.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { votedNotice } from '../council-note/awaited.component.tsx';
import { draftingWords } from './messages.ts';
import { isTerritoryPage, stepParameter } from './steps.rules.ts';
import { dossierLinks, inCandidature, opensPage } from './tabs.component.tsx';

const dossierPages = /^\/candidatures\/:slug\/(dossier|depots?|decision|externe|suivi)(\/[^.]*)?$/;

/** Puts the steps and the deadline on every page of a dossier, from its path, so that a new page cannot lack them. */
export function withDossierBar(route: Route): Route {
  if (!dossierPages.test(route.path) || route.path.includes('/images')) return route;
  return { ...route, screen: async (visit) => route.screen(await framed(visit, visit.params['slug'])) };
}

/** The same on a page of the first step, when it was opened from a candidature. */
export function withFirstStep(route: Route): Route {
  if (!isTerritoryPage(route.path)) return route;
  return {
    ...route,
    screen: async (visit) => route.screen(await framed(visit, visit.url.searchParams.get(stepParameter))),
  };
}

async function framed(asked: Visit, slug: string | null | undefined): Promise<Visit> {
  const { ctx, viewer, site, path, request } = asked;
  if (!slug || !/^[\w-]+$/.test(slug) || request.headers.has(backgroundHeader)) return asked;
  const candidature = may(viewer, labelPermissions, 'candidature.edit') && (await findCandidature(ctx, slug));
  if (!candidature || candidature.organisationId !== viewer.acting?.organisationId) return asked;
  // The follow-up of a label of this site is a public page.
  if (path.startsWith(`/candidatures/${slug}/suivi`) && !candidature.isExternal) return asked;
  const visit = inCandidature(asked, candidature);
  const { tabs, pages } = dossierLinks(visit, candidature);
  // A draft's overview has these pages in its menu, and the deadline beside its title.
  const hasBar = path !== `/candidatures/${slug}/dossier` || candidature.state !== 'draft';
  const record = {
    tabs,
    notice: (
      <>
        {hasBar && (await stepBar(visit, candidature, offered(site, pages)))}
        {await votedNotice(visit, candidature)}
      </>
    ),
    opens: (crumb: string): boolean => opensPage(visit, crumb),
  };
  return { ...visit, site: { ...site, record } };
}

async function stepBar(
  visit: Visit,
  candidature: Candidature,
  pages: readonly RecordTab[],
): Promise<VNode | null> {
  const deadline = await deadlineText(visit, candidature);
  if (pages.length < 2 && !deadline) return null;
  return (
    <div class="dossier-bar no-print">
      {pages.length > 1 && (
        <nav class="list-views dossier-pages" aria-label={draftingWords.pages[visit.lang]}>
          <ul class="view-tabs">
            {pages.map(({ path, label, current }) => (
              <li key={path}>
                <a href={visit.href(path)} aria-current={current ? 'page' : undefined}>
                  {label}
                </a>
              </li>
            ))}
          </ul>
        </nav>
      )}
      {deadline && <p class="dossier-deadline">{deadline}</p>}
    </div>
  );
}

export async function deadlineText({ ctx, lang }: Visit, candidature: Candidature): Promise<string | null> {
  const deadline = await draftDeadline(ctx, candidature);
  if (!deadline) return null;
  const words = hasClosed(deadline, ctx.now()) ? draftingWords.pastDeadline : draftingWords.deadline;
  return words[lang](deadline.text[lang]);
}
