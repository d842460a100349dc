import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Limit } from '../model/deciding.rules.ts';

export const decidingWords = {
  lead: {
    fr: 'Retenez, mettez en attente ou refusez chaque dossier. Vous verrez un aperçu avant de confirmer.',
    en: 'Choose, waitlist or refuse each application. You will see a preview before you confirm.',
  },
  cents: { fr: 'Budget disponible', en: 'Budget available' },
  places: { fr: 'Places disponibles', en: 'Places available' },
  toDecide: { fr: 'Dossiers à décider', en: 'Applications to decide' },
  nothingOpen: { fr: 'Aucun dossier n’attend de décision.', en: 'No application is awaiting a decision.' },
  noJury: {
    fr: 'Cet appel n’a pas de jury : les dossiers ne sont pas classés.',
    en: 'This call has no jury, so the applications are not ranked.',
  },
  setUpJury: { fr: 'Constituer un jury', en: 'Set up a jury' },
  stillScoring: {
    fr: 'Des notes sont encore attendues : le classement peut changer.',
    en: 'Some scores are still awaited, so the ranking may change.',
  },
  freed: { fr: 'Un montant s’est libéré.', en: 'Money has been freed.' },
  placeFreed: { fr: 'Une place s’est libérée.', en: 'A place has been freed.' },
  preselected: {
    fr: (names: string) =>
      `Si vous confirmez sans rien changer, vous retenez : ${names}. Pour ne retenir personne, choisissez « Liste d’attente » sur ces lignes, puis confirmez.`,
    en: (names: string) =>
      `If you confirm without a change, you choose: ${names}. To choose nobody, select “Waiting list” on those rows, then confirm.`,
  },
  nonePreselected: {
    fr: 'Aucun dossier n’est présélectionné : confirmer sans rien changer ne retient personne.',
    en: 'No application is preselected, so confirming without a change chooses nobody.',
  },
  moreMayCome: { fr: 'D’autres dossiers peuvent encore arriver.', en: 'More applications may still arrive.' },
  acceptOpen: {
    fr: 'Décider sans attendre la clôture de l’appel',
    en: 'Decide without waiting for the call to close',
  },
  secondRound: {
    fr: 'Les rangs et les moyennes sont ceux du second tour.',
    en: 'The ranks and means are those of the second round.',
  },
  notShortlisted: { fr: 'Non admis au second tour', en: 'Not shortlisted' },
  firstMean: {
    fr: (mean: string) => `Moyenne du premier tour : ${mean}.`,
    en: (mean: string) => `First-round mean: ${mean}.`,
  },
  scoringOpen: {
    fr: 'La notation n’est pas close : les jurés peuvent encore changer leurs notes.',
    en: 'Scoring is not closed, so jurors can still change their scores.',
  },
  tie: {
    fr: (names: string) =>
      `Ces dossiers sont ex æquo et ne peuvent pas tous être retenus : ${names}. C’est à vous de les départager.`,
    en: (names: string) =>
      `These applications are tied and cannot all be chosen: ${names}. You must decide between them.`,
  },
  tied: { fr: 'Ex æquo sur la ligne', en: 'Tied across the line' },
  lineHere: { fr: 'Sous la ligne à partir d’ici', en: 'Below the line from here' },
  unscored: { fr: 'Sans note', en: 'Not scored' },
  waitingAt: {
    fr: (position: number) => `Liste d’attente, n° ${position}`,
    en: (position: number) => `Waiting list, no. ${position}`,
  },
  advice: {
    fr: (advice: string) => `Avis du jury : ${advice}`,
    en: (advice: string) => `Jury’s opinion: ${advice}`,
  },
  scores: {
    fr: (mean: string, given: number, assigned: number) => `${mean} (${given} avis sur ${assigned})`,
    en: (mean: string, given: number, assigned: number) => `${mean} (${given} of ${assigned} reviews)`,
  },
  asked: { fr: (amount: string) => `Demandé : ${amount}`, en: (amount: string) => `Requested: ${amount}` },
  amount: { fr: 'Montant', en: 'Amount' },
  runningTotal: { fr: 'Cumul', en: 'Running total' },
  decision: { fr: 'Décision', en: 'Decision' },
  checks: { fr: 'Contrôles', en: 'Checks' },
  undecided: { fr: 'À départager', en: 'To be settled' },
  more: { fr: 'Motifs, ordre d’attente', en: 'Reasons, waiting order' },
  ownReasons: { fr: 'Motifs du refus de ce dossier', en: 'Reasons for refusing this application' },
  position: { fr: 'Position en liste d’attente', en: 'Position on the waiting list' },
  line: { fr: 'Régler la ligne', en: 'Adjust the line' },
  lineHint: {
    fr: 'Ces réglages s’appliquent quand vous retracez la ligne. Les montants saisis et les dossiers écartés au-dessus de la ligne sont conservés.',
    en: 'These settings apply when you draw the line again. The amounts you typed are kept, and so are the applications you took out above the line.',
  },
  placesLineHint: {
    fr: 'Ces réglages s’appliquent quand vous retracez la ligne. Les dossiers écartés au-dessus de la ligne le restent.',
    en: 'These settings apply when you draw the line again. The applications you took out above the line stay out.',
  },
  targetCents: { fr: 'Montant à répartir', en: 'Amount to allocate' },
  overTarget: {
    fr: (chosen: string, target: string) => `Vous retenez plus que prévu : ${chosen} au lieu de ${target}.`,
    en: (chosen: string, target: string) =>
      `You are choosing more than planned: ${chosen} instead of ${target}.`,
  },
  targetPlaces: { fr: 'Nombre de dossiers à retenir', en: 'Number of applications to choose' },
  waitingCount: { fr: 'Nombre de dossiers en liste d’attente', en: 'Size of the waiting list' },
  waitingCountHint: {
    fr: 'Les premiers sous la ligne, avec leurs ex æquo. Ceux que le jury a conseillé de mettre en attente s’y ajoutent.',
    en: 'The first below the line, with those tied with them. Those that the jury advised to waitlist come on top of this number.',
  },
  adviceFirst: {
    fr: (names: string) =>
      `L’avis de la réunion du jury passe avant le classement pour : ${names}. Un refus ou la liste d’attente est proposé, quel que soit le rang. Vous pouvez changer ces décisions.`,
    en: (names: string) =>
      `The opinion of the jury’s meeting overrides the ranking for: ${names}. A refusal or the waiting list is suggested, whatever the rank. You can change these decisions.`,
  },
  below: { fr: 'Autres dossiers sous la ligne', en: 'Other applications below the line' },
  unranked: { fr: 'Dossiers sans note', en: 'Applications without a score' },
  redraw: { fr: 'Retracer la ligne', en: 'Draw the line again' },
  recompute: { fr: 'Recalculer', en: 'Recalculate' },
  refusalReasons: { fr: 'Motifs des refus', en: 'Reasons for the refusals' },
  refusalReasonsHint: {
    fr: 'À remplir s’il y a des refus. Ils sont envoyés à chaque candidat refusé qui n’a pas ses propres motifs.',
    en: 'Needed if you refuse any. They are sent to each refused applicant whose row has no reasons of its own.',
  },
  cite: { fr: 'Citer l’avis du jury dans les décisions', en: 'Cite the jury’s opinion in the decisions' },
  citation: {
    fr: (day: string, version: number) => `Vu l’avis du jury réuni le ${day} (relevé, version ${version}).`,
    en: (day: string, version: number) =>
      `Having regard to the advice of the jury that met on ${day} (record, version ${version}).`,
  },
  preview: { fr: 'Aperçu', en: 'Preview' },
  change: { fr: 'Modifier les choix', en: 'Change the choices' },
  confirm: { fr: 'Confirmer les décisions', en: 'Confirm the decisions' },
  notYet: {
    fr: 'Rien n’est encore enregistré. Vérifiez l’aperçu, puis confirmez en bas de la page.',
    en: 'Nothing is saved yet. Check the preview, then confirm at the bottom of the page.',
  },
  previewChanged: {
    fr: 'Le formulaire ou un modèle a changé depuis l’aperçu. Rien n’est enregistré. Vérifiez ce nouvel aperçu, puis confirmez.',
    en: 'The form or a template has changed since the preview. Nothing is saved. Check this new preview, then confirm.',
  },
  waitingHint: {
    fr: 'Chaque candidat qui entre en liste d’attente en est averti, sans sa position.',
    en: 'Each applicant who joins the waiting list is told, without their position.',
  },
  nextStep: { fr: 'Continuer sur la page de l’appel', en: 'Continue on the call’s page' },
  done: { fr: 'Les décisions sont enregistrées.', en: 'The decisions are saved.' },
  decided: {
    fr: (count: number) => counted(count, 'fr', 'dossier décidé', 'dossiers décidés'),
    en: (count: number) => `${counted(count, 'en', 'application')} decided`,
  },
  correct: { fr: 'Corriger', en: 'Correct' },
} as const;

export const choiceNames = {
  chosen: { fr: 'Retenu', en: 'Chosen' },
  waiting: { fr: 'Liste d’attente', en: 'Waiting list' },
  refused: { fr: 'Refusé', en: 'Refused' },
  later: { fr: 'Plus tard', en: 'Later' },
} as const;

const outcomeNames = {
  chosen: choiceNames.chosen,
  refused: choiceNames.refused,
  released: { fr: 'Retenu, puis annulé', en: 'Chosen, then cancelled' },
  declined: { fr: 'Renonciation', en: 'Declined' },
} as const;

/** A call that gives places uses the names of its applications' states. */
const placeNames = {
  refused: { fr: 'Non retenu', en: 'Not chosen' },
  released: { fr: 'Désistement', en: 'Place given up' },
} as const;

export function choiceNamesFor(limit: Limit | null): Record<keyof typeof choiceNames, Said> {
  return limit?.unit === 'places' ? { ...choiceNames, refused: placeNames.refused } : choiceNames;
}

export function outcomeNamesFor(limit: Limit | null): Record<keyof typeof outcomeNames, Said> {
  return limit?.unit === 'places' ? { ...outcomeNames, ...placeNames } : outcomeNames;
}

export const decidingRefusals = {
  RANKING_CHANGED: {
    fr: 'Une note, un dossier ou une décision a changé depuis l’affichage de cette page. Rien n’est enregistré. Vos choix sont conservés : vérifiez-les, ou retracez la ligne.',
    en: 'A score, an application or a decision has changed since this page was shown. Nothing is saved. Your choices are kept: check them, or draw the line again.',
  },
  UNSETTLED: {
    fr: 'Choisissez une décision. Totem ne départage pas les ex æquo.',
    en: 'Choose a decision. Totem does not settle ties.',
  },
  BELOW_PASS_MARK: {
    fr: 'Ce dossier ne franchit pas un seuil : il ne peut être ni retenu ni mis en attente. Les seuils se modifient dans les critères du jury.',
    en: 'This application misses a pass mark, so it cannot be chosen or waitlisted. You can change the marks in the jury’s criteria.',
  },
  NOT_SHORTLISTED: {
    fr: 'Ce dossier n’est pas admis au second tour : il ne peut être ni retenu ni mis en attente. Vous pouvez l’admettre dans l’onglet « Second tour ».',
    en: 'This application is not shortlisted, so it cannot be chosen or waitlisted. You can add it in the “Second round” tab.',
  },
  CALL_STILL_OPEN: {
    fr: 'L’appel est encore ouvert. Cochez cette case pour décider dès maintenant, ou attendez sa clôture.',
    en: 'The call is still open. Tick this box to decide now, or wait until it closes.',
  },
  SHORT_OF_CENTS: {
    fr: 'Il manque {amount} : le budget disponible est de {limit}. Rien n’est décidé. Réduisez des montants ou retenez moins de dossiers.',
    en: 'The shortfall is {amount}: the budget available is {limit}. Nothing is decided. Reduce some amounts or choose fewer applications.',
  },
  SHORT_OF_PLACES: {
    fr: 'Vous retenez plus de dossiers qu’il ne reste de places : {text} de trop. Rien n’est décidé. Retenez moins de dossiers.',
    en: 'You have chosen more applications than there are places left: {text} too many. Nothing is decided. Choose fewer applications.',
  },
  NOTHING_TO_DECIDE: {
    fr: 'Choisissez une décision pour au moins un dossier.',
    en: 'Choose a decision for at least one application.',
  },
} as const;

export const exclusionWords = {
  title: { fr: 'Vérifiez le résultat du jury', en: 'Check the jury’s result' },
  text: {
    fr: 'Un dossier qui ne franchit pas un seuil, ou qui n’est pas admis au second tour, ne devrait pas être retenu.',
    en: 'An application that misses a pass mark, or that is not shortlisted, should not be chosen.',
  },
  unreadable: {
    fr: 'Vous êtes lié à un candidat et ne pouvez pas lire ce résultat. Demandez à un autre gestionnaire de le vérifier.',
    en: 'You have a tie with an applicant and cannot read this result. Ask another manager to check it.',
  },
  accept: { fr: 'Retenir malgré le résultat du jury', en: 'Choose despite the jury’s result' },
} as const;

export const exclusionRefusals = {
  EXCLUDED_BY_JURY: {
    fr: 'Lisez l’avertissement sur le résultat du jury. Cochez cette case pour continuer quand même.',
    en: 'Read the warning about the jury’s result. Tick this box to continue anyway.',
  },
} as const;
