import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
/** What the pages of a candidature's commitments say. */
export const commitmentWords = {
  title: { fr: 'Engagements', en: 'Commitments' },
  lead: {
    fr: 'Retrouvez les engagements, leurs responsables et leurs échéances. Le montant et la date sont facultatifs.',
    en: 'Each commitment, who is responsible for it and when it is due. The amount and date are optional.',
  },
  none: { fr: 'Aucun engagement pour l’instant', en: 'No commitments yet' },
  noneHint: {
    fr: 'Commencez par exemple par l’engagement de la collectivité qui porte la candidature.',
    en: 'You could start with the commitment of the local authority that leads the application.',
  },
  totals: { fr: 'Totaux', en: 'Totals' },
  totalsHint: {
    fr: 'Les apports financiers et en nature sont totalisés séparément. S’il manque un montant, le total est indiqué comme « non connu ».',
    en: 'Cash and in-kind contributions are totalled separately. If any amount is unknown, the total is also shown as not known.',
  },
  totalCash: { fr: 'Apports financiers', en: 'Cash' },
  totalInKind: { fr: 'En nature', en: 'In kind' },
  knownPart: {
    fr: (known: string, count: number, unknown: number) =>
      `total connu : ${known} (${counted(count, 'fr', 'engagement')}), ${counted(unknown, 'fr', 'montant non connu', 'montants non connus')}`,
    en: (known: string, count: number, unknown: number) =>
      `known total: ${known} (${counted(count, 'en', 'commitment')}), ${counted(unknown, 'en', 'amount')} not known`,
  },
  allUnknown: {
    fr: (count: number) => counted(count, 'fr', 'montant non connu', 'montants non connus'),
    en: (count: number) => `${counted(count, 'en', 'amount')} not known`,
  },
  noneOfKind: { fr: 'aucun engagement', en: 'no commitments' },
  inLetters: { fr: 'Promis dans les lettres de soutien', en: 'Pledged in the letters of support' },
  inLettersHint: {
    fr: 'Ces promesses figurent dans les lettres signées. Elles ne sont pas comptées dans les totaux ci-dessus.',
    en: 'These pledges come from the signed letters. They are not included in the totals above.',
  },
  addTitle: { fr: 'Ajouter un engagement', en: 'Add a commitment' },
  wording: { fr: 'Texte de l’engagement', en: 'Commitment text' },
  wordingHint: {
    fr: 'Saisissez le texte exact de l’engagement.',
    en: 'Enter the exact text of the commitment.',
  },
  wordingEn: { fr: 'En anglais', en: 'In English' },
  owner: { fr: 'Qui s’engage', en: 'Committed by' },
  ownerHint: { fr: 'Le nom de l’organisation.', en: 'The name of the organisation.' },
  kind: { fr: 'Nature', en: 'Type' },
  cash: { fr: 'un apport financier', en: 'a cash contribution' },
  in_kind: { fr: 'un apport en nature', en: 'an in-kind contribution' },
  result: { fr: 'un résultat à atteindre', en: 'a target to reach' },
  trajectory: { fr: 'un objectif à long terme', en: 'a long-term goal' },
  amount: { fr: 'Montant, en euros', en: 'Amount, in euros' },
  amountHint: {
    fr: 'Laissez vide si le montant n’est pas connu.',
    en: 'Leave empty if the amount is not known.',
  },
  due: { fr: 'Échéance', en: 'Due date' },
  dateHint: {
    fr: 'Une date, un mois ou une année, par exemple 31/12/2026, 12/2026 ou 2026.',
    en: 'A date, a month or a year, for example 31/12/2026, 12/2026 or 2026.',
  },
  noSource: { fr: 'Aucune', en: 'None' },
  sourceHint: {
    fr: 'Choisissez une délibération du dossier, ou une source de la page « Sources » du territoire.',
    en: 'Choose one of the application’s resolutions, or a source from the territory’s “Sources” page.',
  },
  add: { fr: 'Ajouter l’engagement', en: 'Add the commitment' },
  open: { fr: 'Voir le suivi', en: 'View progress' },
  named: { fr: (words: string) => `, ${words}`, en: (words: string) => `, ${words}` },
  followTitle: { fr: 'Suivre un engagement', en: 'Track a commitment' },
  history: { fr: 'Mises à jour', en: 'Updates' },
  historyNone: { fr: 'Aucune mise à jour.', en: 'No updates.' },
  amendTitle: { fr: 'Ajouter une mise à jour', en: 'Add an update' },
  amendHint: {
    fr: 'Indiquez un montant ou une nouvelle date, ou signalez que l’engagement est tenu. La mise à jour est datée et s’ajoute à l’historique.',
    en: 'Enter an amount or a new date, or mark the commitment as fulfilled. The update is dated and added to the history.',
  },
  what: { fr: 'Type de mise à jour', en: 'Type of update' },
  amount_set: { fr: 'le montant est connu', en: 'the amount is known' },
  due_changed: { fr: 'la date change', en: 'the date changes' },
  fulfilled: { fr: 'l’engagement est tenu', en: 'the commitment has been kept' },
  note: { fr: 'une précision', en: 'a note' },
  at: { fr: 'Date d’effet', en: 'Effective date' },
  words: { fr: 'Description', en: 'Description' },
  newDue: { fr: 'Nouvelle date', en: 'New date' },
  amend: { fr: 'Ajouter', en: 'Add' },
  closed: {
    fr: 'Vous ne pouvez pas ajouter d’engagement dans l’état actuel de la candidature. Vous pouvez toujours mettre à jour les engagements existants.',
    en: 'You cannot add a commitment at this stage of the application. You can still update existing ones.',
  },
} as const;

export const commitmentCorrectionWords = {
  draft: {
    fr: 'Cet engagement n’est ni déposé ni publié : vous pouvez le modifier ou le supprimer librement.',
    en: 'This commitment has not been submitted or published, so you can edit or delete it freely.',
  },
  filed: {
    fr: 'Cet engagement figure dans une version déposée, qui ne change pas. Ceux qui instruisent le dossier verront la date et le motif de votre correction.',
    en: 'This commitment is in a submitted version, which does not change. Those who assess the application will see the date and reason of your correction.',
  },
  published: {
    fr: 'Cet engagement est publié. Corrigez ici une erreur de saisie. Pour un report ou un nouveau montant, ajoutez plutôt une mise à jour.',
    en: 'This commitment is published. Use this page to correct a mistake. For a postponement or a new amount, add an update instead.',
  },
  closed: {
    fr: 'L’équipe ne peut pas corriger les engagements d’une candidature retirée ou d’un label antérieur.',
    en: 'The team cannot correct the commitments of a withdrawn application or of a past label.',
  },
} as const;

export const commitmentRefusals: Readonly<Record<string, Said>> = {
  CORRECTION_CLOSED: commitmentCorrectionWords.closed,
  WORDING_REQUIRED: { fr: 'Saisissez le texte de l’engagement.', en: 'Enter the text of the commitment.' },
  OWNER_REQUIRED: {
    fr: 'Saisissez l’organisation qui s’engage.',
    en: 'Enter the name of the organisation making the commitment.',
  },
  KIND_REQUIRED: { fr: 'Choisissez la nature de l’engagement.', en: 'Choose the type of commitment.' },
  AMOUNT_INVALID: {
    fr: 'Saisissez un montant en euros, par exemple 12 000, ou laissez vide s’il n’est pas connu.',
    en: 'Enter an amount in euros, for example 12000, or leave empty if not known.',
  },
  AMOUNT_NOT_FOR_KIND: {
    fr: 'Un résultat ou un objectif à long terme n’a pas de montant. Effacez le montant ou changez la nature.',
    en: 'A target or a long-term goal cannot have an amount. Clear the amount or change the type.',
  },
  AMOUNT_REQUIRED: { fr: 'Saisissez le montant.', en: 'Enter the amount.' },
  AMOUNT_OR_OTHER: {
    fr: 'Choisissez « le montant est connu », ou effacez le montant.',
    en: 'Choose “the amount is known”, or clear the amount.',
  },
  DUE_INVALID: {
    fr: 'Saisissez une date, un mois ou une année, par exemple 31/12/2026, 12/2026 ou 2026.',
    en: 'Enter a date, a month or a year, for example 31/12/2026, 12/2026 or 2026.',
  },
  DUE_REQUIRED: { fr: 'Saisissez la nouvelle date.', en: 'Enter the new date.' },
  DUE_OR_OTHER: {
    fr: 'Choisissez « la date change », ou effacez la nouvelle date.',
    en: 'Choose “the date changes”, or clear the new date.',
  },
  SOURCE_UNKNOWN: {
    fr: 'Choisissez une des sources du territoire.',
    en: 'Choose one of the territory’s sources.',
  },
  AT_REQUIRED: { fr: 'Saisissez une date, ou au moins l’année.', en: 'Enter a date, or at least the year.' },
  WHAT_REQUIRED: { fr: 'Choisissez le type de mise à jour.', en: 'Choose the type of update.' },
  WORDS_REQUIRED: { fr: 'Saisissez une description.', en: 'Enter a description.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  FILE_CLOSED: {
    fr: 'Vous ne pouvez plus ajouter cet élément à ce stade de la candidature.',
    en: 'This can no longer be added at this stage of the application.',
  },
};
