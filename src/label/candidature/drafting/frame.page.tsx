import type { VNode } from 'preact';
import { hasClosed } from '#intake/public.ts';
import { may } from '#kit/context/viewer.ts';
import { backgroundHeader } from '#kit/http/background-header.ts';
import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { draftDeadline } from '../candidatures/deadline.queries.ts';
import { type Candidature, findCandidature } from '../candidatures/queries.ts';
import { votedNotice } from '../council-note/awaited.component.tsx';
import { draftingWords } from './messages.ts';
import { dossierLinks, opensPage } from './tabs.component.tsx';

const dossierPages = /^\/candidatures\/:slug\/(dossier|depots?|decision|externe|suivi)(\/[^.]*)?$/;

/** Puts the tabs and the deadline on every page of a dossier, from its path, so that a new page cannot lack them. */
export function withDossierBar(route: Route): Route {
  if (!dossierPages.test(route.path) || route.path.includes('/images')) return route;
  return { ...route, screen: async (visit) => route.screen(await framed(route, visit)) };
}

async function framed({ path }: Route, visit: Visit): Promise<Visit> {
  const { ctx, viewer, params, request } = visit;
  if (request.headers.has(backgroundHeader) || !may(viewer, labelPermissions, 'candidature.edit'))
    return visit;
  const candidature = await findCandidature(ctx, params['slug'] ?? '');
  if (!candidature || candidature.organisationId !== viewer.acting?.organisationId) return visit;
  // The follow-up of a label of this site is a public page.
  if (path.includes('/suivi') && !candidature.isExternal) return visit;
  const { tabs, pages } = dossierLinks(visit, candidature);
  const deadline = await deadlineLine(visit, candidature);
  // The document has the outline instead.
  const links = path.endsWith('/questions/:key') ? null : pages;
  const record = {
    tabs,
    notice: await votedNotice(visit, candidature),
    side: (links || deadline) && (
      <div class="panel no-print">
        {links}
        {deadline}
      </div>
    ),
    opens: (crumb: string): boolean => opensPage(visit, crumb),
  };
  return { ...visit, site: { ...visit.site, record } };
}

async function deadlineLine({ ctx, lang }: Visit, candidature: Candidature): Promise<VNode | null> {
  const deadline = await draftDeadline(ctx, candidature);
  if (!deadline) return null;
  const words = hasClosed(deadline, ctx.now()) ? draftingWords.pastDeadline : draftingWords.deadline;
  return <p class="dossier-deadline">{words[lang](deadline.text[lang])}</p>;
}
