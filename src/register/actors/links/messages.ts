/** What is said where the team adds and withdraws the links of an actor. */
export const linkWords = {
  title: { fr: (name: string) => `Liens : ${name}`, en: (name: string) => `Links: ${name}` },
  heading: { fr: 'Modifier les liens', en: 'Edit links' },
  keep: { fr: 'Ajouter ou retirer un lien', en: 'Add or remove a link' },
  lead: {
    fr: 'Un lien retiré reste dans l’historique et peut être ajouté de nouveau.',
    en: 'A removed link stays in the history and can be added again.',
  },
  standing: { fr: 'Liens enregistrés', en: 'Current links' },
  caption: { fr: 'Chaque lien et sa source', en: 'Each link and its source' },
  none: {
    fr: 'Aucun lien. Ajoutez-en un ci-dessous.',
    en: 'No links yet. Add one below.',
  },
  link: { fr: 'Lien', en: 'Link' },
  dates: { fr: 'Dates', en: 'Dates' },
  source: { fr: 'Source', en: 'Source' },
  entered: { fr: 'Ajouté par', en: 'Added by' },
  act: { fr: 'Retirer', en: 'Remove' },
  byImport: { fr: (number: string) => `import n° ${number}`, en: (number: string) => `import no. ${number}` },
  byTeam: { fr: (day: string) => `l’équipe, le ${day}`, en: (day: string) => `the team, on ${day}` },
  byLoading: { fr: 'annuaire initial', en: 'original directory' },
  add: { fr: 'Ajouter un lien', en: 'Add a link' },
  type: { fr: 'Lien', en: 'Link' },
  to: { fr: 'Autre organisation', en: 'Other organisation' },
  toHint: {
    fr: 'Son nom dans l’annuaire, ou le lien vers sa page.',
    en: 'Its name in the directory, or the link to its page.',
  },
  from: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Jusqu’à', en: 'Until' },
  dateHint: {
    fr: 'Jour, mois ou année : 31/12/2024, 12/2024 ou 2024.',
    en: 'Day, month or year: 31/12/2024, 12/2024 or 2024.',
  },
  save: { fr: 'Ajouter ce lien', en: 'Add this link' },
  added: { fr: 'Lien ajouté.', en: 'Link added.' },
  withdrawn: {
    fr: 'Lien retiré.',
    en: 'Link removed.',
  },
} as const;

/** Why a link is refused, at its field; the sentences of its source are those of imports. */
export const linkFaultWords = {
  TITLE_REQUIRED: { fr: 'Saisissez le titre de la source.', en: 'Enter the title of the source.' },
  PUBLISHER_REQUIRED: { fr: 'Saisissez l’éditeur de la source.', en: 'Enter the publisher of the source.' },
  TYPE_UNKNOWN: { fr: 'Choisissez un type de lien.', en: 'Choose a type of link.' },
  OTHER_REQUIRED: {
    fr: 'Saisissez le nom de l’autre organisation.',
    en: 'Enter the name of the other organisation.',
  },
  OTHER_UNKNOWN: { fr: 'Aucune organisation ne porte ce nom.', en: 'No organisation has this name.' },
  OTHER_AMBIGUOUS: {
    fr: 'Plusieurs organisations portent ce nom. Saisissez l’un de ces liens à la place du nom : {text}.',
    en: 'Several organisations have this name. Enter one of these links instead of the name: {text}.',
  },
  OTHER_ITSELF: {
    fr: 'Une organisation ne peut pas être liée à elle-même.',
    en: 'An organisation cannot be linked to itself.',
  },
  FROM_UNREAD: {
    fr: 'Saisissez une date de début, par exemple 31/12/2024.',
    en: 'Enter a start date, such as 31/12/2024.',
  },
  UNTIL_UNREAD: {
    fr: 'Saisissez une date de fin, par exemple 31/12/2024.',
    en: 'Enter an end date, such as 31/12/2024.',
  },
  UNTIL_BEFORE_FROM: {
    fr: 'La date de fin précède la date de début.',
    en: 'The end date is before the start date.',
  },
  LINK_STANDS: {
    fr: 'Ce lien existe déjà, avec la même date de début.',
    en: 'This link already exists, with the same start date.',
  },
  ALREADY_DONE: { fr: 'Cette action a déjà été effectuée.', en: 'This action has already been completed.' },
} as const;

/** What is said of where an actor is established. */
export const siteWords = {
  title: { fr: 'Implantations', en: 'Locations' },
  none: {
    fr: 'Aucune implantation connue.',
    en: 'No known locations.',
  },
  head: { fr: 'siège', en: 'head office' },
  headByReference: {
    fr: 'siège d’après le répertoire Sirene',
    en: 'head office according to the business register',
  },
  siret: { fr: (siret: string) => `SIRET ${siret}`, en: (siret: string) => `SIRET ${siret}` },
  unknownPlace: { fr: 'commune non connue', en: 'town not known' },
  since: { fr: (date: string) => `depuis ${date}`, en: (date: string) => `since ${date}` },
  until: { fr: (date: string) => `jusqu’à ${date}`, en: (date: string) => `until ${date}` },
  noDate: { fr: 'dates non connues', en: 'dates not known' },
  place: { fr: 'Implantation', en: 'Location' },
  newPlace: { fr: 'nouvelle', en: 'new' },
  keep: { fr: 'Ajouter ou retirer une implantation', en: 'Add or remove a location' },
  heading: { fr: 'Modifier les implantations', en: 'Edit locations' },
  pageTitle: { fr: (name: string) => `Implantations : ${name}`, en: (name: string) => `Locations: ${name}` },
  lead: {
    fr: 'Indiquez un établissement (SIRET), une commune ou les deux. Une implantation retirée reste dans l’historique.',
    en: 'Enter an establishment (SIRET), a town or both. A removed location stays in the history.',
  },
  add: { fr: 'Ajouter une implantation', en: 'Add a location' },
  siretField: { fr: 'SIRET', en: 'SIRET' },
  siretHint: { fr: '14 chiffres, avec ou sans espaces.', en: '14 digits, spaces allowed.' },
  label: { fr: 'Nom du lieu', en: 'Name of the location' },
  commune: { fr: 'Commune', en: 'Town' },
  postcode: { fr: 'Code postal', en: 'Postcode' },
  postcodeHint: {
    fr: 'Seulement si plusieurs communes portent ce nom.',
    en: 'Only needed if several towns have this name.',
  },
  role: { fr: 'Type d’établissement', en: 'Type of establishment' },
  roleUnknown: { fr: 'non connu', en: 'not known' },
  roleHead: { fr: 'Siège', en: 'Head office' },
  roleSecondary: { fr: 'Autre établissement', en: 'Other establishment' },
  save: { fr: 'Ajouter cette implantation', en: 'Add this location' },
  act: { fr: 'Retirer', en: 'Remove' },
  added: { fr: 'Implantation ajoutée.', en: 'Location added.' },
  withdrawn: {
    fr: 'Implantation retirée.',
    en: 'Location removed.',
  },
} as const;

export const siteFaultWords = {
  PLACE_REQUIRED: { fr: 'Saisissez un SIRET ou une commune.', en: 'Enter a SIRET or a town.' },
  SIRET_WRONG: {
    fr: 'Ce n’est pas un SIRET valide. Vérifiez ses 14 chiffres.',
    en: 'This SIRET is not valid. Check its 14 digits.',
  },
  COMMUNE_UNKNOWN: {
    fr: 'Commune non reconnue, ou plusieurs communes portent ce nom. Précisez le code postal.',
    en: 'Town not recognised, or several towns have this name. Add the postcode.',
  },
  SITE_STANDS: { fr: 'Cette implantation existe déjà.', en: 'This location already exists.' },
} as const;
