import { capitalised } from '../core/wording.rules.ts';

/** What a counted ballot and a proclaimed result say. */
export const resultWords = {
  proclaimed: {
    fr: (rank: number) => `Résultat proclamé, point ${rank}`,
    en: (rank: number) => `Result announced, item ${rank}`,
  },
  counted: {
    fr: (rank: number) => `Scrutin clos, point ${rank}`,
    en: (rank: number) => `Ballot closed, item ${rank}`,
  },
  awaiting: {
    fr: 'Le président va proclamer le résultat.',
    en: 'The chair is about to announce the result.',
  },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: {
    fr: (count: number) => (count > 1 ? 'Abstentions' : 'Abstention'),
    en: (count: number) => (count === 1 ? 'Abstention' : 'Abstentions'),
  },
  abstainShort: { fr: 'Abst.', en: 'Abst.' },
  deemed: { fr: 'Réputés s’abstenir', en: 'Counted as abstaining' },
  silent: { fr: 'Sans vote', en: 'No vote cast' },
  recused: { fr: 'Ne prennent pas part (intérêt déclaré)', en: 'Not taking part (conflict of interest)' },
  absent: { fr: 'Absents', en: 'Absent' },
  letterFor: { fr: 'P', en: 'Y' },
  letterAgainst: { fr: 'C', en: 'N' },
  letterAbstain: { fr: 'A', en: 'A' },
  letterNone: { fr: '–', en: '–' },
  cast: { fr: 'Suffrages exprimés', en: 'Votes cast' },
  majority: { fr: 'Majorité absolue', en: 'Absolute majority' },
  present: { fr: 'Membres présents pour ce point', en: 'Members present for the item' },
  noMajority: { fr: 'aucun suffrage exprimé', en: 'no vote cast' },
  deemedNote: {
    fr: (count: number) =>
      `Dont ${count} abstention${count > 1 ? 's' : ''} de membres partis après l’ouverture du point sans avoir voté : ils sont réputés s’abstenir (CE Ass., 11 décembre 1987, n° 77054).`,
    en: (count: number) =>
      `This includes ${count} abstention${count === 1 ? '' : 's'} for members who left without voting after the item was opened (CE Ass., 11 December 1987, no. 77054).`,
  },
  silentNote: {
    fr: (count: number) =>
      count > 1
        ? `${count} membres présents n’ont pas voté. Ils sont comptés comme ne prenant pas part au vote, et non comme s’abstenant.`
        : 'Un membre présent n’a pas voté. Il est compté comme ne prenant pas part au vote, et non comme s’abstenant.',
    en: (count: number) =>
      `${count} member${count === 1 ? '' : 's'} present did not vote. This counts as not taking part, not as an abstention.`,
  },
  simulatedNote: {
    fr: (count: number) =>
      `${count} bulletin${count > 1 ? 's' : ''} de sièges fictifs ${count > 1 ? 'ont' : 'a'} été simulé${count > 1 ? 's' : ''} par le programme pour l’essai.`,
    en: (count: number) =>
      `${count} vote${count === 1 ? '' : 's'} for fictitious seats ${count === 1 ? 'was' : 'were'} simulated for the test.`,
  },
  mapSentence: {
    fr: (pour: number, against: number, abstain: number, others: number) =>
      `Hémicycle : ${pour} pour, ${against} contre, ${abstain} abstention${abstain > 1 ? 's' : ''}, ${others} sans vote ou absents. Le tableau donne le détail par groupe.`,
    en: (pour: number, against: number, abstain: number, others: number) =>
      `Seating chart: ${pour} for, ${against} against, ${abstain} abstention${abstain === 1 ? '' : 's'}, ${others} not voting or absent. The table gives the figures by group.`,
  },
  byGroup: { fr: 'Votes par groupe', en: 'Votes by group' },
  names: { fr: 'Votes par membre (scrutin public)', en: 'Votes by member (roll call)' },
  seats: {
    fr: (numbers: readonly number[]) => `Siège${numbers.length > 1 ? 's' : ''} ${numbers.join(', ')}`,
    en: (numbers: readonly number[]) => `Seat${numbers.length === 1 ? '' : 's'} ${numbers.join(', ')}`,
  },
  noSeat: { fr: 'Personne', en: 'Nobody' },
  verdict: { fr: (text: string) => `${capital(text)}.`, en: (text: string) => `${capital(text)}.` },
  noted: { fr: 'Le conseil prend acte.', en: 'The council takes note of this item.' },
  noVote: {
    fr: 'Sans vote : ce point n’a pas été mis aux voix.',
    en: 'No vote: this item was not put to the vote.',
  },
  noDecision: {
    fr: 'Ce point ne donne lieu ni à un vote ni à une délibération.',
    en: 'This item has no vote and no resolution.',
  },
  noVoteShort: { fr: 'Sans vote', en: 'Without a vote' },
  withdrawn: { fr: 'Le point est retiré de l’ordre du jour.', en: 'The item is withdrawn from the agenda.' },
  postponed: {
    fr: 'Le point est reporté à une autre séance.',
    en: 'The item is postponed to another meeting.',
  },
  adopted: { fr: 'Adopté', en: 'Adopted' },
  rejected: { fr: 'Rejeté', en: 'Rejected' },
  not_adopted: { fr: 'Non adopté', en: 'Not adopted' },
  appointed: { fr: 'Élection acquise', en: 'Elected' },
  not_appointed: { fr: 'Personne n’est élu', en: 'Nobody is elected' },
  deliberation: { fr: 'Lire la délibération', en: 'Read the resolution' },
} as const;

/** « M. » stays with the name: a verdict is written large, and breaks often. */
function capital(text: string): string {
  const bound = text.replace(/(?<![\p{L}\d])(M\.|MM\.|Mme|Mmes|Mlle) /gu, '$1\u00a0');
  return capitalised(bound);
}
