/** What pages say around the rules that depend on the day of the sitting. */
export const datedLawWords = {
  title: { fr: 'Selon la date de la séance', en: 'Rules that depend on the meeting date' },
  lead: {
    fr: 'Chaque séance suit le droit en vigueur à sa date. Voici les règles en vigueur aujourd’hui.',
    en: 'Each meeting follows the law in force on its date. These are the rules in force today.',
  },
  since: { fr: (day: string) => `Depuis le ${day}`, en: (day: string) => `Since ${day}` },
  inForce: { fr: 'En vigueur', en: 'In force' },
  unconfirmed: {
    fr: 'Source secondaire, à confirmer dans le texte en vigueur',
    en: 'From a secondary source, to be checked against current legislation',
  },
  representatives: { fr: 'Représentants dans un organisme', en: 'Representatives in another body' },
  severalMandates: { fr: 'Élus qui ont plusieurs mandats', en: 'Members of several councils' },
  exemptBodies: { fr: 'Organismes sans déport', en: 'Bodies that require no withdrawal' },
  maternity: { fr: 'Pouvoir pendant un congé de maternité', en: 'Proxy during maternity leave' },
  budget: { fr: 'Projet de budget', en: 'Draft budget' },
  note: { fr: 'Note explicative', en: 'Explanatory note' },
  copies: { fr: 'Copie aux conseillers municipaux', en: 'Copy to the municipal councillors' },
} as const;
