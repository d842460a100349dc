import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { type FunderKind, planActionsMax, planFundersMax, planYearsMax } from '../../model/plan.rules.ts';
import type { PlanRecordKind } from './draft.rules.ts';

export const planWords = {
  labelled: {
    fr: 'Le label est obtenu : ouvrez une ligne pour la modifier, en donnant la raison. La version déposée ne change pas.',
    en: 'The label was awarded: open a row to change it, and give the reason. The filed version does not change.',
  },
  title: { fr: 'Le plan du projet', en: 'The project’s plan' },
  ambition: { fr: 'Notre ambition', en: 'Our ambition' },
  ambitionHint: {
    fr: 'En une phrase : ce que le projet aura changé',
    en: 'In one sentence: what the project will have changed',
  },
  editHead: { fr: 'Années et priorités', en: 'Years and priorities' },
  addAction: { fr: 'Ajouter une action', en: 'Add an action' },
  addFunding: { fr: 'Ajouter un financement', en: 'Add a funding line' },
  addTarget: { fr: 'Ajouter une cible', en: 'Add a target' },
  addMainTarget: { fr: 'Ajouter un objectif chiffré', en: 'Add a project target' },
  allTargets: {
    fr: (count: number) => `Voir les ${count} cibles`,
    en: (count: number) => `See all ${count} targets`,
  },
  actionsTitle: { fr: 'Actions', en: 'Actions' },
  fundersTitle: { fr: 'Qui paie', en: 'Who pays' },
  actions: { fr: 'Actions et coûts, en euros', en: 'Actions and costs, in euros' },
  funders: { fr: 'Qui paie, en euros', en: 'Who pays, in euros' },
  newAction: { fr: 'Nouvelle action', en: 'New action' },
  newFunder: { fr: 'Nouveau financeur', en: 'New funder' },
  state: { fr: 'Où en est-on', en: 'Status' },
  details: { fr: 'Détails', en: 'Details' },
  inKind: { fr: 'En nature, à part', en: 'In kind, counted apart' },
  withoutYear: {
    fr: (amount: string) => (amount ? `dont ${amount} sans année` : 'sans année'),
    en: (amount: string) => (amount ? `${amount} has no year` : 'no year'),
  },
  surplus: { fr: (amount: string) => `${amount} de trop`, en: (amount: string) => `${amount} too much` },
  help: {
    fr: `Saisissez les montants en euros : 120 000, 120 k€ ou 1,2 M€. Un total vide n’est pas un zéro. Le plan est privé, et compte au plus ${planActionsMax} actions et ${planFundersMax} financements sur ${planYearsMax} ans.`,
    en: `Enter amounts in euros: 120,000, €120k or €1.2M. A blank total is not zero. The plan is private, and holds at most ${planActionsMax} actions and ${planFundersMax} funding lines over ${planYearsMax} years.`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  saved: { fr: 'Enregistré.', en: 'Saved.' },
  keys: {
    fr: 'Dans cette case, Entrée enregistre de nouveau, et Échap rétablit la valeur enregistrée.',
    en: 'In this cell, Enter saves again, and Escape brings back the saved value.',
  },
  nameFirst: {
    fr: 'Donnez un nom à cette ligne pour l’enregistrer.',
    en: 'Give this row a name to save it.',
  },
  removed: { fr: 'Éléments retirés', en: 'Removed items' },
  team: { fr: 'L’équipe et le lieu', en: 'The team and the building' },
  editTeam: { fr: 'Compléter', en: 'Fill in' },
  noTeam: { fr: 'Aucun poste ni lieu n’est encore décrit.', en: 'No post or building is described yet.' },
  posts: {
    fr: (all: number, open: number) =>
      counted(all, 'fr', 'poste') + (open > 0 ? `, dont ${open} à pourvoir` : ''),
    en: (all: number, open: number) =>
      counted(all, 'en', 'post') + (open > 0 ? `, ${open} to be filled` : ''),
  },
  seats: {
    fr: (seats: number) => counted(seats, 'fr', 'siège'),
    en: (seats: number) => counted(seats, 'en', 'seat'),
  },
} as const;

/** By the name of the cell's column, and of the form's field. */
export const columnWords = {
  ambition: planWords.ambition,
  title: { fr: 'Action', en: 'Action' },
  lead: { fr: 'Pilote', en: 'Lead' },
  start: { fr: 'Début', en: 'Start' },
  end: { fr: 'Fin', en: 'End' },
  total: { fr: 'Total', en: 'Total' },
  target: { fr: 'Cible', en: 'Target' },
  funder: { fr: 'Financeur', en: 'Funder' },
  funderKind: { fr: 'Type', en: 'Type' },
} as const;

export const funderKindNames: Readonly<Record<FunderKind, Said>> = {
  council: { fr: 'Collectivité sollicitée (vote des élus)', en: 'Council asked to vote' },
  public: { fr: 'Autre public', en: 'Other public' },
  private: { fr: 'Privé', en: 'Private' },
  own: { fr: 'Recettes propres', en: 'Own income' },
};

export const recordKindNames: Readonly<Record<PlanRecordKind, Said>> = {
  action: columnWords.title,
  funding: { fr: 'Financement', en: 'Funding line' },
  target: columnWords.target,
};

export const cellFaultWords = {
  AMOUNT_UNREAD: {
    fr: (text: string) => `Totem ne lit pas « ${text} ». Saisissez des euros : 120 000, 120 k€ ou 1,2 M€.`,
    en: (text: string) => `Totem cannot read “${text}”. Enter euros: 120,000, €120k or €1.2M.`,
  },
  CELL_UNKNOWN: {
    fr: (text: string) => `« ${text} » ne convient pas ici. Rechargez la page.`,
    en: (text: string) => `“${text}” does not belong here. Reload the page.`,
  },
  CHANGED_MEANWHILE: {
    fr: (text: string) =>
      `Quelqu’un vient ${text ? `d’enregistrer « ${text} » dans` : 'de vider'} cette case. Enregistrez de nouveau pour garder votre saisie.`,
    en: (text: string) =>
      `Somebody has just ${text ? `saved “${text}” in` : 'cleared'} this cell. Save again to keep what you typed.`,
  },
  ROW_REMOVED: {
    fr: (text: string) =>
      `Quelqu’un a retiré cette ligne, où vous avez saisi « ${text} ». Vous pouvez la rétablir dans « Éléments retirés ».`,
    en: (text: string) =>
      `Somebody removed this row, in which you typed “${text}”. You can bring it back from “Removed items”.`,
  },
} as const;

function inYear(year: number | null, word: string): string {
  return year === null ? '' : ` ${word} ${year}`;
}

export const remarkWords = {
  title: { fr: 'Ce qu’un jury remarquera', en: 'What the committee will notice' },
  none: {
    fr: 'Rien à signaler : le budget est équilibré, et chaque action a un pilote et une cible.',
    en: 'Nothing to report: the budget balances, and each action has a lead and a target.',
  },
  gap: {
    fr: (amount: string, year: number | null) => `Il manque ${amount}${inYear(year, 'en')}.`,
    en: (amount: string, year: number | null) => `Funding is short by ${amount}${inYear(year, 'in')}.`,
  },
  surplus: {
    fr: (amount: string, year: number | null) =>
      `Financements au-delà des dépenses${inYear(year, 'en')} : ${amount}.`,
    en: (amount: string, year: number | null) => `Funding exceeds costs by ${amount}${inYear(year, 'in')}.`,
  },
  noAction: { fr: 'Le plan du projet n’a pas encore d’action.', en: 'The project’s plan has no action yet.' },
  noAmbition: { fr: 'Le projet n’a pas d’ambition écrite.', en: 'The project has no written ambition.' },
  noAmount: { fr: 'Sans montant :', en: 'No amount:' },
  noYear: { fr: 'À répartir par année :', en: 'To be divided by year:' },
  noLetter: { fr: 'Sans lettre :', en: 'No letter:' },
  noVote: { fr: 'Sans vote prévu :', en: 'No vote planned:' },
  noAnswer: {
    fr: 'Point faible auquel aucune action ne répond\u00a0:',
    en: 'A weakness that no action answers:',
  },
  answer: { fr: 'Y répondre par\u00a0:', en: 'Answer it with:' },
  newAction: { fr: 'une nouvelle action', en: 'a new action' },
  noLead: { fr: 'Sans pilote :', en: 'No lead:' },
  noTarget: { fr: 'Sans cible :', en: 'No target:' },
  noFunderKind: { fr: 'Public ou privé, à préciser :', en: 'Not marked as public or private:' },
  others: {
    fr: (count: number) => `et ${counted(count, 'fr', 'autre')}`,
    en: (count: number) => `and ${counted(count, 'en', 'other')}`,
  },
  addFunder: planWords.addFunding,
  checkCosts: { fr: 'Revoir les coûts', en: 'Review the costs' },
  begin: { fr: 'Décrire la première', en: 'Describe the first one' },
  writeAmbition: { fr: 'Écrire l’ambition', en: 'Write the ambition' },
  askLetter: { fr: 'Demander une lettre', en: 'Ask for a letter' },
  prepareNote: { fr: 'Préparer la note pour le conseil', en: 'Prepare the note for the council' },
} as const;

export const recordWords = {
  reason: { fr: 'Raison du changement', en: 'Reason for the change' },
  reasonHint: { fr: 'Elle figurera dans le bilan annuel.', en: 'It will appear in the yearly review.' },
  removalReason: { fr: 'Raison du retrait', en: 'Reason for removing it' },
  action: { fr: 'Modifier l’action', en: 'Edit the action' },
  funding: { fr: 'Modifier le financement', en: 'Edit the funding line' },
  target: { fr: 'Modifier la cible', en: 'Edit the target' },
  first: { fr: 'Première année', en: 'First year' },
  last: { fr: 'Dernière année', en: 'Last year' },
  lastHint: {
    fr: 'Le plan couvre aussi les années de ses dates et de ses montants.',
    en: 'The plan also covers the years of its dates and amounts.',
  },
  priorities: { fr: 'Priorités', en: 'Priorities' },
  priority: { fr: 'Priorité', en: 'Priority' },
  title: { fr: 'Intitulé', en: 'Title' },
  description: { fr: 'Description', en: 'Description' },
  leadHint: { fr: 'L’organisation qui mène l’action.', en: 'The organisation that leads the action.' },
  costs: { fr: 'Coût, en euros', en: 'Cost, in euros' },
  amounts: { fr: 'Montant, en euros', en: 'Amount, in euros' },
  amountsHint: {
    fr: 'Par exemple 120 000, 120 k€ ou 1,2 M€. Laissez tout vide si le montant n’est pas connu.',
    en: 'For example 120,000, €120k or €1.2M. Leave everything blank if the amount is not known.',
  },
  rest: { fr: 'Part sans année', en: 'Part without a year' },
  isRunningCosts: {
    fr: 'C’est le fonctionnement de l’équipe : il compte dans le budget, pas parmi les actions',
    en: 'These are the team’s running costs: they count in the budget, and not as an action',
  },
  wording: { fr: 'Ce qui est visé', en: 'What is aimed at' },
  wordingHint: {
    fr: 'Ce que compte la valeur, par exemple « créations par an ». Sans valeur, toute la promesse.',
    en: 'What the value counts, such as “new companies a year”. Without a value, the whole promise.',
  },
  startValue: { fr: 'Valeur de départ', en: 'Starting value' },
  value: { fr: 'Valeur visée', en: 'Target value' },
  due: { fr: 'Échéance', en: 'Due date' },
  finding: { fr: 'Constat sur le territoire', en: 'Finding about the territory' },
  isAnswered: {
    fr: 'L’action répond à ce constat, au lieu de s’appuyer dessus (toujours le cas pour un point faible)',
    en: 'The action answers this finding, instead of building on it (always so for a weakness)',
  },
  actionId: { fr: 'Action concernée', en: 'Related action' },
  wholePlan: { fr: 'Tout le plan', en: 'The whole plan' },
  kind: { fr: 'Nature', en: 'Kind' },
  cash: { fr: 'En argent', en: 'In cash' },
  in_kind: { fr: 'En nature', en: 'In kind' },
  purpose: { fr: 'Ce qui est apporté', en: 'What is provided' },
  statedState: { fr: 'État selon l’équipe', en: 'Status according to the team' },
  statedHint: {
    fr: 'Pour une preuve qui n’est pas dans Totem. Si le total change, cet état redevient « prévu ».',
    en: 'For evidence that is not in Totem. If the total changes, this status goes back to “planned”.',
  },
  statedDay: { fr: 'Date du vote, de la lettre ou du versement', en: 'Date of the vote, letter or payment' },
  mayBeNamed: {
    fr: 'Nommer ce financeur en public, même avant sa promesse',
    en: 'Name this funder in public, even before it has pledged',
  },
  otherTargets: { fr: 'Autres cibles', en: 'Other targets' },
  history: { fr: 'Voir cet engagement et son historique', en: 'See this commitment and its history' },
  up: { fr: 'Monter dans le plan', en: 'Move up in the plan' },
  down: { fr: 'Descendre dans le plan', en: 'Move down in the plan' },
  remove: { fr: 'Retirer du plan', en: 'Remove from the plan' },
  restore: { fr: 'Rétablir', en: 'Restore' },
  isRemoved: { fr: 'Cet élément a été retiré du plan.', en: 'This item was removed from the plan.' },
  noneRemoved: { fr: 'Rien n’a été retiré du plan.', en: 'Nothing was removed from the plan.' },
} as const;
