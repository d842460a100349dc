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
  proposed: {
    fr: 'Ce rapport propose les chiffres publiés par les missions que l’aide finance. Vérifiez-les, et ne gardez que les dépenses du projet aidé. Ils ne seront comptés qu’une fois.',
    en: 'This report proposes the figures published by the missions that the award funds. Check them, and keep only the funded project’s costs. They will be counted only once.',
  },
} as const;
