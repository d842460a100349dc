import type { ServiceName, Vocabulary } from '#register/actors/model/entity-types.rules.ts';

/** What a spreadsheet may say of a row beside its name; both services weigh the same. */
export const askedProperties = {
  commune: { fr: 'Commune', en: 'Town' },
  postcode: { fr: 'Code postal', en: 'Postcode' },
  website: { fr: 'Site web', en: 'Website' },
  siren: { fr: 'SIREN ou SIRET', en: 'SIREN or SIRET' },
  kind: {
    fr: 'Nature selon la liste (laboratoire, projet…)',
    en: 'Type as given in the list (laboratory, project…)',
  },
} as const satisfies Vocabulary;
export type AskedProperty = keyof typeof askedProperties;

/** What can be fetched of an entity that was reconciled: its name in a column, and where it comes from. */
export const fetchedProperties = {
  acteurs: {
    name: { fr: 'Nom', en: 'Name' },
    other_names: { fr: 'Autres noms', en: 'Other names' },
    kind: { fr: 'Type (code)', en: 'Type (code)' },
    kind_fr: { fr: 'Type (en français)', en: 'Type (French label)' },
    siren: { fr: 'SIREN', en: 'SIREN' },
    commune: { fr: 'Commune', en: 'Town' },
    commune_code: { fr: 'Code INSEE de la commune', en: 'INSEE code of the town' },
    layer: { fr: 'Couche (code)', en: 'Layer (code)' },
    domains: { fr: 'Domaines (codes)', en: 'Sectors (codes)' },
    active_from: { fr: 'Début d’activité', en: 'Active from' },
    active_until: { fr: 'Fin d’activité', en: 'Active until' },
    website: { fr: 'Site web', en: 'Website' },
    summary_fr: { fr: 'Résumé en français', en: 'Summary in French' },
    summary_en: { fr: 'Résumé en anglais', en: 'Summary in English' },
    source: { fr: 'Source', en: 'Source' },
    source_url: { fr: 'Adresse de la source', en: 'Link to the source' },
    source_licence: { fr: 'Licence de la source', en: 'Licence of the source' },
    profile: { fr: 'Fiche', en: 'Profile' },
  },
  siren: {
    legal_name: { fr: 'Dénomination', en: 'Legal name' },
    acronym: { fr: 'Sigle', en: 'Acronym' },
    names: {
      fr: 'Noms d’usage, noms commerciaux et enseignes',
      en: 'Common names, trade names and shop names',
    },
    legal_form: { fr: 'Catégorie juridique (code)', en: 'Legal form (code)' },
    naf: { fr: 'Code NAF', en: 'NAF code' },
    naf_nomenclature: { fr: 'Nomenclature du code NAF', en: 'Nomenclature of the NAF code' },
    state: { fr: 'État (active, ceased)', en: 'Status (active, ceased)' },
    created_on: { fr: 'Création', en: 'Created on' },
    ceased_on: { fr: 'Cessation', en: 'Closing date' },
    siret: { fr: 'SIRET du siège', en: 'SIRET of the head office' },
    address: { fr: 'Adresse du siège', en: 'Address of the head office' },
    postcode: { fr: 'Code postal du siège', en: 'Postcode of the head office' },
    commune: { fr: 'Commune du siège', en: 'Town of the head office' },
    commune_code: { fr: 'Code INSEE de la commune', en: 'INSEE code of the town' },
    actor: { fr: 'Fiche dans le registre', en: 'Profile in the directory' },
  },
} as const satisfies Readonly<Record<ServiceName, Vocabulary>>;

/** What a candidate was judged on; each is explained on the page of the API. */
export const featureNames = {
  identifier: {
    fr: 'vrai : la ligne donne l’identifiant de cette entité',
    en: 'true: the row gives the identifier of this entity',
  },
  name: {
    fr: 'de 0 à 100 : ressemblance des noms, sans tenir compte du reste',
    en: '0 to 100: how similar the names are, ignoring everything else',
  },
  same_name: {
    fr: 'vrai : le même nom, aux accents, à la ponctuation et à la forme juridique près',
    en: 'true: the same name, ignoring accents, punctuation and legal form',
  },
  place: {
    fr: '100 même commune, 80 même département, 40 même région, 0 ailleurs ; absent si l’un des deux lieux n’est pas renseigné',
    en: '100 same town, 80 same department, 40 same region, 0 elsewhere; absent if either place is not provided',
  },
  website: {
    fr: '100 même site, 60 site au nom de l’entité, 0 autre site ; absent si l’un des deux sites n’est pas renseigné',
    en: '100 same website, 60 website named after the entity, 0 another website; absent if either website is not provided',
  },
  type: {
    fr: 'vrai ou faux : du type demandé ; absent quand aucun n’est demandé',
    en: 'true or false: whether it is of the requested type; absent if no type is requested',
  },
} as const satisfies Vocabulary;
export type FeatureName = keyof typeof featureNames;
