import type { Said } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';

export const amountFaults = {
  NUMBER_UNREAD: {
    fr: 'Saisissez un seul montant, par exemple 850 000 ou 2,5 M€.',
    en: 'Enter a single amount, for example 850,000 or €2.5M.',
  },
  NUMBER_AMBIGUOUS: {
    fr: 'Ce séparateur peut marquer des milliers ou des décimales. Écrivez par exemple 850 000 ou 1,25 M€.',
    en: 'This could be a thousands separator or a decimal separator. Write for example 850000 or €1.25M.',
  },
  NUMBER_TOO_FINE: {
    fr: 'Saisissez un montant avec deux décimales au plus.',
    en: 'Enter an amount with no more than two decimal places.',
  },
  NUMBER_TOO_LARGE: {
    fr: 'Ce montant est trop grand : vérifiez son unité.',
    en: 'This amount is too large: check its unit.',
  },
  VALUE_NEGATIVE: { fr: 'Ce montant ne peut pas être négatif.', en: 'This amount cannot be negative.' },
  CURRENCY_UNKNOWN: {
    fr: 'Cette colonne est en euros. Pour une autre devise, ouvrez l’organisation, puis « Gérer les levées de fonds et chiffres ».',
    en: 'This column is in euros. For another currency, open the organisation, then “Manage funding and figures”.',
  },
} as const;

export const raisedFaults = {
  ZERO: {
    fr: 'Totem n’enregistre pas un zéro pour les fonds levés. Laissez la cellule vide : un classement la traite comme une donnée manquante.',
    en: 'Totem cannot record a zero for funds raised. Leave the cell empty: a ranking treats it as missing data.',
  },
  TOO_SMALL: {
    fr: 'Ce montant est inférieur à 1 000 € : précisez l’unité (2,5 M€). Sans levée de fonds, laissez la cellule vide.',
    en: 'This amount is under €1,000. Add the unit (for example €2.5M), or leave the cell empty if nothing was raised.',
  },
  belowRounds: (cents: Cents): Said => ({
    fr: `Les levées enregistrées pour cette année totalisent ${formatAmount(cents, 'fr')}. Saisissez au moins ce montant, ou corrigez-les : ouvrez l’organisation, puis « Gérer les levées de fonds et chiffres ».`,
    en: `The rounds recorded for this year add up to ${formatAmount(cents, 'en')}. Enter at least that amount, or correct them: open the organisation, then “Manage funding and figures”.`,
  }),
} as const;
