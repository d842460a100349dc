// The forms of a funding application that carry no marked value, each with its reason.
function because(
  reason: string,
  paths: readonly string[],
  base = '/financements/dossiers/:id/',
): Record<string, string> {
  return Object.fromEntries(paths.map((path) => [`POST ${base}${path}`, reason]));
}

export const otherRoutes: Readonly<Record<string, string>> = {
  ...because('It corrects, or issues again, what a marked form enters.', [
    'correction',
    'correction/pieces',
    'parties',
    'reedition',
  ]),
  ...because(
    'It runs the marked forms on a selection.',
    ['attribution'],
    '/financements/dossiers/selection/',
  ),
  ...because(
    'It awards nothing.',
    ['courriel', 'examen', 'refus', 'retrait-refus'],
    '/financements/dossiers/selection/',
  ),
  ...because('It is correspondence, or the manager’s own work.', [
    'echanges',
    'echanges/:request',
    'echanges/:request/cloture',
    'echanges/:request/reponse',
    'messages',
    'messages/:request',
    'notes',
    'notes/:note',
    'invitation',
    'de-minimis',
    'de-minimis/calcul',
    'valorisation',
  ]),
  ...because('It corrects a contact.', [''], '/financements/dossiers/:id'),
  ...because('It ends an application or an award, or undoes that.', [
    'refus',
    'retrait',
    'retrait-refus',
    'renonciation',
    'desistement',
    'degagement',
    'abandon-avenant',
  ]),
  ...because('It signs the terms, or says where to pay, and changes none of them.', [
    'convention',
    'exemplaire',
    'exemplaire-recu',
    'controle',
    'reexamen',
    'compte',
    'approbation-avenant',
  ]),
  ...because('It reports on an award that is signed.', [
    'rapport',
    'examen',
    'depenses',
    'dispense-rapport',
    'reouverture',
    'start-up',
    'start-up/apercu',
  ]),
  ...because('It takes money back.', [
    'retour',
    'recouvrement',
    'observations',
    'titre',
    'abandon-recouvrement',
    'procedure-collective',
  ]),
};
