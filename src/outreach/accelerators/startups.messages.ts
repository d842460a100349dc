export const outcomeWords = {
  title: { fr: 'Ce que sont devenues ses start-up', en: 'How its startups have done' },
  rehearsal: { fr: 'Essai : cette liste est fictive.', en: 'Test: this list is fictitious.' },
  named: { fr: 'Nommées dans ses rapports', en: 'Named in its reports' },
  grown: { fr: 'Ont grandi', en: 'Grew' },
  funded: { fr: 'Ont levé des fonds', en: 'Raised funds' },
  champions: { fr: 'Champions', en: 'Champions' },
  listed: {
    fr: (count: number) => `dont ${count} dans un annuaire public`,
    en: (count: number) => `${count} of them in a public directory`,
  },
  ofCompared: {
    fr: (count: number) => `sur ${count} dont l’évolution est connue`,
    en: (count: number) => `of ${count} whose change is known`,
  },
  ofListed: {
    fr: (count: number) => `sur ${count} dans un annuaire`,
    en: (count: number) => `of ${count} in a directory`,
  },
  table: { fr: 'Start-up retrouvées dans les annuaires', en: 'Startups found in the directories' },
  jobsBefore: { fr: 'Effectif à l’entrée', en: 'Headcount on joining' },
  notMeasuredAgain: { fr: 'non mesuré depuis', en: 'not measured since' },
  raisedSince: { fr: 'Fonds levés depuis', en: 'Funds raised since' },
  champion: { fr: 'Champion', en: 'Champion' },
  sourcesTitle: { fr: 'Sources', en: 'Sources' },
  sources: {
    fr: 'Start-up nommées dans les rapports acceptés, retrouvées par SIREN ou par nom dans les annuaires publics, au {day} ou à leur dernière lecture. Les autres ne sont ni affichées ni mesurées.',
    en: 'Startups named in accepted reports, found by SIREN or by name in the public directories, as of {day} or when last read. The others are neither shown nor measured.',
  },
} as const;
