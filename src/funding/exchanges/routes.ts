import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { postLaterDocuments } from './correction.page.tsx';
import {
  postAnswer,
  postClosing,
  postMessage,
  postRepetition,
  postReply,
  postRequest,
  showExchanges,
} from './exchanges.page.tsx';
import { downloadReceipt } from './receipt.page.ts';
import { correctionOrSiretScreens } from './siret.page.ts';

const concerned = those(fundingPermissions, 'applications.list');
const manager = those(fundingPermissions, 'envelope.manage');
const applicant = those(fundingPermissions, 'funding.apply');
const base = '/financements/dossiers/:id';

export const exchangeRoutes: readonly Route[] = [
  at('GET', `${base}/recepisse.pdf`, concerned, downloadReceipt),
  at('GET', `${base}/echanges`, concerned, showExchanges),
  at('POST', `${base}/echanges`, manager, postRequest),
  at('POST', `${base}/echanges/:request`, manager, postRepetition),
  at('POST', `${base}/echanges/:request/cloture`, manager, postClosing),
  at('POST', `${base}/echanges/:request/reponse`, applicant, postAnswer, { upload: true }),
  at('POST', `${base}/messages`, applicant, postMessage),
  at('POST', `${base}/messages/:request`, manager, postReply),
  ...form(`${base}/correction`, applicant, correctionOrSiretScreens),
  at('POST', `${base}/correction/pieces`, applicant, postLaterDocuments, { upload: true }),
];
