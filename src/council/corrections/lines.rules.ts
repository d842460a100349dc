/** The words that a correction stores in its lines. */
export const linePhrases = {
  changed: { fr: 'modifié (huis clos)', en: 'changed (closed session)' },
  vote: { fr: 'Vote', en: 'Vote' },
  names: { fr: 'Votes par nom', en: 'Votes by name' },
  attendance: { fr: 'Présence', en: 'Attendance' },
  present: { fr: 'Présent(e)', en: 'Present' },
  represented: { fr: 'Représenté(e)', en: 'Represented' },
  absent: { fr: 'Absent(e)', en: 'Absent' },
  arrivedAt: { fr: (hour: string) => `arrivée à ${hour}`, en: (hour: string) => `arrived at ${hour}` },
  leftAt: { fr: (hour: string) => `départ à ${hour}`, en: (hour: string) => `left at ${hour}` },
  atOpening: { fr: 'Présents à l’ouverture du point', en: 'Present when the item opened' },
  holder: { fr: 'Porteur du pouvoir', en: 'Proxy holder' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstention', en: 'Abstention' },
  none: { fr: 'Ne prend pas part', en: 'Not taking part' },
} as const;
