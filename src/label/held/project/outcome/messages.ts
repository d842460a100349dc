export const outcomeWords = {
  title: { fr: 'Avancement du projet', en: 'Progress of the project' },
  all: { fr: 'Avancement des projets', en: 'Progress of the projects' },
  lastPlan: { fr: 'Bilan du plan précédent', en: 'Outcome of the last plan' },
  territory: { fr: 'Territoire', en: 'Territory' },
  action: { fr: 'Action', en: 'Action' },
  whole: { fr: 'Tout le plan', en: 'Whole plan' },
  onCourse: { fr: 'Actions qui avancent comme prévu', en: 'Actions on course' },
  spent: { fr: 'Dépensé / prévu', en: 'Spent / planned' },
  received: { fr: 'Reçu / dû', en: 'Received / due' },
  results: { fr: 'Résultat / cible', en: 'Result / target' },
  note: {
    fr: (day: string) =>
      `Au ${day}, selon l’équipe du territoire. Une action avance comme prévu si elle est en cours ou terminée, sans retard ni silence. Les montants sont en numéraire.`,
    en: (day: string) =>
      `On ${day}, according to the territory’s team. An action on course is under way or done, and neither late nor silent. Amounts are in cash.`,
  },
  site: {
    fr: (name: string) => `Lu sur le site ${name}.`,
    en: (name: string) => `Read on the site of ${name}.`,
  },
  unknown: {
    fr: 'Non connu, faute de plan ou parce que le site du territoire ne publie pas son avancement :',
    en: 'Not known, for lack of a plan or because the territory’s site does not publish its progress:',
  },
  publish: { fr: 'Publier l’avancement', en: 'Publish the progress' },
  save: { fr: 'Enregistrer', en: 'Save' },
  sharing: {
    fr: 'Publier l’avancement dans les résultats du programme',
    en: 'Publish the progress in the programme’s results',
  },
  sharingHint: {
    fr: 'Une fois publiés, les titres, dates, états et dépenses des actions, les cibles chiffrées, leurs résultats et les montants reçus sont publics, et tenus à jour. Vos textes et les noms des financeurs n’y figurent pas, mais un engagement publié est affiché comme tenu dès que tout son montant est reçu. Si le programme a son propre site, sa direction ne voit que ce que vous publiez.',
    en: 'Once published, the actions’ titles, dates, statuses and spending, the numerical targets, their results and the amounts received are public, and kept up to date. Your texts and the funders’ names are left out, but a published commitment shows as kept once its whole amount is received. If the programme has its own site, its office sees only what you publish.',
  },
} as const;
