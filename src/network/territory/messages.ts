export const territoryWords = {
  title: { fr: 'Dans le réseau', en: 'In the network' },
  lead: {
    fr: 'Les chiffres publics du territoire, à côté de ceux du territoire médian du réseau.',
    en: 'The territory’s public figures, beside the network’s median.',
  },
  none: { fr: 'Ce territoire ne suit aucun réseau.', en: 'This territory does not follow a network.' },
  figure: { fr: 'Chiffre', en: 'Figure' },
  own: { fr: 'Ce territoire', en: 'This territory' },
  median: { fr: 'Médiane du réseau', en: 'Network median' },
  among: { fr: 'Territoires comptés', en: 'Territories counted' },
  caption: { fr: 'Le territoire et le réseau', en: 'The territory and the network' },
  medianNote: {
    fr: 'La moitié des territoires qui donnent un chiffre sont au-dessus de sa médiane.',
    en: 'Half of the territories that give a figure are above its median.',
  },
  readOn: {
    fr: (name: string, day: string) => `Source : ${name}, lu le ${day}.`,
    en: (name: string, day: string) => `Source: ${name}, read on ${day}.`,
  },
  open: { fr: 'Voir tout le réseau', en: 'See the whole network' },
  results: { fr: 'Les résultats depuis le label', en: 'Results since the label' },
  labelChecked: { fr: 'Label vérifié', en: 'Label checked' },
  labelUnchecked: { fr: 'Label non vérifié', en: 'Label not verified' },
  checkedWith: {
    fr: (name: string, day: string) => `Son attestation, signée par ${name}, était en vigueur le ${day}.`,
    en: (name: string, day: string) => `Its credential, signed by ${name}, was in force on ${day}.`,
  },
  credentialToCome: {
    fr: 'La décision est arrivée, mais pas encore son attestation. Totem la redemande toutes les dix minutes aujourd’hui, et affichera alors le label.',
    en: 'The decision has arrived, but its credential has not yet. Totem asks again every ten minutes today, and will then show the label.',
  },
  notInForce: {
    fr: 'Aucune attestation en vigueur n’a pu être vérifiée pour ce label.',
    en: 'No credential in force could be verified for this label.',
  },
  credential: { fr: 'Voir l’attestation', en: 'View the credential' },
  labelledBy: {
    fr: (office: string) => `Territoire labellisé par ${office}`,
    en: (office: string) => `Label granted by ${office}`,
  },
  since: {
    fr: (date: string, isDay: boolean) => ` depuis ${isDay ? 'le ' : ''}${date}`,
    en: (date: string, isDay: boolean) => ` ${isDay ? 'on' : 'in'} ${date}`,
  },
  until: {
    fr: (date: string, isDay: boolean) => `, jusqu’${isDay ? 'au' : 'en'} ${date}`,
    en: (date: string, _isDay: boolean) => `, valid until ${date}`,
  },
  keptElsewhere: {
    fr: 'Votre annuaire et vos chiffres sont sur votre propre site.',
    en: 'Your directory and your figures are on your own site.',
  },
  checkedOn: { fr: (day: string) => `Label vérifié le ${day}.`, en: (day: string) => `Checked on ${day}.` },
  ownSite: { fr: 'Votre propre site', en: 'Your own site' },
  confirmed: {
    fr: 'Adresse confirmée par la direction du programme.',
    en: 'Address confirmed by the programme office.',
  },
  noAddress: {
    fr: 'La direction du programme n’a confirmé aucune adresse pour votre site.',
    en: 'The programme office has not confirmed an address for your site.',
  },
  followThere: {
    fr: (url: string) =>
      `Sur votre site, ouvrez « Dans le réseau » et suivez ${url} : les appels, la décision et le label y arriveront.`,
    en: (url: string) =>
      `On your site, open “In the network” and follow ${url}: the calls, the decision and the label will arrive there.`,
  },
  otherAddress: { fr: 'Indiquer une autre adresse', en: 'Give another address' },
  hostHere: { fr: 'Tenir notre annuaire ici', en: 'Keep our directory here' },
  hostHint: {
    fr: 'Votre demande est retirée, et les pages de votre territoire sont publiques sur ce site.',
    en: 'Your request is withdrawn, and your territory’s pages are public on this site.',
  },
  keptHere: {
    fr: 'Voir et exporter les organisations saisies ici',
    en: 'View and export the organisations entered here',
  },
  dossierOf: {
    fr: (title: string) => `Votre dossier pour « ${title} »`,
    en: (title: string) => `Your application for “${title}”`,
  },
  dossierHint: {
    fr: 'Il reçoit la décision et les dates du label. Laissez vide si aucun ne correspond.',
    en: 'It receives the decision and the label’s dates. Leave this blank if none matches.',
  },
  saveDossier: { fr: 'Enregistrer le dossier', en: 'Save the application' },
  settings: { fr: 'Lien avec le réseau', en: 'Network connection' },
  notListed: {
    fr: (url: string) =>
      `Pour figurer dans un réseau, envoyez cette adresse à la direction du programme : ${url}`,
    en: (url: string) => `To appear in a network, send this address to the programme office: ${url}`,
  },
  officeAddress: { fr: 'Adresse du site du programme', en: 'Address of the programme’s site' },
  officeHint: {
    fr: 'Totem y lit chaque nuit la page publique du réseau, et n’y envoie rien. La comparaison et le label sont publics sur cette page.',
    en: 'Totem reads the network’s public page there every night, and sends it nothing. The comparison and the label are public on this page.',
  },
  follow: { fr: 'Suivre ce réseau', en: 'Follow this network' },
  leave: { fr: 'Ne plus suivre ce réseau', en: 'Stop following this network' },
  ownAddress: { fr: 'Adresse de votre propre site Totem', en: 'Address of your own Totem site' },
  askHint: {
    fr: 'Si votre annuaire est sur un autre site que celui-ci. La direction du programme le lira une fois la demande acceptée.',
    en: 'If your directory is on a different site from this one. The programme office will read it once it accepts the request.',
  },
  ask: { fr: 'Demander à rejoindre le réseau', en: 'Ask to join the network' },
  asked: {
    fr: (url: string) => `Votre demande pour ${url} attend la réponse de la direction du programme.`,
    en: (url: string) => `Your request for ${url} is waiting for the programme office.`,
  },
} as const;
