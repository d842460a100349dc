/** What an actor's profile says. */
export const profileWords = {
  internalSource: { fr: 'document interne', en: 'internal document' },
  facts: { fr: 'Informations', en: 'Details' },
  otherNames: { fr: 'Autres noms', en: 'Other names' },
  none: { fr: 'aucun connu', en: 'none known' },
  kind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  siren: { fr: 'SIREN', en: 'SIREN (French company number)' },
  sirenFrom: { fr: (title: string) => `d’après : ${title}`, en: (title: string) => `from: ${title}` },
  noLegalUnit: {
    fr: 'pas de SIREN propre : cette organisation dépend juridiquement de ses organismes de tutelle',
    en: 'no SIREN of its own because it is legally part of its parent bodies',
  },
  commune: { fr: 'Commune', en: 'Town' },
  insee: { fr: (code: string) => `code INSEE ${code}`, en: (code: string) => `INSEE code ${code}` },
  layer: { fr: 'Type de produit', en: 'Product type' },
  domains: { fr: 'Domaines', en: 'Sectors' },
  unchecked: { fr: 'non vérifié', en: 'not verified' },
  uncheckedWhy: {
    fr: 'adresse tirée d’une liste publique ; le site a pu changer de propriétaire',
    en: 'link taken from a public list; the site may have a new owner',
  },
  unknown: { fr: 'non connu', en: 'not known' },
  unknownPlace: { fr: 'non connue', en: 'not known' },
  unknownPlural: { fr: 'non connus', en: 'not known' },
  source: { fr: 'Source de cette page', en: 'Source of this page' },
  publishedOn: { fr: (date: string) => `publiée : ${date}`, en: (date: string) => `published: ${date}` },
  publishedUnknown: { fr: 'date de publication non connue', en: 'date of publication not known' },
  readOn: { fr: (date: string) => `consultée le ${date}`, en: (date: string) => `checked on ${date}` },
  licence: { fr: (text: string) => `Licence : ${text}`, en: (text: string) => `Licence: ${text}` },
  relations: { fr: 'Liens avec d’autres organisations', en: 'Links with other organisations' },
  noRelation: {
    fr: 'Aucun lien connu avec une autre organisation.',
    en: 'No known links with other organisations.',
  },
  inferred: {
    fr: 'Un lien marqué « déduit » vient de la source citée, qui ne l’indique pas explicitement.',
    en: 'A link marked “inferred” comes from the cited source, which does not state it explicitly.',
  },
  sourceOf: { fr: 'source', en: 'source' },
  data: { fr: 'Cette page en JSON', en: 'This page as JSON' },
  marks: { fr: 'Niveaux de fiabilité', en: 'Reliability levels' },
} as const;

/** What is said of the perimeter: why an actor is listed. */
export const inclusionWords = {
  title: { fr: 'Le périmètre', en: 'Scope' },
  lead: {
    fr: 'Les raisons pour lesquelles chaque organisation figure dans l’annuaire. Elles viennent d’une source, de l’équipe ou de ses liens (membre de, installé à). Un code d’activité ne suffit pas.',
    en: 'Why each organisation is listed. The reason comes from a source, the team or the organisation’s links (such as “member of” or “located at”). An activity code alone is not a sufficient reason.',
  },
  caption: { fr: 'Organisations par motif d’inclusion', en: 'Organisations by reason for inclusion' },
  reason: { fr: 'Motif', en: 'Reason' },
  count: { fr: 'Organisations', en: 'Organisations' },
  several: {
    fr: 'Une organisation qui a plusieurs motifs est comptée plusieurs fois. La somme peut donc dépasser le total.',
    en: 'An organisation with several reasons is counted under each, so the sum may exceed the total.',
  },
  none: { fr: 'sans motif indiqué', en: 'no reason stated' },
  activityAlone: {
    fr: 'code d’activité seul, insuffisant',
    en: 'activity code only (not a sufficient reason)',
  },
  withReason: {
    fr: (known: string, total: string) => `Organisations dont le motif est connu : ${known} sur ${total}.`,
    en: (known: string, total: string) => `Organisations with a known reason: ${known} of ${total}.`,
  },
  actors: { fr: 'Organisations', en: 'Organisations' },
  nobody: { fr: 'Aucune organisation.', en: 'No organisations.' },
  seeList: { fr: 'Voir toutes les organisations', en: 'See all organisations' },
  seeReason: {
    fr: 'Voir ces organisations dans l’annuaire',
    en: 'See these organisations in the directory',
  },
  whyHere: { fr: 'Motif d’inclusion', en: 'Reason for inclusion' },
  noReason: {
    fr: 'Aucun motif d’inclusion n’est renseigné pour cette organisation.',
    en: 'No reason for inclusion is provided for this organisation.',
  },
  notAlone: {
    fr: 'Un code d’activité ne suffit pas : cette organisation est classée « sans motif ».',
    en: 'An activity code is not enough, so this organisation is listed under “no reason”.',
  },
  byLink: { fr: 'd’après ses liens', en: 'based on its links' },
  perimeter: { fr: 'Voir tous les motifs d’inclusion', en: 'See all reasons for inclusion' },
  listReason: {
    fr: 'Motif d’inclusion, si le fichier n’en indique pas',
    en: 'Reason for inclusion, if the file gives none',
  },
  listReasonHint: {
    fr: 'Ce motif s’applique à chaque ligne, avec la source de la liste. Un code d’activité ne suffit pas.',
    en: 'It applies to every row, with the list as its source. An activity code is not enough.',
  },
  noListReason: { fr: 'Aucun motif', en: 'No reason' },
  listReasonOf: { fr: 'Réseau, prix ou lieu', en: 'Network, award or venue' },
  listReasonOfHint: {
    fr: 'Le nom du réseau, du prix ou du lieu.',
    en: 'The name of the network, the award or the venue.',
  },
} as const;
