import { byField } from '#kit/forms/declare-form.tsx';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { registerPermissions, taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { addressesForm } from './addresses.page.tsx';
import { contoursForm } from './contours.page.tsx';
import { descriptionForm } from './description.page.ts';
import { mapSettingsForm } from './map.page.tsx';
import { perimeterForm, showPerimeter } from './perimeter.page.tsx';
import { moveForm, restoreForm } from './sector-list.page.tsx';
import { showTaxonomy, subdomainForm, subdomainWithdrawal } from './taxonomy.page.tsx';
import { mergeForm, newKindForm, refileForm, termForm } from './terms.page.tsx';
import { translationsForm } from './translations.page.tsx';

const configure = those(registerPermissions, 'register.configure');
const keepTaxonomy = those(taxonomyPermissions, 'taxonomy.keep');

/** Under /territoire, where no actor's slug can collide with them. */
export const settingsRoutes: readonly Route[] = [
  ...form('/territoire/perimetre/modifier', configure, perimeterForm),
  ...form('/territoire/registre', configure, descriptionForm),
  ...form('/territoire/carte', configure, mapSettingsForm),
  ...form('/territoire/carte/adresses', configure, addressesForm, { job: true }),
  ...form('/territoire/contours', configure, contoursForm, { job: true }),
  at('GET', '/territoire/perimetre', everybody(), showPerimeter, { steady: true }),
  at('GET', '/territoire/taxonomie', everybody(), showTaxonomy),
  at(
    'POST',
    '/territoire/taxonomie',
    keepTaxonomy,
    byField('act', {
      '': subdomainForm.postOn(showTaxonomy),
      move: moveForm.postOn(showTaxonomy),
      restore: restoreForm.postOn(showTaxonomy),
      translations: translationsForm.postOn(showTaxonomy),
    }),
  ),
  ...form('/territoire/taxonomie/types/nouveau', keepTaxonomy, newKindForm),
  ...form('/territoire/taxonomie/:id', keepTaxonomy, termForm),
  at(
    'POST',
    '/territoire/taxonomie/:id/fusion',
    keepTaxonomy,
    byField('act', { '': mergeForm.postOn(termForm.show), refile: refileForm.postOn(termForm.show) }),
  ),
  at('POST', '/territoire/taxonomie/:id/retrait', keepTaxonomy, subdomainWithdrawal.postOn(showTaxonomy)),
];
