export const richTextWords = {
  table: { fr: (rank: number) => `Tableau ${rank}`, en: (rank: number) => `Table ${rank}` },
  picture: { fr: 'Illustration', en: 'Illustration' },
} as const;
