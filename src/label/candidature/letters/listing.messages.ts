import type { Said } from '#kit/base/i18n.ts';
import type { Consent } from './supporters/rules.ts';

export const listingWords = {
  agree: {
    fr: 'Afficher le nom et le logo de mon organisation sur la page publique',
    en: 'Show my organisation’s name and logo on the public page',
  },
  agreed: {
    fr: 'L’organisation accepte que son nom et son logo figurent sur la page publique',
    en: 'The organisation agrees to its name and logo being on the public page',
  },
  listed: {
    fr: 'Le nom et le logo de l’organisation peuvent figurer sur la page publique.',
    en: 'The organisation’s name and logo may appear on the public page.',
  },
  unlisted: {
    fr: 'L’organisation compte parmi les soutiens, mais n’est pas citée sur les pages publiques.',
    en: 'The organisation counts as a supporter, but is not named on the public pages.',
  },
  withText: {
    fr: 'Le nom de l’organisation sera publié avec le texte de la lettre, sans son logo.',
    en: 'The organisation’s name will be published with the text of the letter, without its logo.',
  },
  refused: { fr: 'Seul le signataire peut changer ce choix.', en: 'Only the signatory can change this.' },
  show: { fr: 'Afficher le nom et le logo', en: 'Show the name and logo' },
  showAgreed: { fr: 'Afficher : l’organisation est d’accord', en: 'Show: the organisation has agreed' },
  hide: { fr: 'Masquer le nom et le logo', en: 'Hide the name and logo' },
} as const;

export const consentWords: Readonly<Record<Consent, Said>> = {
  listed: listingWords.listed,
  with_text: listingWords.withText,
  refused: listingWords.unlisted,
  unknown: listingWords.unlisted,
};
