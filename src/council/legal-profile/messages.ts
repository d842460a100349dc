export const legalProfileWords = {
  title: {
    fr: 'Corriger le droit applicable ou le nombre de sièges',
    en: 'Correct the applicable law or the number of seats',
  },
  about: {
    fr: 'Corrigez une erreur faite à la création de l’assemblée.',
    en: 'Correct a mistake made when the assembly was created.',
  },
  lead: {
    fr: 'Le droit applicable, les statuts et le nombre de sièges peuvent être corrigés jusqu’à la première séance.',
    en: 'The applicable law, the articles of association and the number of seats can be corrected until the first meeting.',
  },
} as const;

export const legalProfileRefusals = {
  MEETING_CONVENED: {
    fr: 'Une séance a été convoquée selon les règles actuelles. Annulez-la, faites la correction, puis convoquez de nouveau.',
    en: 'A meeting was called under the current rules. Cancel it, make the correction, then send a new meeting notice.',
  },
  LAW_APPLIED: {
    fr: 'Une séance a eu lieu selon ces règles : son quorum et ses votes en dépendent. Pour appliquer d’autres règles, demandez à l’administrateur d’ajouter une organisation, puis créez une nouvelle assemblée dans cette organisation.',
    en: 'A meeting was held under these rules, and its quorum and votes depend on them. To apply other rules, ask the administrator to add an organisation, then create a new assembly there.',
  },
  SEATS_APPLIED: {
    fr: 'Une séance a eu lieu avec ce nombre de sièges. Pour le changer à partir d’une date, utilisez « Renouveler l’assemblée », dans Membres.',
    en: 'A meeting was held with this number of seats. To change it from a given date, use “Update the assembly after an election”, under Members.',
  },
  SEAT_HELD: {
    fr: 'Le siège {text} a déjà été attribué. Saisissez un nombre de sièges au moins égal à ce numéro, ou renouvelez l’assemblée.',
    en: 'Seat {text} has already been assigned, so the number of seats cannot be lower than that. Enter a higher number, or use “Update the assembly after an election”.',
  },
  SUBSTITUTES_NAMED: {
    fr: 'Le droit applicable choisi ne prévoit pas de suppléants. Mettez d’abord fin aux suppléances, dans Membres.',
    en: 'This legal framework does not allow substitutes. End their appointments first, under Members.',
  },
} as const;
