export const postResourceWords = {
  title: { fr: 'Actualités', en: 'News' },
  description: {
    fr: 'Les actualités du territoire. Son équipe voit aussi les brouillons et les actualités dépubliées.',
    en: 'The territory’s news. Its team also sees drafts and unpublished posts.',
  },
  removal: { fr: 'Dépublie l’actualité.', en: 'Unpublishes the post.' },
  state: { fr: 'État', en: 'Status' },
} as const;

export const postStateRefusals = {
  STATE_INVALID: {
    fr: 'Seule une actualité publiée peut passer à « unpublished », et elle ne redevient pas un brouillon.',
    en: 'Only a published post can become “unpublished”, and it cannot become a draft again.',
  },
} as const;
