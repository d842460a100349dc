/** The pages that edit institutions' functions and people's public roles. */
export const functionWords = {
  title: { fr: 'Fonctions et rôles publics', en: 'Responsibilities and public roles' },
  lead: {
    fr: 'Les fonctions et les rôles affichés sur la page du programme, avec leur source. Ils ne donnent aucun droit d’accès au site.',
    en: 'Who does what, as shown on the programme page, with sources. These entries do not give anyone access to the site.',
  },
  functions: { fr: 'Fonctions des institutions', en: 'Responsibilities of institutions' },
  roles: { fr: 'Rôles publics des personnes', en: 'Public roles of people' },
  noFunction: { fr: 'Aucune fonction n’est publiée.', en: 'No responsibilities are published.' },
  noRole: { fr: 'Aucun rôle public n’est publié.', en: 'No public roles are published.' },
  addFunction: { fr: 'Ajouter une fonction', en: 'Add a responsibility' },
  editFunction: { fr: 'Modifier une fonction', en: 'Edit a responsibility' },
  addRole: { fr: 'Ajouter un rôle public', en: 'Add a public role' },
  editRole: { fr: 'Modifier un rôle public', en: 'Edit a public role' },
  function: { fr: 'Fonction', en: 'Responsibility' },
  of: { fr: 'Autre organisation concernée', en: 'Other organisation involved' },
  ofHint: {
    fr: 'Selon la fonction choisie, indiquez l’organisation qui est accueillie, celle qui coordonne ou celle qui est candidate.',
    en: 'Depending on the responsibility: the hosted organisation, the coordinator or the applicant.',
  },
  roleTitle: { fr: 'Titre', en: 'Title' },
  starts: { fr: 'Début', en: 'Start' },
  ends: { fr: 'Fin', en: 'End' },
  attested: { fr: 'Date confirmée par la source', en: 'Date confirmed by the source' },
  dateHint: {
    fr: 'Une année, un mois ou un jour : 2026, 06/2026, 20/06/2026.',
    en: 'A year, a month or a day: 2026, 06/2026, 20/06/2026.',
  },
  source: { fr: 'Source', en: 'Source' },
  url: { fr: 'Adresse web de la source', en: 'Web address of the source' },
  urlHint: { fr: 'Laissez vide pour un document interne.', en: 'Leave blank for an internal document.' },
  mark: { fr: 'Fiabilité de l’information', en: 'Reliability' },
  marks: {
    fr: { S: 'lu dans la source', P: 'rapporté par la presse', I: 'déduit de la source', '?': 'non établi' },
    en: {
      S: 'stated in the source',
      P: 'reported by the press',
      I: 'inferred from the source',
      '?': 'not established',
    },
  },
  remove: {
    fr: 'Retirer cette ligne de la page du programme',
    en: 'Remove this entry from the programme page',
  },
} as const;

export const functionRefusals = {
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 20/06/2026, 06/2026 ou 2026.',
    en: 'Enter a date, for example 20/06/2026, 06/2026 or 2026.',
  },
  END_BEFORE_START: {
    fr: 'La date de fin précède la date de début.',
    en: 'The end date is before the start date.',
  },
  URL_INVALID: {
    fr: 'Saisissez une adresse qui commence par https:// ou http://.',
    en: 'Enter a link that starts with https:// or http://.',
  },
  OTHER_NEEDED: {
    fr: 'Pour cette fonction, choisissez une seconde organisation, différente de la première.',
    en: 'For this responsibility, choose a second organisation, different from the first.',
  },
  OTHER_UNUSED: {
    fr: 'Cette fonction ne concerne pas d’autre organisation : laissez ce champ vide.',
    en: 'This responsibility does not involve another organisation: leave this field blank.',
  },
} as const;
