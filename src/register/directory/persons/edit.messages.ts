import { subscribeRefusals } from '#register/community/subscribers/messages.ts';

export const editWords = {
  add: { fr: 'Ajouter une personne', en: 'Add a person' },
  addLead: {
    fr: 'Seule l’équipe la verra. Aucun courriel ne lui est envoyé.',
    en: 'Only the team will see them. No email is sent to them.',
  },
  edit: { fr: 'Modifier la personne', en: 'Edit the person' },
  emailHint: {
    fr: 'Une nouvelle adresse remplace l’ancienne dans ses contacts, ses adhésions et ses inscriptions. Ses refus la suivent.',
    en: 'A new address replaces the old one in their contacts, memberships and registrations. Their refusals follow.',
  },
  merges: {
    fr: 'Réunir avec la personne qui a déjà cette adresse',
    en: 'Merge with the person who already has this address',
  },
  mergesHint: {
    fr: 'Cela ne peut pas être annulé. Ce qu’elle a saisi elle-même et son lien personnel sont conservés.',
    en: 'This cannot be undone. What they entered themselves and their personal link are kept.',
  },
  contactHint: {
    fr: 'Le nom d’un contact se corrige depuis son organisation.',
    en: 'A contact’s name is corrected from their organisation.',
  },
  tagsHint: {
    fr: 'Séparées par des virgules, par exemple Mentor, Bénévole.',
    en: 'Separated by commas, for example Mentor, Volunteer.',
  },
  consentText: {
    fr: 'Où a-t-elle accepté de recevoir vos actualités ?',
    en: 'Where did they agree to get your news?',
  },
  consentHint: {
    fr: 'Par exemple : feuille signée au forum. Laissez vide si elle n’a pas donné son accord.',
    en: 'For example: sheet signed at the forum. Leave it empty if they have not agreed.',
  },
  changeTags: { fr: 'Modifier les étiquettes', en: 'Change tags' },
  addedTags: { fr: 'Étiquettes à ajouter', en: 'Tags to add' },
  removedTags: { fr: 'Étiquettes à retirer', en: 'Tags to remove' },
  remove: { fr: 'Retirer de la liste', en: 'Remove from the list' },
  removeLead: {
    fr: 'Leur accord et leurs étiquettes sont effacés pour de bon. Leurs contacts, adhésions, inscriptions et refus sont conservés.',
    en: 'Their consent and tags are deleted for good. Their contacts, memberships, registrations and refusals are kept.',
  },
  move: { fr: 'Changer d’organisation', en: 'Move to another organisation' },
  moveLead: {
    fr: (from: string) =>
      `Cette personne quitte ${from} et y perd ses accès. Elle garde ses inscriptions, ses courriels, ses étiquettes et ses refus.`,
    en: (from: string) =>
      `This person leaves ${from} and loses their access there. They keep their registrations, emails, tags and refusals.`,
  },
  newOrganisation: { fr: 'Nouvelle organisation', en: 'New organisation' },
  newOrganisationHint: {
    fr: 'Son nom dans l’annuaire, ou son SIREN.',
    en: 'Its name in the directory, or its SIREN.',
  },
  newEmailHint: { fr: 'Laissez vide si elle ne change pas.', en: 'Leave it empty if it does not change.' },
  perhaps: {
    fr: (names: string) => `Précisez laquelle, par son nom exact ou son SIREN : ${names}.`,
    en: (names: string) => `Say which one, by its exact name or its SIREN: ${names}.`,
  },
} as const;

export const editRefusals = {
  TAGS_INVALID: subscribeRefusals.TAGS_INVALID,
  NO_TAGS: { fr: 'Indiquez une étiquette à ajouter ou à retirer.', en: 'Give a tag to add or to remove.' },
  ALREADY_LISTED: { fr: 'Cette personne est déjà dans la liste.', en: 'This person is already in the list.' },
  ADDRESS_TAKEN: {
    fr: 'Cette adresse est déjà celle d’une autre personne ou d’un autre contact.',
    en: 'This address already belongs to another person or contact.',
  },
  ADDRESS_LISTED: {
    fr: 'Cette adresse est déjà dans la liste : {text}. Si c’est la même personne, cochez la case pour les réunir.',
    en: 'This address is already in the list: {text}. If this is the same person, tick the box to merge the two.',
  },
  CONSENT_UNSOURCED: { fr: 'Indiquez où cet accord a été donné.', en: 'Say where this consent was given.' },
  ORGANISATION_UNKNOWN: {
    fr: 'Cette organisation n’est pas dans l’annuaire. Ajoutez-la d’abord.',
    en: 'This organisation is not in the directory. Add it first.',
  },
  SAME_ORGANISATION: { fr: 'C’est déjà son organisation.', en: 'This is already their organisation.' },
} as const;
