export const lateFilingWords = {
  title: { fr: 'Autoriser un dépôt tardif', en: 'Allow a late submission' },
  lead: {
    fr: 'Une seule organisation pourra déposer après la clôture.',
    en: 'This allows a single organisation to submit after the closing date.',
  },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  choose: { fr: 'Choisissez', en: 'Choose' },
  until: { fr: 'Date limite accordée', en: 'Extended deadline' },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: { fr: 'Ce motif n’est pas publié.', en: 'This reason is not published.' },
  allow: { fr: 'Autoriser', en: 'Allow' },
  given: { fr: 'Autorisations accordées', en: 'Permissions given' },
  none: {
    fr: 'Aucune autorisation pour cet appel.',
    en: 'No late submissions have been allowed for this call.',
  },
  action: { fr: 'Action', en: 'Action' },
  withdraw: { fr: 'Retirer', en: 'Withdraw' },
  allowed: { fr: 'Le dépôt tardif est autorisé.', en: 'The late submission is allowed.' },
  withdrawn: { fr: 'L’autorisation est retirée.', en: 'The permission is withdrawn.' },
} as const;

export const lateFilingRefusals = {
  OWN_ORGANISATION: {
    fr: 'Vous avez un rôle dans cette organisation. Demandez à un collègue de décider.',
    en: 'You have a role in this organisation. Ask a colleague to decide.',
  },
  NO_CLOSING_DATE: { fr: 'Cet appel n’a pas de date de clôture.', en: 'This call has no closing date.' },
  NOT_AFTER_CLOSING: {
    fr: 'Choisissez une date postérieure au {day}, date de clôture de l’appel.',
    en: 'Choose a date after the closing date, {day}.',
  },
  DAY_PAST: { fr: 'Cette date est déjà passée.', en: 'This date is in the past.' },
} as const;
