import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { listRoutes } from '#kit/lists/routes.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { paymentsList, showPayments } from './list.page.tsx';
import {
  approveForm,
  confirmForm,
  downloadPaymentFile,
  prepareForm,
  sendForm,
  voidForm,
} from './orders.page.tsx';
import {
  downloadStatement,
  explanationForm,
  showStatement,
  showStatements,
  statementForm,
} from './statements.page.tsx';
import { replaceForm } from './transfer-file.page.tsx';

const who = (verb: keyof typeof fundingPermissions) => those(fundingPermissions, verb);

export const paymentRoutes: readonly Route[] = [
  at('GET', '/financements/paiements', who('payments.list'), showPayments),
  ...listRoutes('/financements/paiements', {
    readers: who('payments.list'),
    writers: who('applicants.write'),
    load: paymentsList,
  }),
  ...form('/financements/paiements/tranches/:id', who('envelope.manage'), prepareForm),
  ...form('/financements/paiements/ordres/:id/approbation', who('orders.answer'), approveForm),
  ...form('/financements/paiements/ordres/:id/confirmation', who('orders.answer'), confirmForm),
  ...form('/financements/paiements/ordres/:id/annulation', who('orders.answer'), voidForm),
  ...form('/financements/paiements/envois/:id', who('orders.answer'), sendForm),
  ...form('/financements/paiements/fichiers/:id/remplacement', who('orders.answer'), replaceForm),
  at('GET', '/financements/paiements/fichiers/:id', who('payments.list'), downloadPaymentFile),
  // Envelopes of several managers may share an account: no manager reads its statements.
  at('GET', '/financements/releves', who('books.audit'), showStatements),
  ...form('/financements/releves/depot', who('books.keep'), statementForm, { job: true }),
  ...form('/financements/releves/lignes/:id', who('books.keep'), explanationForm),
  at('GET', '/financements/releves/:id', who('books.audit'), showStatement),
  at('GET', '/financements/releves/:id/original', who('books.audit'), downloadStatement),
];
