import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { envelopeCorrection } from './correction.page.ts';
import {
  closingForm,
  endowmentForm,
  managementForm,
  methodForm,
  openingForm,
  reversalForm,
} from './forms.page.tsx';

const operator = those(fundingPermissions, 'books.keep');

export const envelopeRoutes: readonly Route[] = [
  ...form('/financements/enveloppes/nouvelle', operator, openingForm),
  ...form('/financements/enveloppes/:slug/dotation', operator, endowmentForm),
  ...form('/financements/enveloppes/:slug/cloture', operator, closingForm),
  ...form('/financements/enveloppes/:slug/gestion', operator, managementForm),
  ...form('/financements/enveloppes/:slug/paiement', operator, methodForm),
  ...form('/financements/enveloppes/:slug/correction', operator, envelopeCorrection),
  ...form('/financements/ecritures/:id/contrepassation', operator, reversalForm),
];
