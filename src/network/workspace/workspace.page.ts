import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type HomeLine, type Task, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { historyPath, readTerritories, territoryDoubts } from '#label/public.ts';
import { ownSites } from '#people/public.ts';
import { historyWords } from '../history/messages.ts';
import { memberPath } from '../members/list.page.tsx';
import { memberWords } from '../members/messages.ts';
import { listMembers } from '../members/queries.ts';
import { statusOf } from '../members/status.rules.ts';
import { yearWords } from '../members/years.messages.ts';
import { yearsToPublishAgain } from '../members/years.queries.ts';
import { yearsPath } from '../members/years.rules.ts';
import { comparisonPath, membersPath, ownNetworkPath } from '../model/member.rules.ts';
import { networkWords } from '../model/messages.ts';
import { networkPermissions } from '../model/permissions.ts';
import { comparisonWords } from '../national/messages.ts';
import { territoryWords } from '../territory/messages.ts';
import { findOffice } from '../territory/queries.ts';
import { taskWords } from './messages.ts';
import { dossierTasks, ownSiteLines } from './territory.page.ts';

async function officeTasks(ctx: Ctx): Promise<Task[]> {
  const byStatus = Map.groupBy(await listMembers(ctx), (one) => statusOf(one, civilDay(ctx.now())));
  return (['asked', 'key', 'stale'] as const).flatMap((status) => {
    const members = byStatus.get(status) ?? [];
    const [first] = members;
    if (!first) return [];
    const count = members.length;
    const label: Said = { fr: taskWords[status].fr(count), en: taskWords[status].en(count) };
    const path = count === 1 ? memberPath(first.id) : `${membersPath}?etat=${status}`;
    return { path, label, count, due: null };
  });
}

async function historyTasks(ctx: Ctx): Promise<Task[]> {
  const count = territoryDoubts(await readTerritories(ctx)).size;
  const label: Said = { fr: historyWords.task.fr(count), en: historyWords.task.en(count) };
  return count === 0 ? [] : [{ path: historyPath, label, count, due: null }];
}

async function correctionTasks(ctx: Ctx): Promise<Task[]> {
  const years = (await yearsToPublishAgain(ctx)).join(', ');
  const label: Said = { fr: yearWords.toPublish.fr(years), en: yearWords.toPublish.en(years) };
  return years === '' ? [] : [{ path: yearsPath, label, due: null }];
}

async function officeLines(ctx: Ctx): Promise<HomeLine[]> {
  if ((await listMembers(ctx)).length < 2) return [];
  const { comparison: label, about: detail } = comparisonWords;
  return [{ card: networkWords.network, path: comparisonPath, label, detail }];
}

export const networkWorkspace: WorkspaceSource = {
  dependsOn: ['network', 'label', 'people/organisation'],
  tools: async (viewer, ctx) => {
    if (may(viewer, networkPermissions, 'network.manage'))
      return [
        tab('labels', membersPath, memberWords.title),
        tab('labels', comparisonPath, comparisonWords.tab, [comparisonPath]),
      ];
    if (!may(viewer, networkPermissions, 'network.join')) return [];
    const own = tab('ownApplications', ownNetworkPath, territoryWords.title, [ownNetworkPath]);
    const hasOwnSite = (await ownSites(ctx)).has(ctx.territory?.id ?? '');
    return [hasOwnSite ? own : { ...own, section: 'figures', group: 'reports' }];
  },
  lines: (ctx, viewer) =>
    may(viewer, networkPermissions, 'network.manage') ? officeLines(ctx) : ownSiteLines(ctx),
  tasks: async (ctx, viewer) => {
    if (may(viewer, networkPermissions, 'network.manage'))
      return [...(await officeTasks(ctx)), ...(await historyTasks(ctx)), ...(await correctionTasks(ctx))];
    if (!may(viewer, networkPermissions, 'network.join')) return [];
    const office = await findOffice(ctx, viewer.acting?.organisationId);
    if (office?.offeredKey)
      return [{ path: `${ownNetworkPath}#lien`, label: taskWords.officeKey, due: null }];
    return office ? dossierTasks(ctx, office) : [];
  },
};
