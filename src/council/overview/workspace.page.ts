import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { may, type Role, type Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  type ChangeKind,
  type KeyFigure,
  type Link,
  setting,
  shortcut,
  type Task,
  type Tool,
  tab,
  type WorkspaceSource,
} from '#kit/http/workspace.ts';
import { teamOf } from '#people/public.ts';
import { preparationWords } from '../agenda/messages.ts';
import { assemblyWords, workspaceWords as w } from '../assemblies/messages.ts';
import { assemblyOfOrganisation, listAssemblies } from '../assemblies/queries.ts';
import { convocationPermissions, memberPermissions } from '../core/permissions.ts';
import { numberingWords } from '../deliberations/numbering.messages.ts';
import { profileWords } from '../law/profile.messages.ts';
import type { ProfileName } from '../law/profile.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { legalProfileWords } from '../legal-profile/messages.ts';
import { memberWords } from '../members/messages.ts';
import { findMembers } from '../members/queries.ts';
import { pastWords } from '../past-votes/messages.ts';
import { deadlineWords } from '../publication/messages.ts';
import { sittingDeadlines } from '../publication/queries.ts';
import { rehearsalWords } from '../rehearsal/messages.ts';
import { type BegunRehearsal, begunRehearsals } from '../rehearsal/queries.ts';
import { listPendingSittings, type PendingSitting } from '../sittings/list.queries.ts';
import { addressOf } from '../sittings/request.page.ts';

export const workspace: WorkspaceSource = { dependsOn: ['council'], tools, tasks, figures, changes };

const descriptions = {
  past: {
    fr: 'Ajoutez une délibération votée avant l’ouverture de ce site.',
    en: 'Add a resolution passed before this site opened.',
  },
  groups: {
    fr: 'Présentez au public les groupes politiques de l’assemblée.',
    en: 'Describe the council’s political groups to the public.',
  },
  siret: {
    fr: 'Le SIRET identifie la collectivité dans les données ouvertes.',
    en: 'The SIRET identifies the authority in open data.',
  },
  rehearsal: { fr: 'Exercez-vous avec des membres fictifs.', en: 'Practise with fictitious members.' },
} as const;

const creation: Link = { path: '/conseil/assemblee', label: memberWords.createAssembly };

async function tools(viewer: Viewer, ctx: Ctx): Promise<Tool[]> {
  const { acting } = viewer;
  if (!acting || scopeKindOfMandate(acting) !== 'council') return [];
  const clerk = may(viewer, memberPermissions, 'members.keep');
  const desk = may(viewer, convocationPermissions, 'sitting.prepare');
  const all = await listAssemblies(ctx);
  const own = all.find((one) => one.id === acting.organisationId);
  const sittings = tab('sittings', '/conseil/seances', w.sittings, ['/conseil/seances']);
  if (!own) return clerk ? [sittings, shortcut(creation.path, creation.label)] : [sittings];
  const isPublic = own.openTo === 'everybody';
  const rehearses =
    own.slug.endsWith('-repetition') || all.some((one) => one.slug === `${own.slug}-repetition`);
  const keeps = clerk && isPublic;
  const offers: readonly (readonly [shown: boolean, tool: Tool])[] = [
    [desk, shortcut('/conseil/seances/nouvelle', preparationWords.prepareNew)],
    [desk && isPublic, tab('sittings', '/conseil/echeances', deadlineWords.title)],
    [
      isPublic,
      tab('deliberations', '/conseil/deliberations', assemblyWords.deliberations, ['/conseil/deliberations']),
    ],
    [
      true,
      tab('members', '/conseil/membres', memberWords.title, [
        '/conseil/membres',
        '/conseil/president',
        '/conseil/groupes',
      ]),
    ],
    [true, tab('sittings', '/conseil/regles', profileWords.title)],
    [keeps, setting('/conseil/deliberation-passee', pastWords.deliberationTitle, descriptions.past)],
    [keeps, setting('/conseil/groupes/description', pastWords.groupsTitle, descriptions.groups)],
    [keeps, setting('/conseil/numerotation', numberingWords.title, numberingWords.about)],
    [keeps, setting('/conseil/assemblee/correction', legalProfileWords.title, legalProfileWords.about)],
    [keeps, setting('/conseil/siret', assemblyWords.enterSiret, descriptions.siret)],
    [keeps && !rehearses, setting('/conseil/repetition', rehearsalWords.title, descriptions.rehearsal)],
  ];
  return [sittings, ...offers.filter(([shown]) => shown).map(([, tool]) => tool)];
}

async function figures(ctx: Ctx, { acting, personId }: Viewer): Promise<KeyFigure[]> {
  if (!acting || scopeKindOfMandate(acting) !== 'council') return [];
  const { organisationId } = acting;
  const assembly = await assemblyOfOrganisation(ctx, organisationId);
  const members = assembly && (await findMembers(ctx, { organisationId }));
  if (!assembly || !members) return [];
  const sittings = await listPendingSittings(ctx, assembly.id, personId);
  const closed = sittings.filter((one) => one.state === 'closed').length;
  const drafted = sittings.filter((one) => one.state === 'drafted').length;
  return [
    {
      path: '/conseil/seances',
      label: { fr: 'Séances convoquées ou en cours', en: 'Meetings convened or under way' },
      value: sittings.length - closed - drafted,
    },
    { path: '/conseil/seances', label: { fr: 'Séances tenues', en: 'Meetings held' }, value: closed },
    {
      path: '/conseil/membres',
      label: { fr: 'Membres en exercice', en: 'Members in office' },
      value: members.today.inOffice,
    },
  ];
}

function changes({ acting }: Viewer): ChangeKind[] {
  if (acting?.role !== 'council_secretariat' && acting?.role !== 'council_president') return [];
  const path = '/conseil/seances';
  return [
    { event: 'sitting.convened', path, label: { fr: 'Séance convoquée', en: 'Meeting convened' } },
    { event: 'sitting.cancelled', path, label: { fr: 'Séance annulée', en: 'Meeting cancelled' } },
    { event: 'sitting.closed', path, label: { fr: 'Séance levée', en: 'Meeting closed' } },
    { event: 'minutes.published', path, label: { fr: 'Procès-verbal publié', en: 'Minutes published' } },
    {
      event: 'deliberation.published',
      path: '/conseil/deliberations',
      label: { fr: 'Délibération publiée', en: 'Resolution published' },
    },
    {
      event: 'members.imported',
      path: '/conseil/membres',
      label: { fr: 'Liste des membres importée', en: 'Member list imported' },
    },
  ];
}

async function tasks(ctx: Ctx, viewer: Viewer): Promise<Task[]> {
  const { acting } = viewer;
  if (!acting || scopeKindOfMandate(acting) !== 'council') return [];
  const clerk = acting.role === 'council_secretariat';
  const assembly = await assemblyOfOrganisation(ctx, acting.organisationId);
  if (!assembly) return clerk ? [{ ...creation, due: null }] : [];
  const all = clerk ? await setUpTasks(ctx, acting.organisationId) : [];
  for (const sitting of await listPendingSittings(ctx, assembly.id, viewer.personId)) {
    if (sitting.state !== 'closed') all.push(...untilClosed(sitting, acting.role, assembly.profile));
    else if (clerk) all.push(...(await onceClosed(ctx, sitting, assembly.profile)));
  }
  const rehearsals = await begunRehearsals(ctx, assembly.id);
  return [...all, ...rehearsals.flatMap((one) => rehearsalTasks(one, acting.role))];
}

function rehearsalTasks(rehearsal: BegunRehearsal, role: Role): Task[] {
  const task = (verb: Said, rest: string): Task[] => [
    { path: addressOf(rehearsal, rest), label: about(verb, rehearsal.title), due: null },
  ];
  if (role === 'council_secretariat') return task(w.hold, '/secretariat');
  if (role === 'council_president') return task(w.chair, '/bureau');
  return rehearsal.isOpened ? task(w.attend, '/ma-place') : [];
}

async function setUpTasks(ctx: Ctx, organisationId: string): Promise<Task[]> {
  const members = await findMembers(ctx, { organisationId });
  if (members?.today.inOffice === 0) return [{ path: '/conseil/membres', label: w.enterMembers, due: null }];
  const presided = (await teamOf(ctx, organisationId)).some((one) => one.role === 'council_president');
  const isPublic = (await listAssemblies(ctx)).some(
    (one) => one.id === organisationId && one.openTo === 'everybody',
  );
  return presided || !isPublic ? [] : [{ path: '/conseil/president', label: w.namePresident, due: null }];
}

function untilClosed(sitting: PendingSitting, role: Role, profile: ProfileName): Task[] {
  const day = civilDay(sitting.plannedAt);
  const task = (verb: Said, rest: string, due = day): Task[] => [
    { path: addressOf(sitting, rest), label: about(verb, sitting.title), due },
  ];
  if (sitting.state === 'drafted') {
    const lastDay = addDays(day, -profiles[profile].notice[sitting.notice].clearDays - 1);
    return role === 'council_secretariat' ? task(w.convene, '/preparation', lastDay) : [];
  }
  if (role === 'council_secretariat') return task(w.hold, '/secretariat');
  if (role === 'council_president') return task(w.chair, '/bureau');
  return sitting.state === 'convened' && sitting.awaitsReply
    ? task(w.reply, '/ma-convocation#reading')
    : task(w.attend, '/ma-place');
}

async function onceClosed(ctx: Ctx, sitting: PendingSitting, profile: ProfileName): Promise<Task[]> {
  const path = addressOf(sitting, '/proces-verbal');
  const after = profile === 'association' ? null : await sittingDeadlines(ctx, sitting);
  if (!after) return sitting.awaitsMinutes ? [{ path, label: about(w.draft, sitting.title), due: null }] : [];
  const all: Task[] = [];
  for (const { key, due, metOn } of after.deadlines) {
    if (key === 'minutes_online' && after.minutes !== 'published')
      all.push({
        path: after.minutes === 'settled' ? `${path}/approbation` : path,
        label: about(w[after.minutes], sitting.title),
        due,
      });
    // Only an EPCI has member communes to inform (L5211-40-2 CGCT).
    const informs = key === 'list_to_communes' || key === 'minutes_to_communes';
    if (informs && due && !metOn && !profile.startsWith('commune'))
      all.push({
        path: `/conseil/echeances?seance=${sitting.slug}&envoi=${key}#s-${sitting.slug}`,
        label: about(w[key], sitting.title),
        due,
      });
  }
  const acts = after.acts.filter(
    ({ publicity, isRejected }) => !publicity.publishedAt || !(isRejected || publicity.receivedOn),
  );
  return [
    ...all,
    ...acts.map(({ slug, title, rank, isRejected, publicity }) => ({
      path: `/conseil/deliberations/${slug}/publicite${publicity.publishedAt ? '#transmission' : ''}`,
      label: about(isRejected ? deadlineWords.publish : w.publish, {
        fr: `${title.fr} (${sitting.title.fr}, point ${rank})`,
        en: `${title.en} (${sitting.title.en}, item ${rank})`,
      }),
      due: null,
    })),
  ];
}

function about(verb: Said, title: Said): Said {
  return { fr: `${verb.fr} : ${title.fr}`, en: `${verb.en}: ${title.en}` };
}
