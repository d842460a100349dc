export const changeWords = {
  sinceSent: {
    fr: 'Ce qui a changé depuis l’envoi au conseil',
    en: 'What has changed since it was sent to the council',
  },
  sinceWritten: {
    fr: 'Ce qui a changé depuis la rédaction de la note',
    en: 'What has changed since the note was written',
  },
  before: { fr: 'Avant :', en: 'Before:' },
  now: { fr: 'Maintenant :', en: 'Now:' },
  added: { fr: 'Ajouté :', en: 'Added:' },
  removed: { fr: 'Retiré :', en: 'Removed:' },
  review: {
    fr: 'Les deux documents reprennent ces changements, sauf dans « Le projet en bref ». Relisez ce texte, puis enregistrez la note.',
    en: 'Both documents include these changes, except in “The project in brief”. Check that text, then save the note.',
  },
  differs: {
    fr: 'Le dossier donne un autre montant ou une autre échéance que la note',
    en: 'The application gives a different amount or date from the note',
  },
} as const;

export const ownerWords = {
  title: {
    fr: 'Un engagement de cette collectivité manque dans la note ?',
    en: 'Is one of this authority’s commitments missing from the note?',
  },
  question: {
    fr: (owner: string, council: string) => `« ${owner} » désigne-t-il « ${council} » ?`,
    en: (owner: string, council: string) => `Is “${owner}” the same authority as “${council}”?`,
  },
  yes: { fr: 'Oui, reprendre ses engagements dans la note', en: 'Yes, include its commitments in the note' },
  no: { fr: 'Non, c’est une autre organisation', en: 'No, it is another organisation' },
  others: { fr: 'Noms qui désignent aussi cette collectivité', en: 'Names that also mean this authority' },
  save: { fr: 'Confirmer les noms', en: 'Confirm the names' },
} as const;

export const awaitedWords = {
  title: { fr: 'Après le vote, le dossier attend encore', en: 'After the vote, the application still needs' },
  fromTeam: { fr: 'De votre équipe :', en: 'From your team:' },
  fromLead: { fr: 'De la personne responsable du territoire :', en: 'From the territory’s lead:' },
  extract: {
    fr: (council: string, which: string) =>
      `Du secrétariat (${council}) : la publication de l’extrait de la délibération (${which}).`,
    en: (council: string, which: string) =>
      `From the clerk (${council}): the published extract of the resolution (${which}).`,
  },
  vote: {
    fr: (council: string) => `D’une autre assemblée (${council}) : son vote.`,
    en: (council: string) => `From another council (${council}): its vote.`,
  },
  notVoted: {
    fr: (council: string) => `Revoir les engagements qui n’ont pas été votés : ${council}`,
    en: (council: string) => `Review the commitments that were not voted: ${council}`,
  },
  stillCounted: {
    fr: 'Ces engagements n’ont pas été votés. Ceux que vous avez créés dans la note ne sont ni comptés, ni déposés. Le dossier compte les autres, et ceux déjà publiés, tant que vous ne les retirez pas.',
    en: 'These commitments were not voted. Those that you created in the note are neither counted nor submitted. The application counts the others, and any already published, until you withdraw them.',
  },
  changed: {
    fr: (council: string) => `Les engagements ont changé depuis l’envoi de la note : ${council}`,
    en: (council: string) => `The commitments have changed since the note was sent: ${council}`,
  },
  missing: {
    fr: (count: number) => `Compléter les éléments manquants (${count})`,
    en: (count: number) => `Fill in the missing items (${count})`,
  },
  filing: { fr: 'le dépôt du dossier.', en: 'its submission.' },
} as const;
