import { exampleId } from '#kit/base/ids.ts';

export const fundingSamples: Readonly<Record<string, string | null>> = {
  // Open at one moment only, or made with an id of their own: src/funding/decisions has their stories.
  '/financements/dossiers/:id/exemplaire': null,
  '/financements/dossiers/:id/controle': null,
  '/financements/dossiers/:id/reexamen': null,
  '/financements/dossiers/:id/documents/:piece/pdf': null,
  '/financements/dossiers/:id/documents/:piece/docx': null,
  '/financements/dossiers/:id/reedition': `/financements/dossiers/${exampleId('application/equity')}/reedition`,
  '/financements/faits/:slug/ajout': '/financements/faits/ticket/ajout',
  '/financements/faits/:slug/modification': '/financements/faits/ticket/modification',
};
