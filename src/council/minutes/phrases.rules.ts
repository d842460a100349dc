import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { BlockLine } from '../deliberations/figures.rules.ts';
import type { Recusal } from '../law/headcount.rules.ts';
import type { OutcomeName } from '../law/outcome.rules.ts';
import type { Declaration } from '../model/declarations.rules.ts';
import type { MinutesRequest, MinutesSpeech } from './minutes.rules.ts';

// The words of the minutes: what is settled, printed and hashed, so they live with the rule and not with the pages.

export const minutesPhrases = {
  title: {
    fr: (day: string) => `Procès-verbal de la séance du ${day}`,
    en: (day: string) => `Minutes of the sitting of ${day}`,
  },
  untitled: { fr: 'Procès-verbal', en: 'Minutes' },
  rehearsal: {
    fr: 'Exemple, sans valeur juridique : les sièges, les groupes et les votes de cette répétition sont fictifs.',
    en: 'Example only, with no legal effect: the seats, groups and votes in this practice run are fictitious.',
  },
  courtesy: { fr: '', en: 'Courtesy translation: only the French text is legally binding.' },
  unknown: { fr: 'non connu', en: 'not known' },
  place: { fr: 'Lieu', en: 'Venue' },
  hall: { fr: 'dans une salle', en: 'in person' },
  video: { fr: 'par visioconférence (L5211-11-1 CGCT)', en: 'by video (L5211-11-1 CGCT)' },
  convened: { fr: 'Date de convocation', en: 'Date of the notice' },
  opened: { fr: 'Ouverture', en: 'Opened' },
  closed: { fr: 'Levée', en: 'Closed' },
  lackOfQuorum: { fr: 'Défaut de quorum', en: 'Lack of quorum' },
  president: { fr: 'Présidence de séance', en: 'Chair of the sitting' },
  secretaries: {
    fr: (count: number) => `Secrétaire${count > 1 ? 's' : ''} de séance`,
    en: (count: number) => (count > 1 ? 'Secretaries' : 'Secretary'),
  },
  attendance: { fr: 'Présences à l’ouverture', en: 'Attendance at the opening' },
  quorum: {
    fr: (verdict: string, present: number, required: number) =>
      `Quorum ${verdict} : ${counted(present, 'fr', 'présent')}, hors pouvoirs, pour ${required} requis (L2121-17 CGCT).`,
    en: (verdict: string, present: number, required: number) =>
      `Quorum ${verdict}: ${present} present, excluding proxies, ${required} required (L2121-17 CGCT).`,
  },
  noMovement: {
    fr: 'Ni arrivée ni départ n’a été noté après l’ouverture.',
    en: 'No arrivals or departures were recorded after the opening.',
  },
  movements: { fr: 'Mouvements en cours de séance', en: 'Changes during the sitting' },
  hour: { fr: 'Heure', en: 'Time' },
  when: { fr: 'Moment', en: 'When' },
  movement: { fr: 'Mouvement', en: 'Change' },
  beforeItem: { fr: (rank: number) => `Avant le point ${rank}`, en: (rank: number) => `Before item ${rank}` },
  duringItem: {
    fr: (rank: number) => `Pendant le point ${rank}`,
    en: (rank: number) => `During item ${rank}`,
  },
  afterItems: { fr: 'En fin de séance', en: 'At the end' },
  arrived: { fr: (who: string) => `Arrivée : ${who}`, en: (who: string) => `Arrived: ${who}` },
  left: { fr: (who: string) => `Départ : ${who}`, en: (who: string) => `Left: ${who}` },
  notInUse: {
    fr: (proxy: string) => `${proxy}, non exercé à l’ouverture`,
    en: (proxy: string) => `${proxy}, not in use at the opening`,
  },
  revoked: {
    fr: (grantor: string, holder: string) => `${grantor} révoque son pouvoir à ${holder}`,
    en: (grantor: string, holder: string) => `${grantor} revokes the proxy to ${holder}`,
  },
  lapsed: {
    fr: (grantor: string, holder: string) => `Fin du pouvoir donné par ${grantor} à ${holder}`,
    en: (grantor: string, holder: string) => `End of the proxy given by ${grantor} to ${holder}`,
  },
  suspended: { fr: 'Suspension de la séance', en: 'Sitting suspended' },
  resumed: { fr: 'Reprise de la séance.', en: 'Sitting resumed.' },
  notReachedItem: { fr: 'non examiné', en: 'not examined' },
  agenda: { fr: 'Ordre du jour', en: 'Agenda' },
  deliberations: { fr: 'Points inscrits et décisions', en: 'Items and decisions' },
  item: { fr: 'Point', en: 'Item' },
  resolution: { fr: 'Délibération', en: 'Resolution' },
  numbered: { fr: (number: string) => `n° ${number}`, en: (number: string) => `no. ${number}` },
  object: { fr: 'Objet', en: 'Subject' },
  decision: { fr: 'Décision', en: 'Decision' },
  examined: { fr: 'Déroulement de la séance', en: 'Proceedings' },
  itemTitle: {
    fr: (rank: number, title: string) => `Point ${rank} : ${title}`,
    en: (rank: number, title: string) => `Item ${rank}: ${title}`,
  },
  rapporteur: { fr: 'Rapporteur', en: 'Rapporteur' },
  report: { fr: 'Au vu du rapport', en: 'Based on the report' },
  annexes: {
    fr: (count: number) => (count > 1 ? 'Annexes' : 'Annexe'),
    en: (count: number) => (count > 1 ? 'Annexes' : 'Annex'),
  },
  discussion: { fr: 'Teneur des discussions', en: 'Summary of the discussion' },
  noSpeech: { fr: 'Aucune prise de parole n’a été relevée.', en: 'No speech was recorded.' },
  closedSession: {
    fr: 'Ce point a été examiné, en tout ou partie, à huis clos. Les prises de parole à huis clos ne sont pas reproduites (L2121-18 CGCT).',
    en: 'This item was taken wholly or partly in closed session. Speeches made in closed session are left out (L2121-18 CGCT).',
  },
  speakers: { fr: (who: string) => `Prises de parole : ${who}.`, en: (who: string) => `Speakers: ${who}.` },
  noRequest: {
    fr: 'Aucune demande de scrutin particulier n’a été faite.',
    en: 'No specific voting method was requested.',
  },
  someRequests: {
    fr: 'Les demandes de scrutin particulier figurent sous le point qu’elles concernent.',
    en: 'Requests for a specific voting method are given under their item.',
  },
  amendment: {
    fr: (number: number, author: string) => `Amendement n° ${number}, présenté par ${author}`,
    en: (number: number, author: string) => `Amendment no. ${number}, tabled by ${author}`,
  },
  amendmentResult: {
    fr: (number: number, result: string) => `Amendement n° ${number} ${result}`,
    en: (number: number, result: string) => `Amendment no. ${number} ${result}`,
  },
  amendedBy: {
    fr: (numbers: readonly number[]) =>
      `Ce texte est modifié par ${numbers.length > 1 ? 'les amendements' : 'l’amendement'} n° ${numbers.join(', ')} ci-dessus.`,
    en: (numbers: readonly number[]) =>
      `This text is changed by amendment${numbers.length > 1 ? 's' : ''} no. ${numbers.join(', ')} above.`,
  },
  asAmended: {
    fr: (numbers: readonly number[]) =>
      `Texte établi après l’adoption ${numbers.length > 1 ? 'des amendements' : 'de l’amendement'} n° ${numbers.join(', ')}.`,
    en: (numbers: readonly number[]) =>
      `Text drawn up after the adoption of amendment${numbers.length > 1 ? 's' : ''} no. ${numbers.join(', ')}.`,
  },
  notAdopted: { fr: 'Texte soumis au vote, non adopté :', en: 'Text put to the vote and not adopted:' },
  round: {
    fr: (number: number) => `${number === 1 ? '1er' : `${number}e`} tour de scrutin`,
    en: (number: number) => `Round ${number}`,
  },
  vote: { fr: 'Vote', en: 'Vote' },
  noDecision: {
    fr: 'Ce point ne donne lieu ni à un vote ni à une délibération.',
    en: 'This item has no vote and no resolution.',
  },
  noVote: { fr: 'Sans vote', en: 'Without a vote' },
  noBallot: { fr: 'Nomination sans scrutin', en: 'Appointed without a ballot' },
  mode: { fr: 'Mode de scrutin', en: 'Voting method' },
  annulled: {
    fr: (mode: string, hour: string) => `Le ${mode} a été annulé à ${hour} avant sa proclamation.`,
    en: (mode: string, hour: string) =>
      `The ${mode} was cancelled at ${hour}, before the result was announced.`,
  },
  closedAt: {
    fr: (hour: string) => `La séance a été levée à ${hour}.`,
    en: (hour: string) => `The sitting was closed at ${hour}.`,
  },
  signers: {
    fr: 'Pour la présidence et le secrétariat de séance (L2121-15 CGCT) :',
    en: 'For the chair and the secretaries (L2121-15 CGCT):',
  },
  notClosed: { fr: 'La séance n’est pas encore levée.', en: 'The sitting is not closed yet.' },
} as const;

export const outcomePhrases: Readonly<Record<OutcomeName | 'appointed' | 'elected' | 'noted', Said>> = {
  adopted: { fr: 'adopté', en: 'adopted' },
  rejected: { fr: 'rejeté', en: 'rejected' },
  not_adopted: { fr: 'non adopté', en: 'not adopted' },
  appointed: { fr: 'nomination', en: 'appointment' },
  elected: { fr: 'élection', en: 'election' },
  noted: { fr: 'il en est pris acte', en: 'noted' },
};

/** The header block of a deliberation, as in use. */
export const countPhrases = {
  inOffice: { fr: 'Nombre de membres en exercice', en: 'Number of members in office' },
  present: { fr: 'Présents', en: 'Present' },
  represented: { fr: 'Représentés (pouvoirs)', en: 'Represented (proxies)' },
  voters: { fr: 'Votants', en: 'Voters' },
  cast: { fr: 'Suffrages exprimés', en: 'Votes cast' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstentions', en: 'Abstentions' },
  blank: { fr: 'Bulletins blancs', en: 'Blank ballots' },
  null: { fr: 'Bulletins nuls', en: 'Spoilt ballots' },
  notTakingPart: { fr: 'Ne prennent pas part au vote', en: 'Not taking part in the vote' },
} as const satisfies Record<string, Said>;

/** The same lines in a sentence of figures. */
export const figurePhrases: Readonly<Record<BlockLine, Said>> = {
  ...countPhrases,
  inOffice: { fr: 'Membres en exercice', en: 'Members in office' },
  quorum: { fr: 'Quorum requis', en: 'Quorum required' },
  represented: { fr: 'Pouvoirs', en: 'Proxies' },
  notTakingPart: { fr: 'Ne prennent pas part', en: 'Not taking part' },
};

export const speechKinds: Readonly<Record<MinutesSpeech['kind'], Said>> = {
  presentation: { fr: 'présentation du rapport', en: 'presentation of the report' },
  group: { fr: 'sans groupe', en: 'no group' },
  point_of_order: { fr: 'rappel au règlement', en: 'point of order' },
};

/** A member's gender is not known, so nothing agrees with it. */
export const recusalPhrases: Readonly<
  Record<Recusal | Declaration, Said<(who: string, count: number) => string>>
> = {
  personal_interest: {
    fr: (who, count) =>
      count > 1
        ? `${who}, ayant un intérêt à l’affaire, ne prennent part ni au débat ni au vote (L2131-11 CGCT).`
        : `${who}, ayant un intérêt à l’affaire, ne prend part ni au débat ni au vote (L2131-11 CGCT).`,
    en: (who, count) =>
      count > 1
        ? `${who}, interested in the matter, take part neither in the debate nor in the vote (L2131-11 CGCT).`
        : `${who}, interested in the matter, takes part neither in the debate nor in the vote (L2131-11 CGCT).`,
  },
  designated_by_law: {
    fr: (who, count) =>
      count > 1
        ? `${who}, siégeant dans l’organisme concerné en application de la loi, ne prennent part ni au débat ni au vote (L1111-6 II CGCT).`
        : `${who}, siégeant dans l’organisme concerné en application de la loi, ne prend part ni au débat ni au vote (L1111-6 II CGCT).`,
    en: (who, count) =>
      count > 1
        ? `${who}, designated by law in the body concerned, take part neither in the debate nor in the vote (L1111-6 II CGCT).`
        : `${who}, designated by law in the body concerned, takes part neither in the debate nor in the vote (L1111-6 II CGCT).`,
  },
  procurement: {
    fr: (who, count) =>
      count > 1
        ? `${who}, représentant la collectivité dans l’organisme candidat à un contrat de la commande publique, ne prennent part ni au débat ni au vote (L1111-6 II CGCT).`
        : `${who}, représentant la collectivité dans l’organisme candidat à un contrat de la commande publique, ne prend part ni au débat ni au vote (L1111-6 II CGCT).`,
    en: (who, count) =>
      `${who}, appointed to the body bidding for a public contract, ${count > 1 ? 'take' : 'takes'} no part in the debate or the vote (L1111-6 II CGCT).`,
  },
  representative: {
    fr: (who, count) =>
      count > 1
        ? `${who}, représentant la collectivité sans rémunération dans l’organisme concerné, n’ont pas à se retirer (L1111-6 I CGCT, loi 2025-1249).`
        : `${who}, représentant la collectivité sans rémunération dans l’organisme concerné, n’a pas à se retirer (L1111-6 I CGCT, loi 2025-1249).`,
    en: (who) =>
      `${who}, appointed to the body concerned in an unpaid role, need not withdraw (L1111-6 I CGCT, loi 2025-1249).`,
  },
  several_mandates: {
    fr: (who, count) =>
      count > 1
        ? `${who}, ayant aussi un mandat dans la collectivité ou le groupement concerné, n’ont pas à se retirer (L1111-6 I al. 2 CGCT).`
        : `${who}, ayant aussi un mandat dans la collectivité ou le groupement concerné, n’a pas à se retirer (L1111-6 I al. 2 CGCT).`,
    en: (who) =>
      `${who}, also elected to the local authority or grouping concerned, need not withdraw (L1111-6 I al. 2 CGCT).`,
  },
  exempt_body: {
    fr: (who, count) =>
      count > 1
        ? `${who}, représentant la collectivité dans le groupement ou l’établissement concerné, n’ont pas à se retirer (L1111-6 III CGCT).`
        : `${who}, représentant la collectivité dans le groupement ou l’établissement concerné, n’a pas à se retirer (L1111-6 III CGCT).`,
    en: (who) =>
      `${who}, appointed to the grouping or public body concerned, need not withdraw (L1111-6 III CGCT).`,
  },
  accounts_withdrawal: {
    fr: (who) =>
      `${who}, qui exerce la présidence, se retire au moment du vote de ses comptes (L2121-14 CGCT).`,
    en: (who) => `${who}, president, withdraws during the vote on the accounts (L2121-14 CGCT).`,
  },
};

/** « Scrutin secret demandé par sièges 1 à 31 : 31 sur 95 présents, 32 requis, non accordé. » */
export const requestPhrase: Said<(who: string, request: MinutesRequest) => string> = {
  fr: (who, { wanted, members, present, required, granted }) =>
    `Scrutin ${wanted === 'secret' ? 'secret' : 'public'} demandé par ${members.length} des ${present} membres présents ` +
    `(${who}), ${required} requis (${wanted === 'secret' ? 'le tiers' : 'le quart'}, L2121-21 CGCT) : ` +
    `${granted === 'granted' ? 'demande accordée' : 'demande non accordée'}.`,
  en: (who, { wanted, members, present, required, granted }) =>
    `${wanted === 'secret' ? 'Secret' : 'Public'} ballot asked for by ${members.length} of the ${present} members present ` +
    `(${who}), ${required} required (${wanted === 'secret' ? 'a third' : 'a quarter'}, L2121-21 CGCT): ` +
    `${granted === 'granted' ? 'granted' : 'not granted'}.`,
};
