export const scopeWords = {
  title: {
    fr: 'Vérifiez que le règlement de minimis général s’applique',
    en: 'Check that the general de minimis regulation applies',
  },
  others: {
    fr: 'Agriculture, pêche, exportation : d’autres règles de minimis',
    en: 'Farming, fishing and exports: other de minimis rules',
  },
  farming: {
    fr: 'Pour la production agricole primaire, le plafond est de 50 000 € sur trois ans (règlement (UE) 1408/2013, art. 3, modifié par le règlement 2024/3118). Totem applique ce plafond si vous choisissez ce régime dans le calcul de minimis.',
    en: 'For primary agricultural production, the ceiling is €50,000 over three years (Regulation (EU) 1408/2013, art. 3, as amended by Regulation 2024/3118). Totem applies this ceiling if you choose this regime in the de minimis calculation.',
  },
  fishing: {
    fr: 'Pour la pêche et l’aquaculture, le plafond est de 30 000 € sur trois exercices, ou de 40 000 € si l’État l’a décidé (règlement (UE) 717/2014, art. 3, modifié par le règlement 2023/2391). Totem applique 30 000 € si vous choisissez ce régime dans le calcul de minimis.',
    en: 'For fishing and aquaculture, the ceiling is €30,000 over three fiscal years, or €40,000 if the State has so decided (Regulation (EU) 717/2014, art. 3, as amended by Regulation 2023/2391). Totem applies €30,000 if you choose this regime in the de minimis calculation.',
  },
  export: {
    fr: 'Une aide de minimis ne peut ni dépendre des quantités exportées, ni payer un réseau de distribution ou les dépenses courantes d’exportation (règlement (UE) 2023/2831, art. 1er). Un salon ou l’étude d’un nouveau marché sont normalement admis.',
    en: 'De minimis aid may not depend on the quantities exported, nor pay for a distribution network or the running costs of exporting (Regulation (EU) 2023/2831, art. 1). A trade fair or a study of a new market is normally allowed.',
  },
  activity: {
    fr: 'Selon Sirene, c’est l’activité principale de :',
    en: 'According to Sirene, this is the main activity of:',
  },
} as const;
