import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { bulkForm, organisationsForm } from '#register/community/memberships/bulk.page.tsx';
import { undoForm as membersUndoForm } from '#register/community/memberships/list.page.tsx';
import { membersPath } from '#register/community/memberships/rules.ts';
import { archiveForm, confirmationForm, restorationForm, tableSelection, valueForm } from './bulk.page.tsx';
import { readGridRows, saveGridCells, undoInGrid } from './grid.page.ts';
import { showHistory, undoForm } from './history.page.tsx';
import { selectionLinksForm } from './links/selection.page.ts';
import { actorTable, selectionTable } from './list.page.tsx';
import { memberList, showMembers } from './members.page.tsx';
import { figureVisibilityForm } from './visibility/figures.page.ts';

const edit = those(registerPermissions, 'actor.edit');

export const tableRoutes: readonly Route[] = [
  ...listRoutes('/territoire/acteurs', {
    readers: edit,
    writers: edit,
    load: actorTable,
    loadNames: selectionTable,
  }),
  at('GET', '/territoire/acteurs/lignes.json', edit, readGridRows),
  at('POST', '/territoire/acteurs/cellules.json', edit, saveGridCells),
  at('POST', '/territoire/acteurs/annulation.json', edit, undoInGrid),
  at('GET', '/territoire/acteurs/historique', edit, showHistory),
  at('POST', '/territoire/acteurs/annulation', edit, undoForm.postOn(showHistory)),
  ...form('/territoire/acteurs/selection/valeur', edit, valueForm),
  ...form('/territoire/acteurs/selection/confirmation', edit, confirmationForm),
  ...form('/territoire/acteurs/selection/liens', edit, selectionLinksForm),
  ...form('/territoire/acteurs/selection/chiffres', edit, figureVisibilityForm),
  ...form('/territoire/acteurs/selection/adhesion', edit, organisationsForm(tableSelection)),
  ...form('/territoire/acteurs/selection/archivage', edit, archiveForm),
  ...form('/territoire/archives/selection/restauration', edit, restorationForm),
  ...listRoutes(membersPath, { readers: edit, writers: edit, load: memberList }),
  ...form(`${membersPath}/selection/paiement`, edit, bulkForm('markPaid', memberList)),
  ...form(`${membersPath}/selection/renouvellement`, edit, bulkForm('renew', memberList)),
  ...form(`${membersPath}/selection/suppression`, edit, bulkForm('delete', memberList)),
  at(
    'POST',
    `${membersPath}/annulation`,
    edit,
    membersUndoForm.postOn((visit) => showMembers(visit)),
  ),
];
