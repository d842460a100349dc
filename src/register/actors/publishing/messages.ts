export const publishingWords = {
  keptByCompany: {
    fr: 'Ce que l’entreprise garde confidentiel, et qu’elle seule peut publier',
    en: 'What the company keeps confidential, and only it can publish',
  },
  keptByBoth: {
    fr: 'Ce que votre équipe a masqué, et pourra publier quand l’entreprise aura choisi « Public » pour ce type de chiffres',
    en: 'What your team hid, and can publish once the company chooses “Public” for that type of figure',
  },
  leftHidden: {
    fr: (count: number, names: string) =>
      `Ce qu’une entreprise garde confidentiel n’a pas été publié. Entreprises concernées (${count}) : ${names}`,
    en: (count: number, names: string) =>
      `What a company keeps confidential was not published. Companies concerned (${count}): ${names}`,
  },
  noRemarks: {
    fr: 'Les remarques et les sources privées ne sont pas publiées.',
    en: 'Remarks and private sources are not published.',
  },
  privateDetails: { fr: 'Remarques et sources non publiées', en: 'Unpublished remarks and sources' },
  source: { fr: (title: string) => `source : ${title}`, en: (title: string) => `source: ${title}` },
  more: {
    fr: (count: number) => `Et ${count} de plus. Sélectionnez moins d’organisations pour tout relire.`,
    en: (count: number) => `And ${count} more. Select fewer organisations to read them all.`,
  },
  newer: {
    fr: (day: string) => `non repris : la valeur actuelle, du ${day}, est plus récente`,
    en: (day: string) => `not applied: the current value, of ${day}, is newer`,
  },
  newerFields: {
    fr: (names: string) => `Modifié depuis cet envoi : ${names}. La valeur la plus récente est conservée.`,
    en: (names: string) => `Edited since this was sent: ${names}. The newer value is kept.`,
  },
  newerReason: {
    fr: 'Cette information a été modifiée depuis votre envoi.',
    en: 'This information has been edited since you sent it.',
  },
  staysWithTeam: { fr: 'non publié : l’équipe l’a masqué', en: 'not published: the team hid it' },
  requestStaysHidden: {
    fr: 'Ce chiffre est aujourd’hui confidentiel. Il le restera si vous acceptez.',
    en: 'This figure is now confidential. It will stay so if you accept.',
  },
  mergeHides: {
    fr: (count: number) =>
      `Chiffres et besoins publics qui seront masqués, car l’autre organisation les garde confidentiels : ${count}.`,
    en: (count: number) =>
      `Public figures and needs that will be hidden, since the other organisation keeps them confidential: ${count}.`,
  },
} as const;

export const publishingRefusals = {
  LIST_CHANGED: {
    fr: 'Ce qui deviendrait public a changé depuis l’ouverture de cette page. Relisez la liste, puis enregistrez.',
    en: 'What would become public has changed since you opened this page. Read the list again, then save.',
  },
  LIST_TOO_LONG: {
    fr: 'Cette page ne peut pas afficher tout ce qui deviendrait public. Sélectionnez moins d’organisations.',
    en: 'This page cannot show everything that would become public. Select fewer organisations.',
  },
  HIDDEN_BY_COMPANY: {
    fr: 'L’entreprise a réservé ce besoin à votre équipe. Elle seule peut le publier.',
    en: 'The company shared this need with your team only. Only the company can publish it.',
  },
  HIDDEN_BY_TEAM: {
    fr: 'L’équipe du territoire garde ce besoin pour elle. Pour le publier, écrivez votre propre texte.',
    en: 'The territory’s team keeps this need private. To publish it, write your own text.',
  },
} as const;
