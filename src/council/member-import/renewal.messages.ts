import { memberWords } from '../members/messages.ts';

export const renewalWords = {
  title: memberWords.renew,
  lead: {
    fr: 'Après une élection, importez la liste complète des nouveaux membres. Un aperçu s’affiche d’abord. Les séances passées ne changent pas.',
    en: 'After an election, upload the full list of new members. You will see a preview first. Past meetings do not change.',
  },
  day: { fr: 'Date d’effet', en: 'Effective date' },
  dayHint: {
    fr: 'Le jour de la séance d’installation (L5211-8 CGCT pour une intercommunalité). Il peut être à venir.',
    en: 'The day of the first meeting (L5211-8 CGCT for an intermunicipal body). It can be in the future.',
  },
  seats: { fr: 'Nombre de sièges', en: 'Number of seats' },
  corrects: {
    fr: (day: string) => `Ce fichier corrige le renouvellement du ${day}`,
    en: (day: string) => `This file corrects the membership update dated ${day}`,
  },
  recorded: {
    fr: (day: string, seats: number) => `Renouvellement enregistré au ${day}. Nombre de sièges : ${seats}.`,
    en: (day: string, seats: number) =>
      `Membership updated with effect from ${day}. Number of seats: ${seats}.`,
  },
  canCorrect: {
    fr: 'En cas d’erreur de fichier, de date ou de nombre de sièges, recommencez ci-dessous.',
    en: 'If the file, the date or the number of seats was wrong, start again below.',
  },
  seeMembers: { fr: 'Voir les membres', en: 'See the members' },
  replaces: {
    fr: (day: string) => `Ce fichier remplace le renouvellement du ${day}. L’aperçu montre les différences.`,
    en: (day: string) =>
      `This file replaces the membership update dated ${day}. The preview shows the differences.`,
  },
  change: {
    fr: (from: number, to: number) => (from === to ? String(to) : `${to} (au lieu de ${from})`),
    en: (from: number, to: number) => (from === to ? String(to) : `${to} (instead of ${from})`),
  },
  vacant: { fr: 'Sièges vacants', en: 'Vacant seats' },
  president: { fr: 'Présidence', en: 'President' },
  noPresident: { fr: 'À désigner après son élection', en: 'To be recorded once elected' },
  name: { fr: 'Nom', en: 'Name' },
  email: { fr: 'E-mail', en: 'E-mail' },
  staying: { fr: (n: number) => `Membres reconduits : ${n}`, en: (n: number) => `Continuing members: ${n}` },
  arriving: { fr: (n: number) => `Nouveaux membres : ${n}`, en: (n: number) => `New members: ${n}` },
  leaving: { fr: (n: number) => `Membres sortants : ${n}`, en: (n: number) => `Outgoing members: ${n}` },
  effects: {
    fr: 'Les membres reconduits conservent leur compte. À la date d’effet, les sortants perdent leur accès, et les suppléants du fichier remplacent les précédents.',
    en: 'Continuing members keep their accounts. On the effective date, outgoing members lose access, and the file’s substitutes replace the previous ones.',
  },
  stays: { fr: 'Membre reconduit', en: 'Continuing member' },
  nobody: { fr: 'Le fichier ne nomme aucun membre.', en: 'The file names no member.' },
  confirm: { fr: 'Confirmer le renouvellement', en: 'Confirm the new membership' },
  tooEarly: {
    fr: (day: string) =>
      `Choisissez le ${day} ou plus tard. Une date antérieure modifierait une séance ou un changement de membre déjà enregistré.`,
    en: (day: string) =>
      `Choose ${day} or later. An earlier date would alter a recorded meeting or membership change.`,
  },
  DAY_INVALID: {
    fr: 'Indiquez la date d’effet, par exemple 12/04/2026.',
    en: 'Enter the effective date, such as 2026-04-12.',
  },
  SEATS_INVALID: {
    fr: 'Indiquez un nombre de sièges de 1 à 500.',
    en: 'Enter a number of seats from 1 to 500.',
  },
  NOT_CORRECTABLE: {
    fr: 'Le dernier renouvellement n’est plus modifiable : une séance ou un changement de membre a été enregistré depuis.',
    en: 'The last membership update can no longer be corrected because a meeting or another membership change has been recorded since.',
  },
  SITTING_CONVENED: {
    fr: 'Les membres à remplacer sont déjà convoqués à une séance. Annulez-la, renouvelez l’assemblée, puis convoquez de nouveau.',
    en: 'The outgoing members have already been called to a meeting. Cancel the meeting, update the membership, then send a new meeting notice.',
  },
  PREVIEW_OUTDATED: {
    fr: 'Cet aperçu n’est plus à jour. Rien n’a été enregistré. Importez de nouveau le fichier.',
    en: 'This preview is out of date. Nothing was saved. Upload the file again.',
  },
} as const;
