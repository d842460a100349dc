import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { frameWords } from '#kit/http/messages.ts';
import { setting, shortcut, type Tool, tab, type WorkspaceSource } from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { directoryPermissions, peoplePermissions } from '../core/permissions.ts';
import { functionWords } from '../functions/messages.ts';
import { handoverWords } from '../handover/messages.ts';
import { letterheadWords } from '../letterhead/messages.ts';
import { letterheadPath } from '../letterhead/rules.ts';
import { colleaguesPath, handoverPermissions } from '../mandates/handover.rules.ts';
import { mandateWords } from '../mandates/messages.ts';
import { passkeyAdminWords } from '../passkeys/messages.ts';
import { passkeyAdminPath } from '../passkeys/rules.ts';
import { workspaceWords as w } from './messages.ts';

export const workspace: WorkspaceSource = {
  tools,
  tasks: async () => [],
  changes: (viewer) =>
    may(viewer, peoplePermissions, 'mandates.list')
      ? [
          { event: 'mandate.granted', path: '/mandats', label: { fr: 'Rôle attribué', en: 'Role assigned' } },
          { event: 'mandate.ended', path: '/mandats', label: { fr: 'Rôle retiré', en: 'Role removed' } },
        ]
      : [],
};

function tools(viewer: Viewer, ctx: Ctx): Tool[] {
  const listsMandates = may(viewer, peoplePermissions, 'mandates.list');
  const { organisationSlug = '', organisationName = '' } = viewer.acting ?? {};
  const isInTeam = viewer.mandates.some((one) => scopeKindOfMandate(one) === 'territory');
  const paysOrSigns = hasArea(ctx, 'funding') || hasArea(ctx, 'labels');
  const { about } = letterheadWords;
  const letterhead = setting(letterheadPath(organisationSlug), letterheadWords.title, {
    fr: about.fr(organisationName),
    en: about.en(organisationName),
  });
  const offers: readonly (readonly [shown: boolean, tool: Tool])[] = [
    [listsMandates, shortcut('/mandats/nouveau', mandateWords.invite)],
    [listsMandates, setting('/mandats', w.users, w.usersAbout)],
    [
      may(viewer, handoverPermissions, 'files.hand_over'),
      setting(colleaguesPath, handoverWords.title, handoverWords.about),
    ],
    [!isInTeam && may(viewer, peoplePermissions, 'mandate.keep'), tab('users', '/mandats', w.users)],
    [
      may(viewer, peoplePermissions, 'organisation.add'),
      setting('/mandats/organisation', mandateWords.addOrganisation, w.addOrganisationAbout),
    ],
    [
      may(viewer, directoryPermissions, 'organisation.rename'),
      setting('/mandats/organisation/nom', mandateWords.rename, w.renameAbout),
    ],
    [
      may(viewer, peoplePermissions, 'organisation.add'),
      setting('/mandats/organisation/type', mandateWords.correctKind, w.correctKindAbout),
    ],
    [
      may(viewer, directoryPermissions, 'letterhead.edit'),
      // The instance issues only the programme's documents.
      viewer.acting?.role === 'administrator' ? { ...letterhead, area: 'programme' } : letterhead,
    ],
    [
      paysOrSigns && may(viewer, peoplePermissions, 'passkeys.manage'),
      setting(passkeyAdminPath, passkeyAdminWords.title, w.passkeysAbout),
    ],
    [
      may(viewer, directoryPermissions, 'function.edit'),
      setting('/mandats/fonctions', functionWords.title, w.functionsAbout),
    ],
    [viewer.acting?.role === 'auditor', tab('journal', '/journal', sections.journal.label, ['/journal'])],
    [
      ['administrator', 'operator'].includes(viewer.acting?.role ?? ''),
      { ...setting('/journal', frameWords.journal, w.journalAbout), covers: ['/journal'] },
    ],
  ];
  return offers.filter(([shown]) => shown).map(([, tool]) => tool);
}
