import { callsMenu } from '#app/call-kinds.ts';
import { workspace as champions } from '#champions/overview/overview.page.tsx';
import { companyWorkspace } from '#company/home/workspace.page.ts';
import { convocationWorkspace } from '#council/convocations/workspace.page.ts';
import { workspace as council } from '#council/overview/workspace.page.ts';
import { workspace as events } from '#events/editing/overview.page.tsx';
import { workspace as evidence } from '#evidence/editing/overview.page.tsx';
import { closuresWorkspace } from '#funding/overview/closures.page.ts';
import { workspace as funding } from '#funding/overview/workspace.page.ts';
import { offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { linkScope, scopedPath, scopeKindOfMandate } from '#kit/context/scope.ts';
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import type { SourceWithCards } from '#kit/http/home-cards.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { HomeLine, Link, Task, Tool, WorkspaceSource } from '#kit/http/workspace.ts';
import { councilNoteWorkspace } from '#label/candidature/council-note/workspace.page.ts';
import { draftingWorkspace } from '#label/candidature/drafting/workspace.page.ts';
import { workspace as label } from '#label/overview/workspace.page.ts';
import { awardTerritoriesWorkspace } from '#network/awards/workspace.page.ts';
import { networkWorkspace } from '#network/workspace/workspace.page.ts';
import { workspace as outreach } from '#outreach/overview/overview.page.tsx';
import { placesWorkspace } from '#outreach/review/workspace.page.ts';
import { endingsWorkspace } from '#people/endings/workspace.page.ts';
import { mailWorkspace } from '#people/outbox/failures.page.tsx';
import { mailingsWorkspace } from '#people/outbox/mailings/list.page.tsx';
import { ownMailWorkspace } from '#people/outbox/own-mail.page.tsx';
import { privacyWorkspace } from '#people/privacy/requests.page.tsx';
import { findScope } from '#people/public.ts';
import { webhookWorkspace } from '#people/webhooks/endpoints.page.tsx';
import { teamChanges } from '#people/workspace/changes.queries.ts';
import type { MandateHome } from '#people/workspace/home.component.ts';
import { workspace as people } from '#people/workspace/tools.page.ts';
import { workspace as register } from '#register/directory/workspace/page.ts';
import { workspace as reports } from '#reports/editing/overview.page.tsx';
import { workspace as guides } from '#site/guides/guides.page.tsx';
import { healthWorkspace } from '#site/health/workspace.page.ts';
import { workspace as site } from '#site/workspace/workspace.page.ts';
import { forHosted } from './own-sites.ts';

export const sources: readonly SourceWithCards[] = [
  companyWorkspace,
  forHosted(register),
  forHosted(reports),
  forHosted(callsMenu),
  label,
  draftingWorkspace,
  forHosted(events),
  councilNoteWorkspace,
  council,
  convocationWorkspace,
  funding,
  closuresWorkspace,
  forHosted(site),
  forHosted(champions),
  forHosted(evidence),
  forHosted(placesWorkspace),
  forHosted(outreach),
  networkWorkspace,
  awardTerritoriesWorkspace,
  people,
  healthWorkspace,
  mailWorkspace,
  ownMailWorkspace,
  mailingsWorkspace,
  webhookWorkspace,
  endingsWorkspace,
  privacyWorkspace,
  guides,
];

/** A person under one of their mandates, in its territory or council. */
export interface UnderMandate {
  readonly mandate: Mandate;
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  /** The links whose area is on, with the prefix of that territory or council. */
  prefixed<T extends Link>(links: readonly T[]): T[];
}

export async function underMandate(base: Ctx, person: Viewer, mandate: Mandate): Promise<UnderMandate> {
  const viewer: Viewer = { ...person, acting: mandate };
  const kind = scopeKindOfMandate(mandate);
  const scope = kind && (await findScope(base, kind, mandate.organisationId));
  if (!kind || !scope) return { mandate, ctx: base, viewer, prefixed: (links) => offered(base, links) };
  const linked = linkScope(kind, scope, person.mandates);
  return {
    mandate,
    ctx: { ...base, [kind]: scope },
    viewer,
    prefixed: (links) =>
      offered(base, links).map((one) => ({ ...one, path: scopedPath(kind, linked, one.path) })),
  };
}

export async function readTools(source: WorkspaceSource, under: UnderMandate): Promise<Tool[]> {
  return under.prefixed(await source.tools(under.viewer, under.ctx));
}

export async function readTasks(source: WorkspaceSource, under: UnderMandate): Promise<Task[]> {
  return prefixedWithActions(under, await source.tasks(under.ctx, under.viewer));
}

/** What the first page shows for each of this person's mandates. */
export function homesOf(visit: Visit): Promise<MandateHome[]> {
  const { ctx, viewer } = visit;
  return Promise.all(
    viewer.mandates.map(async (mandate) => readHome(visit, await underMandate(ctx, viewer, mandate))),
  );
}

function visitUnder(visit: Visit, { ctx, viewer, prefixed }: UnderMandate): Visit {
  const label = { fr: '', en: '' };
  const href = (path: string): string => visit.href(prefixed([{ path, label }])[0]?.path ?? path);
  return { ...visit, ctx, viewer, href };
}

function prefixedWithActions<T extends Task | HomeLine>(
  { prefixed }: UnderMandate,
  links: readonly T[],
): T[] {
  return prefixed(links).map((one) => (one.action ? { ...one, action: prefixed([one.action])[0] } : one));
}

async function fromSources<T>(
  read: (source: SourceWithCards) => Promise<readonly T[]> | undefined,
): Promise<T[]> {
  return (await Promise.all(sources.map((source) => read(source) ?? []))).flat();
}

async function readHome(visit: Visit, under: UnderMandate): Promise<MandateHome> {
  const { mandate, ctx, viewer, prefixed } = under;
  const kinds = offered(
    ctx,
    sources.flatMap((source) => source.changes?.(viewer) ?? []),
  );
  const own = visitUnder(visit, under);
  const [tools, tasks, taskRows, firstSteps, figures, cards, lines, decisions, happenings, changes] =
    await Promise.all([
      fromSources((source) => readTools(source, under)),
      fromSources(async (source) => prefixedWithActions(under, await source.tasks(ctx, viewer, true))),
      fromSources((source) => source.taskRows?.(own)),
      fromSources((source) => source.firstSteps?.(ctx, viewer)),
      fromSources((source) => source.figures?.(ctx, viewer)),
      fromSources((source) => source.cards?.(own)),
      fromSources((source) => source.lines?.(ctx, viewer)),
      fromSources((source) => source.decisions?.(ctx, viewer)),
      fromSources((source) => source.happenings?.(ctx, viewer)),
      kinds.length === 0 ? null : teamChanges(ctx, mandate.organisationId, kinds),
    ]);
  return {
    mandate,
    tools,
    tasks,
    taskRows,
    summaries: await fromSources((source) => source.summaries?.(own)),
    cards,
    lines: prefixedWithActions(under, lines),
    firstSteps: prefixed(firstSteps),
    figures: prefixed(figures),
    decisions: prefixed(decisions),
    happenings: prefixed(happenings),
    changes: changes && prefixed(changes),
  };
}
