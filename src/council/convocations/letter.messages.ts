// The notices from before release 0.9 are rendered with these texts, apart from the link's: see `issuedBefore09`.
export const letterWords = {
  download: { fr: 'Convocation à imprimer (PDF)', en: 'Notice to print (PDF)' },
  title: { fr: 'Convocation', en: 'Meeting notice' },
  second: { fr: 'Seconde convocation', en: 'Second notice' },
  urgent: { fr: 'Convocation en urgence', en: 'Urgent notice' },
  assembly: { fr: 'Assemblée', en: 'Assembly' },
  when: { fr: 'Date', en: 'Date' },
  place: { fr: 'Lieu', en: 'Place' },
  byVideo: { fr: 'en visioconférence', en: 'by video' },
  reason: { fr: 'Motif de l’urgence', en: 'Reason for the urgency' },
  registerNumber: {
    fr: (number: number): string => `n° ${number}`,
    en: (number: number): string => `no. ${number}`,
  },
  greeting: { fr: 'Madame, Monsieur,', en: 'Dear member,' },
  invitation: {
    fr: 'Vous êtes convoqué à la séance indiquée ci-dessus (L2121-10 CGCT). Si vous ne pouvez pas y assister, vous pouvez donner un pouvoir écrit à un autre membre (L2121-20 CGCT).',
    en: 'You are invited to attend the meeting above (L2121-10 CGCT). If you cannot attend, you may give a written proxy to another member (L2121-20 CGCT).',
  },
  committeeInvitation: {
    fr: 'Vous êtes convoqué à la séance indiquée ci-dessus.',
    en: 'You are invited to attend the meeting above.',
  },
  agenda: { fr: 'Ordre du jour', en: 'Agenda' },
  item: { fr: 'Point', en: 'Item' },
  subject: { fr: 'Objet', en: 'Subject' },
  attachments: { fr: 'Pièces jointes', en: 'Attachments' },
  dated: { fr: (day: string): string => `Le ${day}`, en: (day: string): string => `Dated ${day}` },
  signer: { fr: 'La présidence', en: 'The chair' },
} as const;
