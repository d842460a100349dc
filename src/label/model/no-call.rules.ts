import type { Said } from '#kit/base/i18n.ts';
import type { CallContent } from './call-content.rules.ts';

/** The edition behind past labels that cite no call. It has no page, is in no list, and takes no application. */
export const noCallSlug = 'appel-non-renseigne';
export const noCallName: Said = { fr: 'Appel non renseigné', en: 'Call not provided' };

/** A call that asks for nothing. */
export const emptyCall: CallContent = {
  territory: { fr: '', en: '' },
  regulation: null,
  scale: null,
  threshold: null,
  expertises: [],
  criteria: [],
  indicators: [],
  pieces: [],
  parameters: {
    oneSignatoryPerStructure: null,
    completenessMonths: null,
    validityYears: null,
    confirmationYears: null,
    validUntil: null,
    ceilingKnown: false,
  },
  variants: [],
  rules: [],
  cases: [],
  effect: null,
  facts: [],
  conflicts: [],
  unknowns: [],
};
