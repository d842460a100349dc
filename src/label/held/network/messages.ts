import { counted } from '#kit/base/grammar.ts';
/** What the registry of labels says: who held the label on a day, and how surely. */
export const labelsWords = {
  title: { fr: 'Les labels', en: 'Labels' },
  lead: {
    fr: 'Les territoires labellisés à une date donnée, d’après les décisions et les événements enregistrés. La liste signale les dates imprécises et les labels dont la situation ultérieure n’est pas connue.',
    en: 'The territories that held the label on a given date, based on recorded decisions and events. The list flags approximate dates and labels whose later status is not known.',
  },
  day: { fr: 'Date', en: 'Date' },
  show: { fr: 'Afficher', en: 'Show' },
  badDay: {
    fr: 'Cette date n’existe pas. La situation d’aujourd’hui est affichée.',
    en: 'This date is not valid. Showing today’s list instead.',
  },
  on: { fr: (day: string) => `Le ${day}`, en: (day: string) => `On ${day}` },
  count: {
    fr: (held: number, perhaps: number, expired: number) =>
      (held === 0 && expired > 0
        ? `Aucun label en cours connu : ${counted(expired, 'fr', 'expiré')} dont la suite n’est pas connue`
        : counted(held, 'fr', 'territoire labellisé', 'territoires labellisés')) +
      (perhaps > 0 ? `, ${perhaps} à confirmer faute de date précise` : ''),
    en: (held: number, perhaps: number, expired: number) =>
      (held === 0 && expired > 0
        ? `No label is known to be valid: ${expired} expired (later status not known)`
        : counted(held, 'en', 'labelled territory', 'labelled territories')) +
      (perhaps > 0 ? `, ${perhaps} unconfirmed (exact date unknown)` : ''),
  },
  given: {
    fr: (count: number) =>
      `Cette page liste ${counted(count, 'fr', 'label décerné', 'labels décernés')} depuis le début du programme. Ce jour-là :`,
    en: (count: number) =>
      `This page lists ${counted(count, 'en', 'label')} granted since the programme began. On that date:`,
  },
  none: { fr: 'Aucun label ce jour-là.', en: 'No labels on that date.' },
  territory: { fr: 'Candidature', en: 'Application' },
  standing: { fr: 'Situation', en: 'Status' },
  since: { fr: 'Depuis', en: 'Since' },
  until: { fr: 'Jusqu’à', en: 'Until' },
  source: { fr: 'Source', en: 'Source' },
  held: { fr: 'labellisé', en: 'holds the label' },
  suspended: { fr: 'label suspendu', en: 'label suspended' },
  perhaps: { fr: 'incertain', en: 'uncertain' },
  undated: { fr: 'labellisé, date non connue', en: 'label awarded, date not known' },
  without: { fr: 'sans label', en: 'no label' },
  outside: { fr: 'attribué hors appel', en: 'granted without a call' },
  thematic: { fr: 'label thématique pilote', en: 'pilot thematic label' },
  others: { fr: 'Sans label ce jour-là', en: 'No label on that date' },
  renewals: { fr: 'Demandes de renouvellement', en: 'Renewal requests' },
  request: { fr: 'Demande', en: 'Request' },
  renewed: { fr: 'Label concerné', en: 'Label' },
  today: { fr: 'Situation aujourd’hui', en: 'Status today' },
  lastDay: { fr: 'Fin de validité', en: 'End of validity' },
  obtained: { fr: 'Label obtenu', en: 'Label obtained' },
  renewalOf: { fr: 'Demande de renouvellement de', en: 'Renewal request for' },
  dayInvalid: {
    fr: 'Saisissez une date valide, par exemple au=2026-06-30.',
    en: 'Enter a valid date, for example au=2026-06-30.',
  },
  network: { fr: 'Le réseau national', en: 'The national network' },
  asJson: { fr: 'Cette liste en JSON', en: 'This list as JSON' },
  carrierUnknown: { fr: 'porteur non connu', en: 'lead organisation not known' },
};
