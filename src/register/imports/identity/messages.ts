import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { MatchReason } from '#register/actors/model/identity.rules.ts';

export const identityWords = {
  sameTitle: { fr: 'Organisations peut-être déjà connues', en: 'Organisations that may already be listed' },
  sameLabel: { fr: 'Cochez si c’est la même organisation', en: 'Select if it is the same organisation' },
  sameHint: {
    fr: 'Vous pouvez importer sans répondre : une ligne non cochée crée une organisation, sans modifier l’autre. Les doublons possibles vous attendront dans « À traiter ».',
    en: 'You can import without answering: a row that you do not select creates an organisation and leaves the other unchanged. Possible duplicates will be in your inbox.',
  },
  ifTicked: {
    fr: (effects: readonly string[]): string =>
      `Si vous cochez : ${['la ligne met à jour cette organisation', ...effects].join(' ; ')}.`,
    en: (effects: readonly string[]): string =>
      `If selected: ${['the row updates this organisation', ...effects].join('; ')}.`,
  },
  nameStays: {
    fr: (name: string): string => `son nom reste « ${name} »`,
    en: (name: string): string => `its name stays “${name}”`,
  },
  nameBecomes: {
    fr: (name: string): string => `son nom devient « ${name} »`,
    en: (name: string): string => `its name becomes “${name}”`,
  },
  websiteReplaced: { fr: 'son site est remplacé', en: 'its website is replaced' },
  cleared: {
    fr: (field: string): string => `la valeur « ${field} » est effacée`,
    en: (field: string): string => `“${field}” is cleared`,
  },
  renameLabel: { fr: 'Prendre aussi l’orthographe du fichier', en: 'Also use the file’s spelling' },
  renameHint: { fr: 'Seulement pour les lignes cochées ci-dessus.', en: 'Only for the rows selected above.' },
  rename: {
    fr: (before: string, after: string): string => `Renommer « ${before} » en « ${after} »`,
    en: (before: string, after: string): string => `Rename “${before}” to “${after}”`,
  },
  sameAll: { fr: 'Accepter tout un groupe', en: 'Accept a whole group' },
  sameAllHint: {
    fr: 'Parcourez d’abord ses lignes ci-dessous : un homonyme peut s’y trouver.',
    en: 'Look through its rows below first: two different organisations can have the same name.',
  },
  group: {
    fr: (reason: string, rows: number) => `${counted(rows, 'fr', 'ligne')} : ${reason}`,
    en: (reason: string, rows: number) => `${counted(rows, 'en', 'row')}: ${reason}`,
  },
  apartTitle: { fr: 'Organisations reconnues', en: 'Matched organisations' },
  apartLabel: {
    fr: 'Cochez si c’est une autre organisation',
    en: 'Select if it is a different organisation',
  },
  apartHint: {
    fr: 'Ces lignes mettent à jour une organisation déjà connue. Une ligne cochée en crée une nouvelle.',
    en: 'These rows update an organisation that is already known. A row that you select creates a new one instead.',
  },
  pair: {
    fr: (line: number, name: string, other: string) => `Ligne ${line} : « ${name} » et « ${other} »`,
    en: (line: number, name: string, other: string) => `Row ${line}: “${name}” and “${other}”`,
  },
  inFile: { fr: 'Fichier :', en: 'File:' },
  inDirectory: { fr: 'Annuaire :', en: 'Directory:' },
  atLine: { fr: (line: number) => `Ligne ${line} :`, en: (line: number) => `Row ${line}:` },
  firstOnly: {
    fr: (shown: number, total: number) => `Seules ${shown} lignes sur ${total} sont affichées.`,
    en: (shown: number, total: number) => `Only ${shown} of ${total} rows are shown.`,
  },
} as const;

export const matchReasonNames: Readonly<Record<MatchReason, Said>> = {
  SIREN: { fr: 'même SIREN', en: 'same SIREN' },
  WEBSITE: { fr: 'même site', en: 'same website' },
  NAME: { fr: 'même nom', en: 'same name' },
  WEBSITE_ONLY: { fr: 'même site, autre nom', en: 'same website, different name' },
  OTHER_TOWN: { fr: 'même nom, autre commune', en: 'same name, different town' },
  OTHER_WEBSITE: { fr: 'même nom, autre site', en: 'same name, different website' },
  OTHER_NAME: { fr: 'un autre nom en commun', en: 'another name in common' },
  NAME_IS_DOMAIN: {
    fr: 'le site de l’une porte le nom de l’autre',
    en: 'one’s website has the other’s name',
  },
  CORE_NAME: { fr: 'variante du même nom', en: 'variant of the same name' },
  SPELLING: { fr: 'même commune, nom à une lettre près', en: 'same town, name differs by one letter' },
  SHARED_SIREN: { fr: 'même SIREN, autre nom', en: 'same SIREN, different name' },
  OTHER_SIREN: { fr: 'autre SIREN', en: 'different SIREN' },
  CONTACT: { fr: 'même contact', en: 'same contact' },
  PREVIOUS_ROW: {
    fr: 'même ligne dans la version précédente de cette liste',
    en: 'same row in the previous version of this list',
  },
  PREVIOUS_EDITION: {
    fr: 'nom proche dans l’import précédent de cette liste',
    en: 'similar name in the previous import of this list',
  },
};
