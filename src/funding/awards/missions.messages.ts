export const fundedMissionWords = {
  title: { fr: 'Missions financées', en: 'Funded missions' },
  announce: {
    fr: 'Annoncer la mission que cette aide finance',
    en: 'Announce the mission that this award funds',
  },
  figure: {
    fr: (name: string, value: string) => `${name} : ${value}`,
    en: (name: string, value: string) => `${name}: ${value}`,
  },
  notPublished: {
    fr: 'Les missions que l’aide finance n’ont pas encore publié de chiffres. Publiez leurs totaux pour que ce rapport les propose.',
    en: 'The missions that the award funds have not published any figures yet. Publish their totals, and this report will propose them.',
  },
  proposed: {
    fr: 'Ce rapport propose les chiffres publiés par les missions que l’aide finance. Vérifiez-les, et ne gardez que les dépenses du projet aidé. Ils ne seront comptés qu’une fois.',
    en: 'This report proposes the figures published by the missions that the award funds. Check them, and keep only the funded project’s costs. They will be counted only once.',
  },
} as const;
