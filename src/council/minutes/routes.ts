import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { convocationPermissions, recordPermissions } from '../core/permissions.ts';
import { adoptionCorrection, adoptionForm } from './adoption.page.tsx';
import { downloadMinutesPdf, downloadMinutesRtf } from './download.page.ts';
import { postItemRecord, showItemRecord } from './item.page.tsx';
import { postSettling, postSignature, postWriteUp, showMinutes } from './minutes.page.tsx';
import { secretariesForm } from './secretaries.page.tsx';
import { postSubmission } from './submission.page.tsx';

const prepare = those(convocationPermissions, 'sitting.prepare');
const secretaries = those(recordPermissions, 'secretaries.name');
const write = those(recordPermissions, 'minutes.write');
const adopt = those(recordPermissions, 'minutes.adopt');

export const minutesRoutes: readonly Route[] = [
  ...form('/conseil/seances/:slug/secretaires', secretaries, secretariesForm),
  // The desk reads the draft, everybody the published minutes: whose it is, is the screen's business.
  at('GET', '/conseil/seances/:slug/proces-verbal', everybody(), showMinutes),
  at('POST', '/conseil/seances/:slug/proces-verbal', write, postWriteUp),
  at('GET', '/conseil/seances/:slug/proces-verbal.pdf', everybody(), downloadMinutesPdf),
  at('GET', '/conseil/seances/:slug/proces-verbal.rtf', everybody(), downloadMinutesRtf),
  at('GET', '/conseil/seances/:slug/proces-verbal/points/:rank', write, showItemRecord),
  at('POST', '/conseil/seances/:slug/proces-verbal/points/:rank', write, postItemRecord),
  at('POST', '/conseil/seances/:slug/proces-verbal/projet', write, postSettling),
  at('POST', '/conseil/seances/:slug/preparation/proces-verbal', prepare, postSubmission),
  ...form('/conseil/seances/:slug/proces-verbal/approbation', adopt, adoptionForm),
  ...form('/conseil/seances/:slug/proces-verbal/correction', adopt, adoptionCorrection),
  at('POST', '/conseil/seances/:slug/proces-verbal/signatures', adopt, postSignature),
];
