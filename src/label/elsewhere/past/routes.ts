import type { Route } from '#kit/http/route.ts';
import { form, those } from '#kit/http/route-line.ts';
import { storedImportRoutes } from '#kit/imports/stored-routes.tsx';
import { officePermissions } from '../../core/office.permissions.ts';
import { pastCommitmentCorrection, pastLabelCorrection, pastStepCorrection } from './corrections.page.tsx';
import { labelsImport } from './import.page.tsx';
import { pastCandidatureForm, pastCommitmentForm, pastStepForm } from './record.page.tsx';
import { territoriesForm } from './territories.page.ts';

const instructionKeep = those(officePermissions, 'instruction.keep');

export const pastRoutes: readonly Route[] = [
  ...form('/labels/anterieurs', instructionKeep, pastCandidatureForm),
  ...form('/labels/anterieurs/:slug', instructionKeep, pastStepForm),
  ...form('/labels/anterieurs/:slug/engagement', instructionKeep, pastCommitmentForm),
  ...form('/labels/anterieurs/:slug/correction', instructionKeep, pastLabelCorrection),
  ...form('/labels/anterieurs/:slug/etapes/:number', instructionKeep, pastStepCorrection),
  ...form('/labels/anterieurs/:slug/engagements/:id', instructionKeep, pastCommitmentCorrection),
  ...form('/labels/territoires', instructionKeep, territoriesForm),
  ...storedImportRoutes('/labels/imports', instructionKeep, labelsImport),
];
