import type { Said } from '#kit/base/i18n.ts';
import { describeField } from '#kit/fields/describe.ts';
import type { OwnField } from '#kit/questionnaire/conditions.ts';
import { refusals } from '../core/messages.ts';
import type { ApplicationState } from './application.rules.ts';

export const callWords = {
  tellOfPrize: {
    fr: 'Prévenir les candidats si la mission change',
    en: 'Tell the applicants if the mission changes',
  },
  ifClosingOrPrize: {
    fr: 'Si la clôture ou la mission change',
    en: 'If the deadline or the mission changes',
  },
  calls: { fr: 'Appels', en: 'Calls' },
  call: { fr: 'Appel', en: 'Call' },
  create: { fr: 'Créer un appel', en: 'Create a call' },
  copy: { fr: 'Partir d’un appel précédent', en: 'Start from an earlier call' },
  copyLead: {
    fr: (title: string) =>
      `Le texte, les places, le questionnaire et la grille de notation viennent de « ${title} ». Vérifiez le titre et indiquez les dates.`,
    en: (title: string) =>
      `The text, places, questionnaire and scoring grid come from “${title}”. Check the title and enter the dates.`,
  },
  createLead: {
    fr: 'L’appel reste un brouillon, visible de votre équipe seulement, jusqu’à sa publication.',
    en: 'The call stays a draft, visible only to your team, until you publish it.',
  },
  edit: { fr: 'Modifier l’appel', en: 'Edit the call' },
  editLead: {
    fr: 'Pour prolonger l’appel, changez son dernier jour.',
    en: 'To extend the call, change its last day.',
  },
  saveDraft: { fr: 'Enregistrer le brouillon', en: 'Save the draft' },
  save: { fr: 'Enregistrer', en: 'Save' },
  title: { fr: 'Titre', en: 'Title' },
  text: { fr: 'Présentation', en: 'Description' },
  textHint: {
    fr: 'Ce qui est offert, à qui, les critères de choix et un contact.',
    en: 'What is offered, to whom, the selection criteria and a contact.',
  },
  prize: { fr: 'Ce que gagnent les lauréats', en: 'What the winners get' },
  prizeHint: {
    fr: 'Pour offrir des places dans une mission, annoncez d’abord cette mission.',
    en: 'To offer seats in a mission, announce that mission first.',
  },
  missionLost: {
    fr: 'L’organisateur de cet appel ne conduit plus cette mission : les candidatures sont closes.',
    en: 'This call’s organiser no longer runs the mission, so applications are closed.',
  },
  seatIn: {
    fr: (name: string) => `Une place dans la mission « ${name} »`,
    en: (name: string) => `A seat in the mission “${name}”`,
  },
  mission: { fr: 'Une place dans une mission à l’étranger', en: 'A seat in a mission abroad' },
  cohort: { fr: 'Une place dans un palmarès de champions', en: 'A place in a cohort of champions' },
  list: { fr: 'Leur nom dans la liste des lauréats', en: 'Their name on the list of winners' },
  places: { fr: 'Nombre de places', en: 'Number of places' },
  opensOn: { fr: 'Premier jour des candidatures', en: 'First day for applications' },
  closesOn: { fr: 'Dernier jour des candidatures', en: 'Last day for applications' },
  closesHint: { fr: 'Ce jour est inclus.', en: 'This day is included.' },
  allowsFounders: {
    fr: 'Accepter les porteurs de projet sans entreprise',
    en: 'Accept founders without a company',
  },
  allowsFoundersHint: {
    fr: 'Ils candidatent sans SIRET, sous le nom de leur projet.',
    en: 'They apply without a SIRET, under their project’s name.',
  },
  whoMayApply: { fr: 'Qui peut candidater', en: 'Who can apply' },
  foundersToo: {
    fr: 'Les entreprises, et les porteurs de projet sans SIRET',
    en: 'Companies, and founders who have no SIRET yet',
  },
  alreadyAsked: {
    fr: 'Le formulaire demande déjà le nom et le SIRET de l’entreprise.',
    en: 'The form already asks for the company’s name and SIRET.',
  },
  versionLead: {
    fr: 'Les brouillons passent à la nouvelle version, et leurs auteurs sont prévenus. Les candidatures déjà déposées gardent la leur.',
    en: 'Drafts move to the new version, and their authors are told. Applications already submitted keep theirs.',
  },
  company: { fr: 'Entreprise', en: 'Company' },
  companyName: { fr: 'Nom de l’entreprise', en: 'Company name' },
  applications: { fr: 'Candidatures', en: 'Applications' },
  state: { fr: 'État', en: 'Status' },
} as const;

export const stateTones: Readonly<Record<ApplicationState, string>> = {
  draft: 'todo',
  filed: 'info',
  chosen: 'success',
  waiting: 'warning',
  refused: 'error',
  withdrawn: 'blank',
  renounced: 'blank',
};

export const stateNames: Readonly<Record<ApplicationState, Said>> = {
  draft: { fr: 'Brouillon', en: 'Draft' },
  filed: { fr: 'Déposée', en: 'Submitted' },
  chosen: { fr: 'Retenue', en: 'Chosen' },
  waiting: { fr: 'Sur liste d’attente', en: 'On the waiting list' },
  refused: { fr: 'Non retenue', en: 'Not chosen' },
  withdrawn: { fr: 'Retirée', en: 'Withdrawn' },
  renounced: { fr: 'Désistement', en: 'Place given up' },
};

/** What every application form asks. A questionnaire may test these fields. */
export const ownFields: readonly OwnField[] = [
  describeField({ key: 'siret', type: 'siret', label: { fr: 'SIRET', en: 'SIRET' } }),
  {
    ...describeField({ key: 'name', type: 'text', label: callWords.companyName, max: 140 }),
    prefill: { from: 'siret', fact: 'name' },
  },
];

export const callMails = {
  newPrize: {
    fr: 'Ce que cet appel offre à ses lauréats a changé. Si cela ne vous convient plus, vous pouvez retirer votre candidature.',
    en: 'What this call gives its winners has changed. If it no longer suits you, you can withdraw your application.',
  },
  newDate: {
    fr: 'Le dernier jour des candidatures est désormais le {day}.',
    en: 'The last day for applications is now {day}.',
  },
} as const;

export const callRefusals = {
  TOO_EARLY: refusals.TOO_EARLY,
  CHANGED_MEANWHILE: {
    fr: 'Quelqu’un vient de faire une modification. Vérifiez la page, puis recommencez.',
    en: 'Someone has just made a change. Check the page, then try again.',
  },
  NOTHING_CHANGED: { fr: 'Rien n’a été modifié.', en: 'Nothing was changed.' },
  CLOSED_ALREADY: {
    fr: 'Le dernier jour des candidatures ({day}) est passé. Modifiez-le avant de publier.',
    en: 'The last day for applications, {day}, has passed. Change it before you publish.',
  },
  FEWER_THAN_CHOSEN: {
    fr: 'Il faut au moins autant de places que de candidatures déjà retenues : {text}.',
    en: 'There must be at least as many places as applications already chosen: {text}.',
  },
  RESULTS_ARE_PUBLIC: {
    fr: 'Les lauréats sont publiés. Retirez d’abord cette publication pour changer ce qu’ils gagnent.',
    en: 'The winners are published. Unpublish them first to change what they get.',
  },
  CALL_NOT_OPEN: {
    fr: 'Cet appel n’est pas ouvert aux candidatures.',
    en: 'This call is not open for applications.',
  },
  CALL_CANCELLED: { fr: 'Cet appel est annulé.', en: 'This call is cancelled.' },
} as const;
