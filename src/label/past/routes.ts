import type { Route } from '#kit/http/route.ts';
import { at, form, those } from '#kit/http/route-line.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { pastCommitmentCorrection, pastLabelCorrection, pastStepCorrection } from './corrections.page.tsx';
import {
  abandonment,
  application,
  postColumns,
  showColumns,
  showImport,
  undoing,
  uploadForm,
} from './import.page.tsx';
import { pastCandidatureForm, pastCommitmentForm, pastStepForm } from './record.page.tsx';

const instructionKeep = those(officePermissions, 'instruction.keep');

export const pastRoutes: readonly Route[] = [
  ...form('/labels/anterieurs', instructionKeep, pastCandidatureForm),
  ...form('/labels/anterieurs/:slug', instructionKeep, pastStepForm),
  ...form('/labels/anterieurs/:slug/engagement', instructionKeep, pastCommitmentForm),
  ...form('/labels/anterieurs/:slug/correction', instructionKeep, pastLabelCorrection),
  ...form('/labels/anterieurs/:slug/etapes/:number', instructionKeep, pastStepCorrection),
  ...form('/labels/anterieurs/:slug/engagements/:id', instructionKeep, pastCommitmentCorrection),
  ...form('/labels/imports', instructionKeep, uploadForm),
  at('GET', '/labels/imports/:id', instructionKeep, showImport),
  at('GET', '/labels/imports/:id/colonnes', instructionKeep, showColumns),
  at('POST', '/labels/imports/:id/colonnes', instructionKeep, postColumns),
  at('POST', '/labels/imports/:id/application', instructionKeep, application.postOn(showImport)),
  at('POST', '/labels/imports/:id/abandon', instructionKeep, abandonment.postOn(showImport)),
  at('POST', '/labels/imports/:id/annulation', instructionKeep, undoing.postOn(showImport)),
];
