import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { registerPermissions } from '../core/permissions.ts';
import { bulkForm } from './bulk.page.tsx';
import { displayForm, membershipForm } from './forms.page.tsx';
import { membersImport } from './import.page.tsx';
import { memberList, showMembers, undoForm } from './list.page.tsx';
import { membersPath } from './rules.ts';

const edit = those(registerPermissions, 'actor.edit');

export const membershipRoutes: readonly Route[] = [
  at('GET', membersPath, edit, showMembers),
  ...listRoutes(membersPath, { readers: edit, writers: edit, load: memberList }),
  ...form(`${membersPath}/selection/paiement`, edit, bulkForm('markPaid')),
  ...form(`${membersPath}/selection/renouvellement`, edit, bulkForm('renew')),
  ...form(`${membersPath}/selection/suppression`, edit, bulkForm('delete')),
  at('POST', `${membersPath}/annulation`, edit, undoForm.postOn(showMembers)),
  ...unstoredImportRoutes(`${membersPath}/import`, edit, membersImport),
  ...form(`${membersPath}/affichage`, edit, displayForm),
  ...form(`${membersPath}/nouvelle`, edit, membershipForm),
  ...form(`${membersPath}/:id`, edit, membershipForm),
];
