import { counted, de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Certainty, DuplicateReason } from '../model/pair.rules.ts';

/** What is said where doubles are listed and compared. */
export const mergeWords = {
  title: { fr: 'Doublons possibles', en: 'Possible duplicates' },
  why: { fr: 'Pourquoi', en: 'Why' },
  whyNot: { fr: 'Indice contraire', en: 'Evidence against' },
  emptyWhy: {
    fr: (count: string) => `Organisations comparées (SIREN, sites, noms) : ${count}.`,
    en: (count: string) => `Organisations compared (SIREN, websites, names): ${count}.`,
  },
  tooMany: {
    fr: (count: string, most: string) =>
      `L’annuaire compte ${count} organisations. La recherche des doublons n’est pas disponible au-delà de ${most} organisations.`,
    en: (count: string, most: string) =>
      `The directory has ${count} organisations. The duplicate search is not available for more than ${most} organisations.`,
  },
  limitsTitle: { fr: 'Limites de la recherche', en: 'Limits of the search' },
  commonNames: {
    fr: (most: string) => `Un nom que portent plus de ${most} organisations d’une même commune est ignoré.`,
    en: (most: string) => `A name shared by more than ${most} organisations in one town is ignored.`,
  },
  limits: {
    fr: 'Si une marque et une raison sociale n’ont aucun mot en commun, seul le site ou le SIREN permet de détecter le doublon. Un SIREN commun à plus de six organisations, ou un site commun à plus de trois, est ignoré. Une orthographe proche ne suffit pas.',
    en: 'A brand name and a legal name with no words in common can only be matched by website or SIREN. A SIREN shared by more than six organisations, or a website shared by more than three, is ignored. Similar spelling alone is not enough.',
  },

  pairTitle: { fr: 'Comparer deux organisations', en: 'Compare two organisations' },
  pairNamed: { fr: (a: string, b: string) => `${a} et ${b}`, en: (a: string, b: string) => `${a} and ${b}` },
  pairLead: {
    fr: 'Les deux organisations côte à côte, et le résultat de leur fusion.',
    en: 'The two organisations side by side, and the result of merging them.',
  },
  notProposed: {
    fr: 'Aucune ressemblance n’a été détectée entre ces organisations. Vous pouvez quand même les fusionner.',
    en: 'No similarity was detected between these organisations. You can still merge them.',
  },
  fact: { fr: 'Champ', en: 'Field' },
  merged: { fr: 'Organisation fusionnée', en: 'Merged organisation' },
  differs: { fr: 'diffère', en: 'differs' },
  same: { fr: 'identique', en: 'same' },
  neither: { fr: 'non renseigné', en: 'not provided' },
  oneSide: { fr: 'd’un seul côté', en: 'on one side only' },
  unknown: { fr: 'non connu', en: 'not known' },
  factsCaption: {
    fr: 'Valeurs, avec leur source et leur fiabilité',
    en: 'Values, with their source and reliability',
  },
  linksTitle: { fr: 'Liens', en: 'Links' },
  linksOf: { fr: (name: string) => `Liens ${de(name)}`, en: (name: string) => `Links for ${name}` },
  linksMerged: {
    fr: (count: number, same: number, between: number) =>
      [
        `L’organisation fusionnée aurait ${counted(count, 'fr', 'lien')}.`,
        same > 0 ? ` Liens en double, regroupés avec leurs sources : ${same}.` : '',
        between > 0 ? ` Liens entre les deux organisations, qui seraient masqués : ${between}.` : '',
      ].join(''),
    en: (count: number, same: number, between: number) =>
      [
        `The merged organisation would have ${counted(count, 'en', 'link')}.`,
        same > 0 ? ` Duplicate links, combined with their sources: ${same}.` : '',
        between > 0 ? ` Links between the two organisations, which would be hidden: ${between}.` : '',
      ].join(''),
  },
  allLinks: {
    fr: (count: number) => `Les ${count} liens, avec leurs sources`,
    en: (count: number) => `All ${count} links, with their sources`,
  },
  importsTitle: { fr: 'Origine', en: 'Origin' },
  noImport: { fr: 'ajoutée sans import', en: 'added without an import' },
  importNumber: { fr: (text: string) => `import n° ${text}`, en: (text: string) => `import no. ${text}` },
} as const;

export const certaintyNames: Readonly<Record<Certainty, Said>> = {
  high: { fr: 'très probable', en: 'very likely' },
  fair: { fr: 'probable', en: 'likely' },
  low: { fr: 'à vérifier', en: 'to be checked' },
};

type ReasonOf<C extends DuplicateReason['code']> = Extract<DuplicateReason, { code: C }>;

/** Each reason in words; names stand as they are written. */
export const reasonWords: {
  readonly [C in DuplicateReason['code']]: Said<(reason: ReasonOf<C>) => string>;
} = {
  SAME_NAME: {
    fr: ({ names: [a, b] }) =>
      a === b ? `même nom : « ${a} »` : `même nom, écrit autrement : « ${a} », « ${b} »`,
    en: ({ names: [a, b] }) =>
      a === b ? `same name: "${a}"` : `same name, spelled differently: "${a}", "${b}"`,
  },
  CORE_NAME: {
    fr: ({ names: [a, b] }) => `variante du même nom : « ${a} », « ${b} »`,
    en: ({ names: [a, b] }) => `variant of the same name: "${a}", "${b}"`,
  },
  NAME_IS_DOMAIN: {
    fr: () => 'le site de l’une porte le nom de l’autre',
    en: () => 'one’s website has the other’s name',
  },
  SAME_HOST: { fr: ({ host }) => `même site : ${host}`, en: ({ host }) => `same website: ${host}` },
  SAME_SIREN: {
    fr: ({ siren, bearers }) =>
      `même SIREN ${siren}, commun à ${bearers} organisations (plusieurs organismes peuvent partager un SIREN)`,
    en: ({ siren, bearers }) =>
      `same SIREN ${siren}, shared by ${bearers} organisations (several institutions can share a SIREN)`,
  },
  SAME_COMMUNE: {
    fr: ({ commune }) => `même commune : ${commune}`,
    en: ({ commune }) => `same town: ${commune}`,
  },
  NAMES_APART: {
    fr: () => 'noms différents',
    en: () => 'different names',
  },
  OTHER_HOST: {
    fr: ({ hosts: [a, b] }) => `sites différents : ${a}, ${b}`,
    en: ({ hosts: [a, b] }) => `different websites: ${a}, ${b}`,
  },
  OTHER_SIREN: {
    fr: ({ sirens: [a, b] }) => `SIREN différents : ${a}, ${b}`,
    en: ({ sirens: [a, b] }) => `different SIREN numbers: ${a}, ${b}`,
  },
  OTHER_COMMUNE: {
    fr: ({ communes: [a, b] }) => `communes différentes : ${a}, ${b}`,
    en: ({ communes: [a, b] }) => `different towns: ${a}, ${b}`,
  },
  OTHER_KIND: { fr: () => 'types d’organisation différents', en: () => 'different organisation types' },
  LINKED: {
    fr: () => 'une source les cite comme deux organisations liées',
    en: () => 'a source lists them as two linked organisations',
  },
};
