export const withdrawalWords = {
  selectionLead: {
    fr: 'Les demandes reviennent en instruction : vous pourrez accorder le financement, ou le refuser pour d’autres motifs. Les refus et leurs lettres restent dans les dossiers.',
    en: 'The applications go back to review. You can then award the funding, or refuse it for other reasons. Each refusal and its letter stay on the application’s page.',
  },
  law: {
    fr: 'Un refus illégal peut être retiré dans les quatre mois (code des relations entre le public et l’administration, art. L243-3). Tout refus peut être abrogé à tout moment, sans effet rétroactif (art. L243-1).',
    en: 'An unlawful refusal can be withdrawn within four months (French Code of Relations between the Public and the Administration, art. L243-3). Any refusal can be repealed at any time, without retroactive effect (art. L243-1).',
  },
  late: { fr: 'Refus datant de plus de quatre mois', en: 'Refused more than four months ago' },
  lateText: {
    fr: 'Le délai de retrait est dépassé. Vous pouvez continuer : votre décision sera une abrogation, qui ne vaut que pour l’avenir.',
    en: 'The time limit for a withdrawal has passed. You can continue: the refusal will be repealed, without retroactive effect.',
  },
  refusedOn: { fr: 'Refus du {day}', en: 'Refusal dated {day}' },
  reasons: { fr: 'Motifs du retrait', en: 'Reasons for the withdrawal' },
  reasonsHint: {
    fr: 'Ces motifs sont destinés au demandeur.',
    en: 'These reasons are meant for the applicant.',
  },
  history: { fr: 'Refus retirés', en: 'Withdrawn refusals' },
  refusalReasons: { fr: 'Motifs du refus', en: 'Reasons for the refusal' },
  withdrawnOn: { fr: 'Retiré le', en: 'Withdrawn on' },
} as const;
