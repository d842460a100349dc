export const linkWords = {
  linkedFrom: { fr: 'Des liens du site y mènent', en: 'Links on the site lead there' },
  linksHidden: {
    fr: 'Les visiteurs ne verront plus ces liens. Relisez les phrases qui les entourent :',
    en: 'Visitors will stop seeing these links. Check the sentences around them:',
  },
  menu: { fr: 'Menu ou pied de page', en: 'Menu or footer' },
  others: { fr: (count: number) => `et ${count} de plus`, en: (count: number) => `and ${count} more` },
  notPublic: { fr: 'non public', en: 'not public' },
} as const;
