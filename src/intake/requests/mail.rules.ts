export const messageMails = {
  written: { fr: 'Un candidat vous écrit :\n{text}', en: 'An applicant writes:\n{text}' },
  replied: { fr: 'Le gestionnaire vous répond :\n{text}', en: 'The manager replies:\n{text}' },
} as const;
