import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { downloadCertificate, downloadDocuments } from './download.page.ts';
import { certificateForm, mandateOrPaymentForm, rejectionForm } from './forms.page.tsx';

const payers = those(fundingPermissions, 'orders.answer');
const readers = those(fundingPermissions, 'payments.list');

export const certificateRoutes: readonly Route[] = [
  ...form('/financements/paiements/selection/certificat', payers, certificateForm),
  ...form('/financements/paiements/selection/mandat', payers, mandateOrPaymentForm),
  ...form('/financements/paiements/selection/rejet', payers, rejectionForm),
  at('GET', '/financements/paiements/certificats/:id/certificat.pdf', readers, downloadCertificate),
  at('GET', '/financements/paiements/certificats/:id/pieces.zip', readers, downloadDocuments),
];
