import { templatesPath } from '#intake/public.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { may, type Role, type Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type ChangeKind,
  type Happening,
  type KeyFigure,
  type RecentDecision,
  setting,
  shortcut,
  type Tool,
  tab,
} from '#kit/http/workspace.ts';
import type { SectionName } from '#kit/http/workspace-sections.ts';
import { applicationWords } from '../applications/messages.ts';
import { ownApplications } from '../applications/queries.ts';
import { templateWords } from '../decisions/messages.ts';
import { envelopeFormWords } from '../ledger/messages.ts';
import { awardTotals, isDeclined, stateOf } from '../model/application-state.rules.ts';
import { booksShown } from '../model/envelope.rules.ts';
import {
  applicationPath,
  applicationsPath,
  awardsPath,
  callsPath,
  deMinimisPath,
  factsPath,
  fundingPath,
  paymentsPath,
  statementsPath,
} from '../model/paths.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { decisionWords, toolWords as w } from './workspace.messages.ts';

type Verb = keyof typeof fundingPermissions;

const under = (section: SectionName, path: string, label: Tool['label']): Tool =>
  tab(section, path, label, [path]);

const tools: readonly (readonly [Verb, Tool])[] = [
  ['books.keep', shortcut(`${fundingPath}/enveloppes/nouvelle`, envelopeFormWords.open)],
  ['payments.list', under('envelopes', fundingPath, w.envelopes)],
  ['applications.list', under('applications', applicationsPath, w.applications)],
  ['applications.list', under('applications', awardsPath, applicationWords.awards)],
  ['payments.list', under('payments', paymentsPath, w.payments)],
  ['books.audit', under('payments', statementsPath, w.statements)],
  ['payments.list', under('envelopes', `${fundingPath}/portefeuille`, w.portfolio)],
  ['payments.list', under('envelopes', `${fundingPath}/nature`, w.inKind)],
  ['payments.list', under('reports', `${fundingPath}/rapport`, w.report)],
  ['books.audit', under('reports', `${fundingPath}/verification`, w.verify)],
  ['payments.list', under('reports', `${fundingPath}/exports`, w.exports)],
  ['payments.list', under('reports', deMinimisPath, w.deMinimis)],
  ['envelope.manage', setting(templatesPath, templateWords.templates, templateWords.lead)],
  ['facts.write', under('reports', factsPath, w.facts)],
];

/** Funding is their whole job, so each of its subjects is a menu entry. The other roles get tabs: a team, beside its other applications. */
const fundingRoles: readonly Role[] = ['fund_manager', 'operator', 'auditor', 'beneficiary'];

/** Where funding is one menu entry, its other pages are under « Outils ». */
const usualPaths: readonly string[] = [
  fundingPath,
  applicationsPath,
  awardsPath,
  paymentsPath,
  `${fundingPath}/portefeuille`,
];

export function fundingTools(viewer: Viewer): Tool[] {
  const own = tools.filter(([verb]) => may(viewer, fundingPermissions, verb)).map(([, tool]) => tool);
  if (viewer.mandates.some((one) => fundingRoles.includes(one.role))) return own;
  const isTeam = viewer.acting && scopeKindOfMandate(viewer.acting) === 'territory';
  const section = isTeam ? 'ownApplications' : 'funding';
  return own.map((tool) =>
    tool.kind === 'tab' ? { ...tool, section, isRare: !usualPaths.includes(tool.path) } : tool,
  );
}

/** Of the applications that this mandate filed or oversees. Real and rehearsal amounts are never added together. */
export async function fundingFigures(ctx: Ctx, viewer: Viewer): Promise<KeyFigure[]> {
  const { acting } = viewer;
  if (!acting || !may(viewer, fundingPermissions, 'applications.list')) return [];
  const all = await ownApplications({
    ctx,
    viewer: { ...viewer, mandates: [acting] },
    today: civilDay(ctx.now()),
    publicUrl: null,
  });
  if (all.length === 0 && !fundingRoles.includes(acting.role)) return [];
  const standing = booksShown(
    null,
    all.map((one) => one.call.envelope),
  );
  const applications = all.filter((one) => one.call.envelope.standing === standing);
  const states = applications.map(stateOf);
  const count = (...wanted: readonly string[]): number => states.filter((one) => wanted.includes(one)).length;
  const paid = sumCents(applications.map((one) => awardTotals(one).paid));
  return [
    {
      path: applicationsPath,
      label: w.pending,
      value: count('filed', 'proposed'),
      partOf: acting.role === 'beneficiary' ? 'own pending applications' : undefined,
    },
    { path: applicationsPath, label: w.running, value: count('awarded', 'running') },
    {
      path: applicationsPath,
      label: standing === 'real' ? w.paid : w.rehearsal,
      value: { fr: formatAmount(paid, 'fr'), en: formatAmount(paid, 'en') },
    },
  ];
}

const recentDays = 90;
const filedShown = 4;
const hasApplied = { fr: 'a demandé un financement', en: 'applied for funding' };

/** The last applications that came in to the calls that this mandate oversees. */
export async function fundingHappenings(ctx: Ctx, viewer: Viewer): Promise<Happening[]> {
  const { acting } = viewer;
  if (!acting || !may(viewer, fundingPermissions, 'applications.list')) return [];
  if (may(viewer, fundingPermissions, 'funding.apply')) return [];
  const today = civilDay(ctx.now());
  const since = addDays(today, -recentDays);
  return (await ownApplications({ ctx, viewer: { ...viewer, mandates: [acting] }, today, publicUrl: null }))
    .filter((one) => one.filedOn >= since)
    .sort((a, b) => b.serial - a.serial)
    .slice(0, filedShown)
    .map(({ id, organisationName: name, filedOn }) => ({
      path: applicationPath(id),
      name: { fr: name, en: name },
      label: hasApplied,
      day: filedOn,
      icon: 'euro',
    }));
}

/** The awards, refusals and withdrawals of a refusal that the acting mandate's organisation got lately. */
export async function fundingDecisions(ctx: Ctx, viewer: Viewer): Promise<RecentDecision[]> {
  const { acting } = viewer;
  if (!acting || !may(viewer, fundingPermissions, 'funding.apply')) return [];
  const today = civilDay(ctx.now());
  const since = addDays(today, -recentDays);
  const own = await ownApplications({
    ctx,
    viewer: { ...viewer, mandates: [acting] },
    today,
    publicUrl: null,
  });
  return own.flatMap((application) => {
    const { id, title, decision, withdrawnRefusals, entries } = application;
    const release = stateOf(application) === 'cancelled' ? entries.at(-1) : undefined;
    const day = (release ?? decision ?? withdrawnRefusals.at(-1))?.day;
    if (!day || day < since || decision?.outcome === 'withdrawn') return [];
    const ending = isDeclined(application) ? 'declined' : 'cancelled';
    const { fr, en } = decisionWords[release ? ending : (decision?.outcome ?? 'refusalWithdrawn')];
    return {
      path: applicationPath(id),
      label: { fr: `${fr} : ${title}`, en: `${en}: ${title}` },
      day,
    };
  });
}

export function fundingChanges(viewer: Viewer): ChangeKind[] {
  if (!may(viewer, fundingPermissions, 'orders.answer')) return [];
  return [
    { event: 'envelope.opened', path: fundingPath, label: { fr: 'Fonds créé', en: 'Fund created' } },
    {
      event: 'funding_call.published',
      path: callsPath,
      label: { fr: 'Appel à projets publié', en: 'Funding call published' },
    },
    {
      event: 'order.prepared',
      path: paymentsPath,
      label: { fr: 'Ordre de paiement préparé', en: 'Payment order prepared' },
    },
    {
      event: 'order.approved',
      path: paymentsPath,
      label: { fr: 'Ordre de paiement approuvé', en: 'Payment order approved' },
    },
    {
      event: 'orders.sent',
      path: paymentsPath,
      label: { fr: 'Fichier de virements créé', en: 'Bank transfer file created' },
    },
    {
      event: 'payment.confirmed',
      path: paymentsPath,
      label: { fr: 'Paiement confirmé', en: 'Payment confirmed' },
    },
  ];
}
