import type { Ctx } from '#kit/context/ctx.ts';
import type { HomeLine, Task } from '#kit/http/workspace.ts';
import { externalApplications } from '#label/public.ts';
import { ownSites } from '#people/public.ts';
import { siteOfApplicant } from '../members/applicants.queries.ts';
import { ownNetworkPath } from '../model/member.rules.ts';
import { territoryWords } from '../territory/messages.ts';
import { type Office, ownApplications } from '../territory/rules.ts';
import { taskWords } from './messages.ts';

/** On the office's site: whether the address of the team's own is confirmed. */
export async function ownSiteLines(ctx: Ctx): Promise<HomeLine[]> {
  if (!ctx.territory || !(await ownSites(ctx)).has(ctx.territory.id)) return [];
  const site = await siteOfApplicant(ctx, ctx.territory.id);
  const line = { card: territoryWords.ownSite, path: ownNetworkPath };
  if (!site?.url) return [{ ...line, label: territoryWords.otherAddress, detail: territoryWords.noAddress }];
  const detail = site.state === 'active' ? territoryWords.confirmed : taskWords.unconfirmed;
  return [{ ...line, label: { fr: site.url, en: site.url }, detail }];
}

/** A label has arrived, and Totem cannot tell which dossier it answers. */
export async function dossierTasks(ctx: Ctx, office: Office): Promise<Task[]> {
  const labels = ownApplications(office).filter((one) => one.decision === 'awarded' && one.renews === null);
  if (labels.length === 0) return [];
  const dossiers = (await externalApplications(ctx, [office.territoryId])).filter((one) => !one.isDeleted);
  const isUnknown = dossiers.length > 0 && dossiers.every((one) => one.office_slug === null);
  return isUnknown ? [{ path: `${ownNetworkPath}#lien`, label: taskWords.chooseDossier, due: null }] : [];
}
