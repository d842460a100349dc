export const awaitedWords = {
  count: {
    fr: (count: number): string =>
      count === 1 ? '1 demande attend votre équipe' : `${count} demandes attendent votre équipe`,
    en: (count: number): string =>
      count === 1 ? '1 request is waiting for your team' : `${count} requests are waiting for your team`,
  },
  request: {
    fr: (number: number): string => `Demande ${number}`,
    en: (number: number): string => `Request ${number}`,
  },
  due: { fr: (day: string): string => `, pour le ${day}`, en: (day: string): string => `, due by ${day}` },
  promised: { fr: ', à corriger dans la prochaine version', en: ', to correct in the next version' },
  answer: { fr: 'Répondre aux demandes', en: 'Answer the requests' },
} as const;
