import { counted } from '#kit/base/grammar.ts';
import { preciseHour } from '#kit/dates/instant.ts';

/** What the pages of sittings say to everybody. Desks and refusals have words of their own. */
export const councilWords = {
  council: { fr: 'Le conseil', en: 'The council' },
  sittings: { fr: 'Séances', en: 'Meetings' },
  sittingsLead: {
    fr: 'Suivez les séances en direct : ordre du jour, quorum, débats, votes et résultats.',
    en: 'Follow meetings live: agenda, quorum, debate, votes and results.',
  },
  none: { fr: 'Aucune séance convoquée', en: 'No meeting has been convened' },
  noneHint: {
    fr: 'Le secrétariat de l’assemblée convoque les séances.',
    en: 'The council’s secretariat convenes the meetings.',
  },
  rehearsal: { fr: 'Essai, sièges fictifs', en: 'Test, fictitious seats' },
  rehearsalNote: {
    fr: 'Séance d’essai : les sièges, les groupes et les votes sont fictifs.',
    en: 'Test meeting: seats, groups and votes are fictitious.',
  },
  realSitting: { fr: 'Séance', en: 'Meeting' },
  noDate: { fr: 'sans date : peut commencer à tout moment', en: 'no date: start it at any time' },
  unknownDate: { fr: 'date non connue', en: 'date not known' },
  inOffice: {
    fr: (seats: number) => `${counted(seats, 'fr', 'membre')} en exercice`,
    en: (seats: number) => `${counted(seats, 'en', 'member')} in office`,
  },
  itemCount: {
    fr: (items: number) => `${items} point${items > 1 ? 's' : ''} à l’ordre du jour`,
    en: (items: number) => `${items} agenda item${items === 1 ? '' : 's'}`,
  },
  follow: { fr: 'Suivre la séance', en: 'Follow the meeting' },
  refresh: { fr: 'Actualiser', en: 'Refresh' },
  readAt: {
    fr: (at: Date) => `État à ${preciseHour(at, 'fr')}`,
    en: (at: Date) => `As of ${preciseHour(at, 'en')}`,
  },
  hallScreen: { fr: 'Écran de salle', en: 'Hall screen' },
  publicPage: { fr: 'Page publique', en: 'Public page' },
  sittingPage: { fr: 'La séance', en: 'The meeting' },
  behindDoors: {
    fr: 'Cette assemblée siège à huis clos. Cette page est réservée à ses membres, à sa présidence et à son secrétariat. Un membre ne voit pas les points pour lesquels il est en conflit d’intérêts.',
    en: 'This assembly meets in private. Only its members, chair and secretariat can see this page. Members cannot see items in which they have a conflict of interest.',
  },
  chairDesk: { fr: 'Bureau du président', en: 'Chair’s desk' },
  secretariat: { fr: 'Secrétariat', en: 'Secretariat' },
  convocation: { fr: 'Convocation', en: 'Meeting notice' },
  ownConvocation: { fr: 'Ma convocation', en: 'My meeting notice' },
  fictitious: { fr: 'membres fictifs', en: 'fictitious members' },
  ownSeat: { fr: 'Ma place', en: 'My seat' },
  desks: { fr: 'Vos pages de cette séance', en: 'Your pages for this meeting' },
  agenda: { fr: 'Ordre du jour', en: 'Agenda' },
  item: { fr: (rank: number) => `Point ${rank}`, en: (rank: number) => `Item ${rank}` },
  rapporteur: {
    fr: (name: string) => `Rapporteur : ${name}`,
    en: (name: string) => `Rapporteur: ${name}`,
  },
  presentOf: {
    fr: (present: number) => `${present} présent${present > 1 ? 's' : ''}`,
    en: (present: number) => `${present} present`,
  },
  outOf: { fr: (seats: number) => `sur ${seats}.`, en: (seats: number) => `of ${seats}.` },
  quorumReached: {
    fr: (required: number) => `Quorum atteint (${required} requis).`,
    en: (required: number) => `Quorum reached (${required} required).`,
  },
  quorumNone: { fr: 'Aucun quorum exigé.', en: 'No quorum required.' },
  quorumMissing: {
    fr: (required: number) => `Quorum non atteint (${required} requis).`,
    en: (required: number) => `Quorum not reached (${required} required).`,
  },
  quorumFound: {
    fr: (hour: string, sentence: string) => `Constaté à ${hour} : ${sentence} (L2121-17 CGCT).`,
    en: (hour: string, sentence: string) => `Checked at ${hour}: ${sentence} (L2121-17 CGCT).`,
  },
  quorumNotRequired: {
    fr: (article: string) =>
      `Point réexaminé après une seconde convocation : aucun quorum exigé (${article}).`,
    en: (article: string) => `Item carried over to a reconvened meeting: no quorum required (${article}).`,
  },
  stateLabel: { fr: 'État', en: 'Status' },
  speaking: { fr: 'Parole', en: 'Speaker' },
  nobodySpeaks: { fr: 'Personne n’a la parole.', en: 'Nobody has the floor.' },
  next: { fr: 'Ensuite', en: 'Next' },
  presentation: { fr: 'Présentation du rapport', en: 'Presentation of the report' },
  pointOfOrder: { fr: 'Rappel au règlement', en: 'Point of order' },
  timeByGroup: { fr: 'Temps de parole par groupe', en: 'Speaking time by group' },
  group: { fr: 'Groupe', en: 'Group' },
  spent: { fr: 'Utilisé', en: 'Used' },
  left: { fr: 'Reste', en: 'Left' },
  share: { fr: 'Part', en: 'Share' },
  received: {
    fr: (received: number, expected: number) =>
      `${received} bulletin${received > 1 ? 's' : ''} reçu${received > 1 ? 's' : ''} sur ${expected} attendu${expected > 1 ? 's' : ''}.`,
    en: (received: number, expected: number) =>
      `${received} ballot${received === 1 ? '' : 's'} received of ${expected} expected.`,
  },
  noPartial: {
    fr: 'Personne ne peut voir les votes avant la clôture du scrutin.',
    en: 'Votes are not shown to anyone until the ballot is closed.',
  },
  hallNotOpen: { fr: 'La séance n’est pas encore ouverte.', en: 'The meeting is not open yet.' },
  hallSuspended: { fr: 'Séance suspendue', en: 'Meeting suspended' },
  hallClosed: { fr: 'Séance levée', en: 'Meeting closed' },
  hallBetween: { fr: 'La séance est ouverte.', en: 'The meeting is open.' },
  noJs: {
    fr: 'Cette page se met à jour automatiquement. Si JavaScript est désactivé, actualisez-la.',
    en: 'This page updates automatically. If JavaScript is turned off, refresh it.',
  },
} as const;

export const excusesFinal = {
  fr: 'Un extrait est publié ou le procès-verbal est adopté. Pour modifier les excusés, ouvrez « Rectificatifs », puis « Rectifier une présence ».',
  en: 'An extract is published or the minutes are adopted. To change the apologies, open “Corrections”, then “Correct attendance”.',
} as const;
