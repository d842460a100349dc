import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { columnForms, type FindRuleSets } from './column.page.tsx';
import { moveForm, newColumnForm, restoreForm, showColumns } from './list.page.tsx';
import { shownColumnsForm } from './shown.page.ts';

const configure = those(registerPermissions, 'register.configure');

export function columnRoutes(findRuleSets: FindRuleSets): Route[] {
  const forms = columnForms(findRuleSets);
  return [
    at('GET', '/territoire/colonnes', configure, showColumns),
    ...form('/territoire/colonnes/nouvelle', configure, newColumnForm),
    ...form('/territoire/colonnes/affichage', configure, shownColumnsForm),
    ...form('/territoire/colonnes/:number', configure, forms.edit),
    ...form('/territoire/colonnes/:number/type', configure, forms.type),
    ...form('/territoire/colonnes/:number/visibilite', configure, forms.visibility),
    ...form('/territoire/colonnes/:number/suppression', configure, forms.removal),
    at('POST', '/territoire/colonnes/:number/ordre', configure, moveForm.postOn(showColumns)),
    at('POST', '/territoire/colonnes/:number/restauration', configure, restoreForm.postOn(showColumns)),
  ];
}
