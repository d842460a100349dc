export const copyWords = {
  title: { fr: 'Copie aux conseillers municipaux', en: 'Copy to the municipal councillors' },
  lead: {
    fr: 'Envoyez la copie par courriel aux conseillers ou à leur mairie. Si elle a déjà été envoyée par un autre moyen, saisissez la date.',
    en: 'E-mail the copy to the councillors or their town halls. If it was already sent another way, enter the date.',
  },
  afterSending: {
    fr: 'Après l’envoi de la convocation, vous pourrez envoyer cette copie depuis sa page.',
    en: 'After you send the meeting notice, you can send this copy from its page.',
  },
  recipients: { fr: 'Adresses électroniques', en: 'E-mail addresses' },
  recipientsHint: {
    fr: 'Collez une colonne de tableur ou une liste. Chaque adresse reçoit son propre message, avec l’ordre du jour et le lien vers les notes.',
    en: 'Paste a spreadsheet column or a list. Each address gets its own message, with the agenda and the link to the notes.',
  },
  sentOn: {
    fr: 'Ou date d’envoi, si la copie a déjà été envoyée',
    en: 'Or date sent, if the copy has already gone out',
  },
  button: { fr: 'Envoyer la copie ou enregistrer la date', en: 'Send the copy or save the date' },
  notYet: { fr: 'Aucun envoi enregistré.', en: 'Not recorded as sent.' },
  sent: { fr: (day: string) => `Envoyée le ${day}.`, en: (day: string) => `Sent on ${day}.` },
} as const;

export const copyRefusals = {
  COPY_EITHER: {
    fr: 'Saisissez soit des adresses, soit la date d’un envoi déjà fait.',
    en: 'Enter either addresses or the date the copy was sent.',
  },
  ADDRESS_UNREADABLE: {
    fr: '« {text} » n’est pas une adresse électronique.',
    en: '“{text}” is not an e-mail address.',
  },
  TOO_MANY_ADDRESSES: {
    fr: 'Saisissez {text} adresses au plus à la fois.',
    en: 'Enter at most {text} addresses at a time.',
  },
  COPY_BEFORE_CONVOCATION: {
    fr: 'La convocation a été envoyée le {day}. La copie ne peut pas être antérieure.',
    en: 'The meeting notice was sent on {day}. The copy cannot be dated earlier than that.',
  },
  COPY_TOO_LATE: {
    fr: 'La séance est ouverte, close ou annulée : vous ne pouvez plus envoyer la copie. Vous pouvez saisir la date d’un envoi déjà fait.',
    en: 'The meeting is open, closed or cancelled, so you can no longer send the copy. You can still enter the date it was sent.',
  },
} as const;
