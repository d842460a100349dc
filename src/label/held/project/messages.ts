import type { Said } from '#kit/base/i18n.ts';
import type { ActionState } from '../../model/progress.rules.ts';

export const actionStateNames = {
  upcoming: { fr: 'À venir', en: 'Not started' },
  underWay: { fr: 'En cours', en: 'Under way' },
  late: { fr: 'En retard', en: 'Late' },
  done: { fr: 'Terminée', en: 'Done' },
  dropped: { fr: 'Abandonnée', en: 'Dropped' },
  silent: { fr: 'Sans nouvelles', en: 'No news' },
} as const satisfies Record<ActionState, Said>;

export const newsWords = {
  state: { fr: 'État', en: 'Status' },
  expectedEnd: { fr: 'Fin attendue', en: 'Expected end' },
  spent: {
    fr: (year: number) => `Dépensé en ${year}, en euros`,
    en: (year: number) => `Spent in ${year}, in euros`,
  },
  received: {
    fr: (year: number) => `reçu en ${year}, en euros`,
    en: (year: number) => `received in ${year}, in euros`,
  },
  award: { fr: 'aide d’un fonds de ce site', en: 'award from a fund on this site' },
  planned: { fr: (value: string) => `Prévu : ${value}`, en: (value: string) => `Planned: ${value}` },
  result: { fr: (wording: string) => `Résultat : ${wording}`, en: (wording: string) => `Result: ${wording}` },
  aimed: { fr: (value: string) => `Cible : ${value}`, en: (value: string) => `Target: ${value}` },
  text: { fr: 'Nouvelles', en: 'News' },
} as const;

export const newsRefusals = {
  NOT_LABELLED: {
    fr: 'Le plan se suit tant que le label dure.',
    en: 'A plan is followed while the label lasts.',
  },
  DROPPED_WITHOUT_REASON: {
    fr: 'Dites pourquoi l’action est abandonnée.',
    en: 'Say why the action is dropped.',
  },
} as const;

export const projectWords = {
  title: { fr: 'Notre projet', en: 'Our project' },
  takeStock: { fr: 'Faire le point', en: 'Take stock' },
  stockLead: {
    fr: 'Les montants sont les totaux de l’année. Une action laissée telle quelle n’a pas de nouvelles ce jour.',
    en: 'Amounts are the totals of the year. An action that you leave as it is gets no news today.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  correct: { fr: 'Corriger', en: 'Correct' },
  day: { fr: 'Date', en: 'Date' },
  withdraw: { fr: 'Ne plus compter cette nouvelle', en: 'Stop counting this news' },
  isWithdrawn: { fr: 'Ne compte plus', en: 'No longer counts' },
  actions: { fr: 'Actions', en: 'Actions' },
  funders: { fr: 'Financeurs', en: 'Funders' },
  targets: { fr: 'Résultats du territoire', en: 'The territory’s results' },
  history: { fr: 'Historique', en: 'History' },
  noHistory: { fr: 'Aucune nouvelle pour l’instant.', en: 'No news yet.' },
  filedVersion: { fr: 'Version déposée', en: 'Filed version' },
  application: { fr: 'Candidature', en: 'Application' },
  changePlan: { fr: 'Modifier le plan', en: 'Change the plan' },
  change: { fr: 'Plan modifié', en: 'Plan changed' },
  removal: { fr: 'Retrait du plan', en: 'Removed from the plan' },
  label: { fr: 'Page du label', en: 'The label’s page' },
  audit: { fr: 'Audit du label', en: 'The label’s audit' },
  years: { fr: 'Années', en: 'Years' },
  allYears: { fr: 'Tout le plan', en: 'The whole plan' },
  onCourse: { fr: 'Actions qui avancent comme prévu', en: 'Actions on course' },
  outOf: { fr: (total: string) => `sur ${total}`, en: (total: string) => `of ${total}` },
  spent: { fr: 'Dépensé', en: 'Spent' },
  received: { fr: 'Reçu', en: 'Received' },
  planned: { fr: 'Prévu', en: 'Planned' },
  filed: { fr: (value: string) => `déposé : ${value}`, en: (value: string) => `filed: ${value}` },
  added: { fr: 'ajout après le dépôt', en: 'added after filing' },
  dates: { fr: 'Calendrier', en: 'Dates' },
  action: { fr: 'Action', en: 'Action' },
  funder: { fr: 'Financeur', en: 'Funder' },
  inKind: { fr: 'en nature', en: 'in kind' },
  fromFund: { fr: 'd’après les comptes du fonds', en: 'from the fund’s accounts' },
  result: { fr: 'Résultat', en: 'Result' },
  counted: { fr: 'compté dans l’annuaire', en: 'counted in the directory' },
  lastNews: { fr: 'Dernières nouvelles', en: 'Latest news' },
  quiet: {
    fr: (days: number) => `Rien depuis ${days} jours.`,
    en: (days: number) => `Nothing for ${days} days.`,
  },
  paid: { fr: 'Versé', en: 'Paid' },
  partlyPaid: { fr: 'Versé en partie', en: 'Partly paid' },
  awaited: { fr: 'Attendu', en: 'Awaited' },
  overdue: { fr: (value: string) => `${value} en retard`, en: (value: string) => `${value} overdue` },
  receivedByYear: { fr: 'Reçu et prévu, année par année', en: 'Received and planned, year by year' },
  withdrew: { fr: 'Retiré', en: 'Withdrawn' },
} as const;
