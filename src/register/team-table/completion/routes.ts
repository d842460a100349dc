import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { registerPermissions, taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { layerAcceptance, layerWithdrawal } from './layers.page.tsx';
import { completionForm } from './page.tsx';

const keepTaxonomy = those(taxonomyPermissions, 'taxonomy.keep');

export const completionRoutes: readonly Route[] = [
  ...form(completionPath, those(registerPermissions, 'actor.edit'), completionForm),
  at('POST', `${completionPath}/familles`, keepTaxonomy, layerAcceptance.postOn(completionForm.show)),
  at('POST', `${completionPath}/familles/retrait`, keepTaxonomy, layerWithdrawal.postOn(completionForm.show)),
];
