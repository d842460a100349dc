export const missionWords = {
  leader: { fr: 'Qui dirige l’équipe locale', en: 'Who leads the local team' },
  noLeader: {
    fr: 'La personne qui dirige l’équipe locale n’est pas renseignée.',
    en: 'The local team’s leader has not been entered.',
  },
  name: { fr: 'Nom', en: 'Name' },
  nameHint: {
    fr: 'Ce nom est public dès que la candidature l’est. Prévenez la personne.',
    en: 'This name is public as soon as the application is. Let the person know.',
  },
  role: { fr: 'Fonction', en: 'Job title' },
  since: { fr: 'En poste depuis', en: 'In post since' },
  source: { fr: 'Source', en: 'Source' },
  unknown: { fr: 'non connu', en: 'unknown' },
  building: { fr: 'Le totem et ses occupants', en: 'The building and its occupants' },
  noBuilding: { fr: 'Aucun bâtiment n’est renseigné.', en: 'No building has been entered.' },
  place: { fr: 'Bâtiment', en: 'Building' },
  placeHint: {
    fr: 'Choisissez un lieu public de l’annuaire, après l’y avoir ajouté au besoin. Ses occupants sont les acteurs qui ont un lien « installé à » vers lui.',
    en: 'Choose a public place from the directory, after adding it there if needed. Its occupants are the organisations with a “located at” link to it.',
  },
  addBuilding: { fr: 'Ajouter un bâtiment à l’annuaire', en: 'Add a building to the directory' },
  addOccupant: { fr: 'Ajouter un occupant', en: 'Add an occupant' },
  addOccupantHint: {
    fr: 'Cochez-le dans le tableau, choisissez « Lier à une organisation », puis « installé à » et ce bâtiment.',
    en: 'Tick it in the table, choose “Link to an organisation”, then “located at” and this building.',
  },
  none: { fr: 'Aucun', en: 'None' },
  town: { fr: 'Commune', en: 'Town' },
  opened: { fr: 'Ouverture', en: 'Opened' },
  closed: { fr: 'Fermeture', en: 'Closed' },
  occupants: { fr: (count: number) => `Occupants (${count})`, en: (count: number) => `Occupants (${count})` },
  noOccupants: {
    fr: 'L’annuaire ne lui connaît aucun occupant actuel.',
    en: 'The directory lists no current occupants.',
  },
  arrived: { fr: (date: string) => `arrivée : ${date}`, en: (date: string) => `since ${date}` },
  edit: { fr: 'Renseigner l’équipe locale et son totem', en: 'Edit the local team and its building' },
  resolutions: {
    fr: 'Délibération qui a voté chaque engagement',
    en: 'The resolution that voted each commitment',
  },
  noResolution: { fr: 'Aucune', en: 'None' },
  presumed: {
    fr: (name: string) =>
      `Proposée d’après le nom de l’assemblée : ${name}. Choisissez-la pour la confirmer.`,
    en: (name: string) => `Suggested from the council’s name: ${name}. Choose it to confirm.`,
  },
  unanswered: { fr: 'Non précisée', en: 'Not specified' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
