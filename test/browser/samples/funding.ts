import { exampleId } from '#kit/base/ids.ts';

export const fundingSamples: Readonly<Record<string, string | null>> = {
  // Open at one moment only, or made with an id of their own: the stories of agreements and decisions open them.
  '/financements/dossiers/:id/exemplaire': null,
  '/financements/dossiers/:id/controle': null,
  '/financements/dossiers/:id/reexamen': null,
  '/financements/dossiers/:id/documents/:piece/pdf': null,
  '/financements/dossiers/:id/documents/:piece/docx': null,
  '/financements/decisions/:id': null,
  '/financements/modeles/:id': null,
  '/financements/dossiers/selection/attribution':
    '/financements/dossiers/selection/attribution?selection=tout',
  '/financements/dossiers/selection/refus': '/financements/dossiers/selection/refus?selection=tout',
  '/financements/dossiers/:id/reedition': `/financements/dossiers/${exampleId('application/equity')}/reedition`,
  '/financements/faits/:slug/ajout': '/financements/faits/ticket/ajout',
  '/financements/faits/:slug/modification': '/financements/faits/ticket/modification',
  '/financements/enveloppes/:slug/paiement': '/financements/enveloppes/acceleration-repetition/paiement',
  '/financements/paiements/certificats/:id/certificat.pdf': null,
  '/financements/paiements/certificats/:id/pieces.zip': null,
  '/financements/de-minimis.xlsx': null,
  '/financements/de-minimis.csv': null,
  '/financements/de-minimis/selection/declaration':
    '/financements/de-minimis/selection/declaration?selection=page',
  '/financements/dossiers/:id/de-minimis': `/financements/dossiers/${exampleId('application/filed')}/de-minimis`,
};
