import type { Said } from '#kit/base/i18n.ts';
import type { AsideReason, StockFault } from './columns.rules.ts';

/** Why a row of a stock file is given back; the column is named beside. */
export const stockFaultWords: Readonly<Record<StockFault['code'], Said>> = {
  SIREN_WRONG: {
    fr: 'SIREN non valide (neuf chiffres, clé de contrôle comprise)',
    en: 'invalid SIREN (nine digits, including the check digit)',
  },
  SIRET_WRONG: {
    fr: 'SIRET non valide (quatorze chiffres, clé de contrôle comprise)',
    en: 'invalid SIRET (fourteen digits, including the check digit)',
  },
  DATE_WRONG: { fr: 'date impossible (AAAA-MM-JJ)', en: 'no such date (YYYY-MM-DD)' },
  STATE_WRONG: { fr: 'état inconnu', en: 'unknown status' },
  DIFFUSION_WRONG: { fr: 'statut de diffusion inconnu', en: 'unknown disclosure status' },
  LEGAL_FORM_WRONG: {
    fr: 'catégorie juridique fausse (quatre chiffres ; une liste simple peut donner le niveau I ou II)',
    en: 'wrong legal form (four digits; a simple list may give level I or II)',
  },
  SIZE_WRONG: { fr: 'tranche d’effectifs inconnue', en: 'unknown size band' },
  NAF_WRONG: {
    fr: 'code d’activité ou nomenclature non valide',
    en: 'invalid activity code or classification',
  },
  NIC_WRONG: { fr: 'NIC faux (cinq chiffres)', en: 'wrong NIC (five digits)' },
  COMMUNE_WRONG: { fr: 'code de commune INSEE faux', en: 'invalid INSEE town code' },
  CELLS_WRONG: {
    fr: 'la ligne n’a pas autant de cellules que l’en-tête',
    en: 'the row and the header have different numbers of cells',
  },
  REPEATED: {
    fr: 'doublon d’une ligne précédente du fichier',
    en: 'duplicate of an earlier row in the file',
  },
};

/** Why a row that is right is not kept. */
export const asideWords: Readonly<Record<AsideReason, Said>> = {
  NATURAL_PERSON: { fr: 'personnes physiques', en: 'natural persons' },
  OUTSIDE_PERIMETER: { fr: 'hors du périmètre', en: 'outside the selected area' },
  UNIT_REPEATED: {
    fr: 'autres établissements d’une unité déjà lue',
    en: 'other establishments of a unit already read',
  },
  NEWER_KNOWN: { fr: 'déjà connues d’une édition plus récente', en: 'already known from a newer edition' },
  UNIT_UNKNOWN: {
    fr: 'établissements d’unités non importées',
    en: 'establishments of units that were not imported',
  },
};
