import { exampleId } from '#kit/base/ids.ts';

const call = '/financements/appels/evenements-a-l-etranger-repetition';

export const fundingSamples: Readonly<Record<string, string | null>> = {
  '/financements/appels/:slug/modification': `${call}/modification`,
  '/financements/appels/:slug/rapport': `${call}/rapport`,
  '/financements/appels/:slug/questionnaire': `${call}/questionnaire`,
  '/financements/appels/:slug/reglement': `${call}/reglement`,
  '/financements/appels/:slug/reglement.pdf': null,
  '/financements/appels/:slug/inscription': `${call}/inscription`,
  '/financements/appels/:slug/equipe': `${call}/equipe`,
  '/financements/appels/:slug/depot-tardif': `${call}/depot-tardif`,
  '/financements/dossiers/:id/recepisse.pdf': null,
  '/financements/dossiers/:id/demande.pdf': null,
  '/financements/paiements/fichiers/:id/remplacement': null,
  // The example has no draft, no pending sign-up and no application of a territory's lead.
  '/financements/dossiers/:id/echanges': null,
  '/financements/dossiers/:id/correction': null,
  '/financements/brouillons/:id': null,
  '/financements/brouillons/:id/pieces/:piece': null,
  '/financements/inscriptions/:token': null,
  '/inscriptions/:token': null,
  // Open at one moment only, or made with an id of their own: the stories of agreements and decisions open them.
  '/financements/dossiers/:id/exemplaire': null,
  '/financements/dossiers/:id/exemplaire-recu': null,
  '/financements/dossiers/:id/controle': null,
  '/financements/dossiers/:id/reexamen': null,
  '/financements/dossiers/:id/documents/:piece/pdf': null,
  '/financements/dossiers/:id/documents/:piece/docx': null,
  '/financements/decisions/:id': null,
  '/financements/modeles/:id': null,
  '/financements/dossiers/selection/attribution':
    '/financements/dossiers/selection/attribution?selection=tout',
  '/financements/paiements/selection': '/financements/paiements/selection?act=ordre&selection=tout',
  '/financements/dossiers/selection/refus': '/financements/dossiers/selection/refus?selection=tout',
  '/financements/dossiers/selection/retrait-refus':
    '/financements/dossiers/selection/retrait-refus?selection=tout',
  '/financements/dossiers/:id/retrait-refus': null,
  '/financements/dossiers/:id/parties': `/financements/dossiers/${exampleId('application/equity')}/parties`,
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
  '/financements/dossiers/:id/de-minimis/calcul': `/financements/dossiers/${exampleId('application/filed')}/de-minimis/calcul`,
  '/financements/dossiers/:id/de-minimis': `/financements/dossiers/${exampleId('application/filed')}/de-minimis`,
};
