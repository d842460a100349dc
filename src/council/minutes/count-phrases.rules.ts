import { counted } from '#kit/base/grammar.ts';

/** How minutes and extracts word attendance and counts. */
export const attendancePhrases = {
  present: { fr: 'Présents', en: 'Present' },
  represented: { fr: 'Représentés', en: 'Represented' },
  late: { fr: 'Arrivés en cours de séance', en: 'Arrived after the opening' },
  excused: { fr: 'Absents excusés', en: 'Apologies for absence' },
  absent: { fr: 'Absents', en: 'Absent' },
  departed: { fr: 'Ayant quitté la séance', en: 'Left earlier' },
  voidProxies: { fr: 'Pouvoirs sans effet sur ce point', en: 'Proxies void for this item' },
  withdrawnList: { fr: 'En déport', en: 'Withdrawn' },
  nobody: { fr: 'aucun', en: 'none' },
  proxy: {
    fr: (grantor: string, holder: string) => `${grantor} (pouvoir à ${holder})`,
    en: (grantor: string, holder: string) => `${grantor} (proxy: ${holder})`,
  },
  gaveProxy: {
    fr: (grantor: string, holder: string, day: string) =>
      `${grantor}, pouvoir${day && ` du ${day}`} à ${holder}`,
    en: (grantor: string, holder: string, day: string) =>
      `${grantor}, proxy${day && ` of ${day}`} to ${holder}`,
  },
  members: { fr: 'Membres', en: 'Members' },
  atVote: { fr: 'Au moment du vote', en: 'At the time of the vote' },
  atDecision: { fr: 'À la clôture du point', en: 'At the end of the item' },
  including: { fr: (what: string) => `dont ${what}`, en: (what: string) => `including ${what}` },
  excluding: { fr: (what: string) => `hors ${what}`, en: (what: string) => `excluding ${what}` },
  withdrawnCount: {
    fr: (count: number) => `${count} en déport`,
    en: (count: number) => `${count} withdrawn`,
  },
  leftCount: {
    fr: (count: number) => `${counted(count, 'fr', 'départ')} pendant le point`,
    en: (count: number) => `${count} who left during the item`,
  },
  voidCount: { fr: (count: number) => `${count} sans effet`, en: (count: number) => `${count} void` },
  withdraws: { fr: (who: string) => `${who} (déport)`, en: (who: string) => `${who} (withdrawn)` },
  voidProxy: {
    fr: (grantor: string, holder: string) =>
      `${grantor} (pouvoir à ${holder}, sans effet en raison du déport)`,
    en: (grantor: string, holder: string) =>
      `${grantor} (proxy to ${holder}, void because of the withdrawal)`,
  },
  left: {
    fr: (who: string) => `${who} (départ pendant le point, compté comme une abstention)`,
    en: (who: string) => `${who} (left during the item, counted as abstaining)`,
  },
  unnamed: {
    fr: (count: number) => `${counted(count, 'fr', 'membre')} dont le nom n’a pas été relevé`,
    en: (count: number) => `${counted(count, 'en', 'member')} whose name was not recorded`,
  },
  for: {
    fr: (count: number) => (count > 1 ? 'Ont voté pour' : 'A voté pour'),
    en: (_count: number) => 'Voted for',
  },
  against: {
    fr: (count: number) => (count > 1 ? 'Ont voté contre' : 'A voté contre'),
    en: (_count: number) => 'Voted against',
  },
  abstaining: {
    fr: (count: number) => (count > 1 ? 'Abstentions' : 'Abstention'),
    en: (_count: number) => 'Abstained',
  },
  notTakingPart: {
    fr: (count: number) => (count > 1 ? 'N’ont pas pris part' : 'N’a pas pris part'),
    en: (_count: number) => 'Took no part',
  },
  votesOf: { fr: 'Voix obtenues', en: 'Votes received' },
  quorum: { fr: 'Quorum', en: 'Quorum' },
  quorumOf: {
    fr: (present: number, required: number) =>
      `${counted(present, 'fr', 'présent')} à l’ouverture du point, hors pouvoirs et déports, pour ${required} requis`,
    en: (present: number, required: number) =>
      `${present} present when the item opened, excluding proxies and withdrawals, ${required} required`,
  },
  notCounted: {
    fr: (count: number) =>
      `${count} non compté${count > 1 ? 's' : ''} parmi les membres en exercice, L2131-11 CGCT`,
    en: (count: number) => `${count} not counted among the members in office, L2131-11 CGCT`,
  },
  reached: { fr: 'atteint', en: 'reached' },
  not_reached: { fr: 'non atteint', en: 'not reached' },
  notAsked: {
    fr: (article: string) => `non exigé (${article})`,
    en: (article: string) => `not required (${article})`,
  },
  definitions: {
    fr: 'Lors d’un vote, les présents et les représentés comprennent ceux qui n’y prennent pas part. Les votants comprennent les abstentions et les bulletins blancs ou nuls ; les suffrages exprimés les excluent (L2121-20 CGCT). Le quorum ne compte ni les pouvoirs ni les membres en déport (L2121-17 CGCT).',
    en: 'In a vote, those present and represented include those who take no part. Voters include abstentions and blank or spoilt ballots; votes cast exclude them (L2121-20 CGCT). The quorum counts neither proxies nor members who withdraw (L2121-17 CGCT).',
  },
} as const;
