export const oldFigureWords = {
  title: { fr: 'Chiffres à actualiser', en: 'Figures to update' },
  count: {
    fr: (count: number) => (count === 1 ? '1 chiffre est ancien.' : `${count} chiffres sont anciens.`),
    en: (count: number) => (count === 1 ? '1 figure is out of date.' : `${count} figures are out of date.`),
  },
  why: {
    fr: 'Ces chiffres ont plus de deux ans, viennent du dossier précédent ou ont changé dans l’annuaire. Si vous les gardez, ils sont déposés avec leur date.',
    en: 'These figures are over two years old, come from the previous application or have changed in the directory. If you keep them, they are submitted with their date.',
  },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  presented: { fr: 'Dans le dossier', en: 'In the application' },
  newer: { fr: 'Plus récent', en: 'More recent' },
  directory: { fr: 'annuaire, aujourd’hui', en: 'directory, today' },
  moved: {
    fr: (presented: string, today: string) =>
      ` : ${presented} dans le dossier, ${today} dans l’annuaire aujourd’hui.`,
    en: (presented: string, today: string) =>
      `: ${presented} in the application, ${today} in the directory today.`,
  },
  enter: { fr: 'Saisir un chiffre récent', en: 'Enter a recent figure' },
} as const;
