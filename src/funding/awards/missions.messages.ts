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
    fr: 'Les missions que l’aide finance n’ont pas encore publié de chiffres. Ce rapport ne propose que des chiffres publiés.',
    en: 'The missions that the award funds have not published any figures yet. This report proposes only published figures.',
  },
  withheld: {
    fr: 'Les chiffres de ce rapport seront publics. Si un total des réponses des entreprises n’est pas publiable, par exemple parce qu’elles sont moins de trois, laissez-le vide ou demandez leur accord.',
    en: 'This report’s figures will be public. If a total of the companies’ answers cannot be published, for example because there are fewer than three of them, leave it blank or ask for their agreement.',
  },
  proposed: {
    fr: 'Ce rapport propose les chiffres publiés par les missions que l’aide finance. Vérifiez-les, et ne gardez que les dépenses du projet aidé. Ils ne seront comptés qu’une fois.',
    en: 'This report proposes the figures published by the missions that the award funds. Check them, and keep only the funded project’s costs. They will be counted only once.',
  },
} as const;
