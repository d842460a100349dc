import { counted } from '#kit/base/grammar.ts';
import { callRefusals } from '../calls/messages.ts';

export const winnerWords = {
  winners: { fr: 'Lauréats', en: 'Winners' },
  winnersNote: {
    fr: 'Par ordre alphabétique. Liste publiée le {day} par {text}, et tenue à jour des désistements.',
    en: 'In alphabetical order. Published on {day} by {text}, and updated when a company gives up its place.',
  },
  noWinner: { fr: 'Aucun lauréat.', en: 'There are no winners.' },
  publishCall: { fr: 'Publier l’appel', en: 'Publish the call' },
  publishCallLead: {
    fr: 'Vérifiez le questionnaire, puis publiez. Vous pourrez encore corriger l’appel.',
    en: 'Check the questionnaire, then publish. You will still be able to correct the call.',
  },
  deleteDraft: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  publish: { fr: 'Publier les lauréats', en: 'Publish the winners' },
  publishLead: {
    fr: (count: number) =>
      `${counted(count, 'fr', 'candidature retenue', 'candidatures retenues')}. Seuls les noms des lauréats deviennent publics, et l’appel ne reçoit plus de candidature.`,
    en: (count: number) =>
      `${counted(count, 'en', 'application')} chosen. Only the winners’ names become public, and the call takes no more applications.`,
  },
  joinsMission: {
    fr: 'Les lauréats rejoignent la délégation de la mission et son dossier de presse.',
    en: 'The winners join the mission’s delegation and its press kit.',
  },
  joinsCohort: {
    fr: 'Ceux qui sont dans l’annuaire forment une promotion, publiée sous le titre de l’appel.',
    en: 'Those in the directory form a cohort, published under the call’s title.',
  },
  addAs: {
    fr: 'Ajouter à l’annuaire les lauréats qui n’y sont pas, comme',
    en: 'Add the winners that are not in the directory, as',
  },
  doNotAdd: { fr: 'Ne pas les ajouter', en: 'Do not add them' },
  unlinked: {
    fr: 'Ces lauréats ne sont liés à aucune organisation de l’annuaire :',
    en: 'These winners are not linked to an organisation in the directory:',
  },
  unpublish: { fr: 'Retirer la publication des lauréats', en: 'Unpublish the winners' },
  unpublishLead: {
    fr: 'Les lauréats quittent la page de l’appel, la délégation ou la promotion. Les décisions ne changent pas.',
    en: 'The winners leave the call’s page, the delegation or the cohort. The decisions do not change.',
  },
  cancel: { fr: 'Annuler l’appel', en: 'Cancel the call' },
  cancelReason: { fr: 'Motif de l’annulation', en: 'Reason for cancelling' },
  cancelHint: {
    fr: 'Il est publié, et envoyé aux candidats.',
    en: 'It is published, and sent to the applicants.',
  },
  restore: { fr: 'Rétablir l’appel', en: 'Restore the call' },
  correct: { fr: 'Corriger la décision', en: 'Correct the decision' },
} as const;

export const winnerMails = {
  chosen: {
    fr: 'La candidature de {text} est retenue. Si vous ne pouvez pas prendre cette place, dites-le au plus tôt : elle ira à une autre entreprise.',
    en: 'The application of {text} has been chosen. If you cannot take this place, say so as soon as you can, so that it goes to another company.',
  },
  waiting: {
    fr: 'La candidature de {text} est sur la liste d’attente. Vous serez prévenu si une place vous revient.',
    en: 'The application of {text} is on the waiting list. You will be told if a place becomes available for you.',
  },
  refused: {
    fr: 'La candidature de {text} n’est pas retenue.',
    en: 'The application of {text} has not been chosen.',
  },
  cancelled: { fr: 'L’appel est annulé : {text}', en: 'The call is cancelled: {text}' },
  restored: {
    fr: 'L’appel, qui avait été annulé, est rétabli.',
    en: 'The call, which had been cancelled, is restored.',
  },
} as const;

/** A cohort stores these two texts in French only. */
export const cohortTexts = {
  reason: (title: string): string => `Lauréat de l’appel « ${title} »`,
  withdrawal: 'La liste des lauréats de l’appel a changé.',
} as const;

export const winnerRefusals = {
  ...callRefusals,
  TOO_MANY_CHOSEN: {
    fr: 'Il n’y a pas assez de places. Places restantes : {text}.',
    en: 'There are not enough places. Places left: {text}.',
  },
  NOBODY_CHOSEN: { fr: 'Aucune candidature n’est retenue.', en: 'No application has been chosen.' },
  SOME_UNDECIDED: {
    fr: 'Décidez d’abord de chaque candidature. Candidatures sans décision : {text}.',
    en: 'Decide on every application first. Applications without a decision: {text}.',
  },
  NOT_ADDED: {
    fr: '« {text} » ne peut pas être ajouté à l’annuaire automatiquement. Ajoutez cette organisation depuis l’annuaire pour en connaître la raison.',
    en: '“{text}” cannot be added to the directory automatically. Add it from the directory to see why.',
  },
} as const;
