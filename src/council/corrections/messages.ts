import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { deliberationFormWords } from '../deliberations/messages.ts';
import { linePhrases } from './lines.rules.ts';

export const correctionWords = {
  ...linePhrases,
  lead: {
    fr: 'Un rectificatif corrige une erreur de saisie sans changer la décision. La version d’origine est conservée.',
    en: 'A correction fixes an entry error without changing the decision. The original is kept.',
  },
  empty: { fr: 'Aucun rectificatif pour cette séance.', en: 'There are no corrections for this meeting.' },
  saved: {
    fr: 'Le rectificatif est enregistré. En cas d’erreur, ajoutez un autre rectificatif.',
    en: 'The correction is saved. If it is wrong, add another correction.',
  },
  add: { fr: 'Ajouter un rectificatif', en: 'Add a correction' },
  changes: {
    fr: (number: number) => `Modifications du rectificatif n° ${number}`,
    en: (number: number) => `Changes in correction no. ${number}`,
  },
  correctCount: { fr: 'Rectifier le décompte', en: 'Correct the count' },
  correctAttendance: { fr: 'Rectifier une présence', en: 'Correct attendance' },
  correctText: { fr: 'Rectifier le texte', en: 'Correct the text' },
  round: { fr: (round: number) => `tour ${round}`, en: (round: number) => `round ${round}` },
  limit: {
    fr: 'Pour changer le résultat ou le sens de la décision, il faut une nouvelle délibération.',
    en: 'To change the outcome or the meaning of the decision, a new resolution is needed.',
  },
  newDeliberation: {
    fr: 'Préparer une séance pour une nouvelle délibération',
    en: 'Prepare a meeting for a new resolution',
  },
  reason: { fr: 'Motif', en: 'Reason' },
  reasonHint: {
    fr: 'Le motif est public. Ne mentionnez ni le vote d’un membre au scrutin secret, ni les propos tenus à huis clos.',
    en: 'The reason is public. Do not mention how anyone voted in a secret ballot, or what was said in closed session.',
  },
  save: { fr: 'Enregistrer le rectificatif', en: 'Save the correction' },

  countLead: {
    fr: (result: string, voters: number) =>
      `Résultat actuel : ${result}. Membres présents ou représentés : ${voters}.`,
    en: (result: string, voters: number) =>
      `Current result: ${result}. Members present or represented: ${voters}.`,
  },
  namesHint: {
    fr: 'Si le vote a été saisi par nom et que vous ne modifiez que des noms, Totem recalcule les totaux.',
    en: 'If the vote was entered by name and you change only names, Totem works out the totals.',
  },
  rollHint: {
    fr: 'Totem recalcule les totaux. Vous ne pouvez pas rectifier le vote qu’un membre a lui-même saisi en ligne.',
    en: 'Totem works out the totals. A vote that a member cast from their own page cannot be corrected.',
  },
  ownBallots: {
    fr: 'Tous les membres ont eux-mêmes voté en ligne : il n’y a pas de saisie à rectifier.',
    en: 'All members cast their own votes online, so there are no entries to correct.',
  },
  notNamed: { fr: 'Sans exception', en: 'No exception' },

  recorded: {
    fr: (entry: string) => `Saisie actuelle : ${entry}.`,
    en: (entry: string) => `Current entry: ${entry}.`,
  },
  excuse: { fr: 'Absence', en: 'Absence' },
  isExcused: { fr: 'Excusée', en: 'With apologies' },
  isNotExcused: { fr: 'Non excusée', en: 'Without apologies' },
  holderHint: {
    fr: 'Pour toute la séance, ou jusqu’à l’arrivée du membre.',
    en: 'For the whole meeting, or until the member arrived.',
  },
  holderAfter: { fr: 'À son départ, a donné pouvoir à', en: 'On leaving, gave a proxy to' },
  nobody: { fr: 'Personne', en: 'Nobody' },
  period: { fr: 'Période de présence', en: 'Attendance period' },
  anotherPeriod: { fr: 'Ajouter une période', en: 'Add a period' },
  from: { fr: 'Heure d’arrivée', en: 'Arrival time' },
  fromHint: {
    fr: 'Laissez vide si le membre était là à l’ouverture.',
    en: 'Leave blank if the member was present from the start.',
  },
  to: { fr: 'Heure de départ', en: 'Departure time' },
  toHint: { fr: 'Laissez vide si le membre est resté.', en: 'Leave blank if the member stayed.' },
  position: { fr: 'Vote à ajouter aux décomptes', en: 'Vote to add to the counts' },
  positionHint: {
    fr: 'Pour les scrutins où ce membre n’a pas été compté. Vous pourrez ensuite rectifier chaque décompte. Aucun bulletin n’est ajouté à un scrutin secret.',
    en: 'Applies to votes in which this member was not counted. You can correct each count afterwards. No ballot paper is added to a secret ballot.',
  },

  title: { fr: 'Titre', en: 'Title' },
  englishTitle: { fr: 'Titre en anglais', en: 'English title' },
  object: { fr: 'Objet', en: 'Subject' },
  sameMeaning: {
    fr: 'Je confirme que le sens de la décision ne change pas',
    en: 'I confirm that the meaning of the decision is unchanged',
  },
  publishedLead: {
    fr: 'L’extrait publié est conservé. Un extrait rectifié sera publié à côté.',
    en: 'The published extract is kept. A corrected extract will be published beside it.',
  },
  unpublishedLead: {
    fr: 'Cette délibération n’est pas publiée : vous pouvez modifier son texte et son numéro sans rectificatif, dans « Textes et extraits ».',
    en: 'This resolution is not published: its text and number can be edited without a correction, under “Texts and extracts”.',
  },

  correctedFile: {
    fr: (title: string) => `Extrait rectifié : ${title} (PDF)`,
    en: (title: string) => `Corrected extract: ${title} (PDF)`,
  },
  originalFile: {
    fr: (title: string) => `Extrait d’origine : ${title} (PDF)`,
    en: (title: string) => `Original extract: ${title} (PDF)`,
  },
  toTransmit: {
    fr: 'Faites signer chaque extrait rectifié et transmettez-le à la préfecture : Totem n’envoie rien.',
    en: 'Have each corrected extract signed, then send it to the préfecture. Totem does not send it for you.',
  },
  sentOn: { fr: 'Transmis le', en: 'Sent on' },
  recordSent: { fr: 'Enregistrer la transmission', en: 'Record as sent' },
  editSent: { fr: 'Modifier la date de transmission', en: 'Edit the date sent' },
  sent: {
    fr: (day: string) => `Transmis à la préfecture le ${day}.`,
    en: (day: string) => `Sent to the préfecture on ${day}.`,
  },
} as const;

const vote = { fr: 'Il faut une nouvelle délibération.', en: 'A new resolution is needed.' };

export const correctionRefusals = {
  OUTCOME_CHANGES: {
    fr: `Ce rectificatif changerait le résultat du point {text} (majorité des suffrages exprimés, L2121-20 CGCT). ${vote.fr}`,
    en: `This correction would change the outcome of item {text} (majority of the votes cast, L2121-20 CGCT). ${vote.en}`,
  },
  CASTING_VOTE_CHANGES: {
    fr: `Ce rectificatif changerait le recours à la voix prépondérante au point {text} (L2121-20 CGCT). ${vote.fr}`,
    en: `This correction would change whether item {text} needed the chair’s casting vote (L2121-20 CGCT). ${vote.en}`,
  },
  WINNER_CHANGES: {
    fr: `Ce rectificatif changerait l’issue de l’élection du point {text} (L2121-21 CGCT). ${vote.fr}`,
    en: `This correction would change who is elected at item {text} (L2121-21 CGCT). ${vote.en}`,
  },
  QUORUM_CHANGES: {
    fr: `Ce rectificatif changerait le constat du quorum au point {text} (L2121-17 CGCT). ${vote.fr}`,
    en: `This correction would change whether item {text} had a quorum (L2121-17 CGCT). ${vote.en}`,
  },
  SITTING_QUORUM_CHANGES: {
    fr: `Ce rectificatif changerait le constat du quorum de la séance (L2121-17 CGCT). ${vote.fr}`,
    en: `This correction would change whether the meeting had a quorum (L2121-17 CGCT). ${vote.en}`,
  },
  CLOSED_SESSION_CHANGES: {
    fr: `Ce rectificatif pourrait changer le résultat du vote sur le huis clos (L2121-18 CGCT). ${vote.fr}`,
    en: `This correction could change the outcome of the vote on the closed session (L2121-18 CGCT). ${vote.en}`,
  },
  CHAIR_ABSENT: {
    fr: 'Ce membre présidait le point {text} (L2121-14 CGCT) : il ne peut pas y être noté absent.',
    en: 'This member chaired item {text} (L2121-14 CGCT) and cannot be marked absent from it.',
  },
  VOTED_IN_PERSON: {
    fr: 'Au point {text}, ce membre a déposé un bulletin ou un bulletin a été déposé en son nom. Vérifiez les heures et le pouvoir.',
    en: 'This member voted on item {text}, or a vote was cast on their behalf. Check the times and the proxy.',
  },
  TOTAL_DIFFERS: {
    fr: 'Le total doit être égal au nombre de membres présents ou représentés ({text}). Si ce nombre est faux, rectifiez d’abord les présences.',
    en: 'The total must equal the number of members present or represented ({text}). If that number is wrong, correct the attendance first.',
  },
  BELOW_KNOWN: {
    fr: 'Un des totaux est inférieur au nombre de membres déjà enregistrés dans cette catégorie (votes par nom, déports, départs). Vérifiez les votes par nom.',
    en: 'One of the totals is lower than the number of members already recorded in that category (votes by name, recusals, departures). Check the votes by name.',
  },
  POSITION_REQUIRED: {
    fr: 'Ce rectificatif ajoute un votant au point {text}. Choisissez son vote.',
    en: 'This correction adds a voter to item {text}. Choose their vote.',
  },
  HOLDER_HAS_PROXY: {
    fr: 'Le membre choisi porte déjà le nombre maximal de pouvoirs (L2121-20 CGCT).',
    en: 'The chosen member already holds as many proxies as allowed (L2121-20 CGCT).',
  },
  HOLDER_ABSENT: {
    fr: 'Le porteur du pouvoir est noté absent. Choisissez un membre présent.',
    en: 'The proxy holder is recorded as absent. Choose a member who was present.',
  },
  ITEM_UNDER_WAY: {
    fr: 'Un point est en cours. Rectifiez la présence quand il sera terminé.',
    en: 'An item is under way. Correct the attendance once it is over.',
  },
  DESK_FIRST: {
    fr: 'La séance est en cours : notez d’abord l’arrivée, le départ ou le pouvoir dans « Secrétariat de séance », puis rectifiez ici le début de la séance.',
    en: 'The meeting is still open: first record the arrival, departure or proxy on the clerk’s desk, then correct the earlier part of the meeting here.',
  },
  HOUR_OUTSIDE: { fr: 'Saisissez une heure dans la plage {text}.', en: 'Enter a time in the range {text}.' },
  MEANING_UNCONFIRMED: {
    fr: 'Cochez cette case. Si le sens de la décision change, il faut une nouvelle délibération (Conseil d’État, n° 75559).',
    en: 'Tick this box. If the meaning of the decision changes, a new resolution is needed (Conseil d’État, no. 75559).',
  },
  PUBLISHED_MEANWHILE: {
    fr: 'Cette délibération vient d’être publiée. Rouvrez cette page depuis la liste des rectificatifs.',
    en: 'This resolution has just been published. Open this page again from the list of corrections.',
  },
  NOTHING_CHANGED: { fr: 'Vous n’avez rien modifié.', en: 'You have not changed anything.' },
  SENT_BEFORE: {
    fr: 'Saisissez la date du rectificatif ou une date postérieure.',
    en: 'Enter a date on or after the date of the correction.',
  },
  NUMBER_TAKEN: deliberationFormWords.NUMBER_TAKEN,
  NUMBER_EMPTY: deliberationFormWords.NUMBER_EMPTY,
  NUMBER_OVER_15_CHARACTERS: deliberationFormWords.NUMBER_OVER_15_CHARACTERS,
} as const;

export type Refusal = Objection<keyof typeof correctionRefusals | FieldRefusal | 'ALREADY_DONE'>;
