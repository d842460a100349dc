export const copyLinkWords = {
  share: { fr: 'Lien à partager', en: 'Link to share' },
  copy: { fr: 'Copier le lien', en: 'Copy the link' },
  copied: { fr: 'Lien copié', en: 'Link copied' },
} as const;
