export const axesWords = {
  edit: { fr: 'Modifier les axes', en: 'Edit the priorities' },
  communities: { fr: 'Axe 1 : le label et les territoires', en: 'Priority 1: the label and the territories' },
  acceleration: { fr: 'Axe 2 : les entreprises', en: 'Priority 2: companies' },
  attractiveness: { fr: 'Axe 3 : l’international', en: 'Priority 3: abroad' },
  name: { fr: 'Nom', en: 'Name' },
  aim: { fr: 'Objectif', en: 'Aim' },
  sheet: { fr: 'Fiche qui donne le montant annoncé', en: 'Fact sheet that gives the announced amount' },
  sheetHint: {
    fr: 'Sans fiche, la page additionne les montants annoncés des fonds de cet axe.',
    en: 'Without one, the page adds up the announced amounts of this priority’s funds.',
  },
} as const;
