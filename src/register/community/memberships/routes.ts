import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { unstoredImportRoutes } from '#kit/imports/unstored-routes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { displayForm, membershipForm, savedMembershipForms, showReceipt } from './forms.page.tsx';
import { membersImport } from './import.page.tsx';
import { paymentForm, savedPaymentForms } from './payments/page.tsx';
import { membersPath } from './rules.ts';

const edit = those(registerPermissions, 'actor.edit');

export const membershipRoutes: readonly Route[] = [
  ...unstoredImportRoutes(`${membersPath}/import`, edit, membersImport),
  ...form(`${membersPath}/affichage`, edit, displayForm),
  ...form(`${membersPath}/nouvelle`, edit, membershipForm),
  ...form(`${membersPath}/:id/paiements/nouveau`, edit, paymentForm),
  ...form(`${membersPath}/:id/paiements/:payment`, edit, savedPaymentForms),
  at('GET', `${membersPath}/:id/recu`, edit, showReceipt),
  ...form(`${membersPath}/:id`, edit, savedMembershipForms),
];
