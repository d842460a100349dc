import { counted } from '#kit/base/grammar.ts';

import type { Said } from '#kit/base/i18n.ts';
import type { Actor, CandidatureEvent, CandidatureState } from '../model/candidature-states.rules.ts';
import type { TaskState } from '../model/completeness.rules.ts';

/** What the pages of calls and candidatures say to everybody. The dossier's own words are in `dossier.messages.ts`. */
export const labelWords = {
  candidatures: { fr: 'Candidatures', en: 'Applications' },
  candidaturesLead: {
    fr: 'Suivez l’état et l’historique de chaque candidature. Le contenu des brouillons n’est pas public.',
    en: 'Follow the status and history of each application. The content of drafts is not public.',
  },
  noCandidature: { fr: 'Aucune candidature', en: 'No applications' },
  noCandidatureHint: {
    fr: 'Pour répondre à un appel, un territoire ouvre une candidature, la remplit, puis la dépose.',
    en: 'To apply to a call, a territory starts an application, fills it in, then submits it.',
  },
  kicker: { fr: (call: string) => `Appel : ${call}`, en: (call: string) => `Call: ${call}` },
  otherCandidatures: { fr: 'Les autres candidatures connues', en: 'Other known applications' },
  carriedBy: { fr: 'Portée par', en: 'Led by' },
  state: { fr: 'État', en: 'Status' },
  criteria: { fr: 'Les critères', en: 'Criteria' },
  history: { fr: 'Historique', en: 'History' },
  historyNone: {
    fr: 'Aucune activité pour l’instant. Le brouillon vient d’être créé.',
    en: 'No activity yet. The draft has just been created.',
  },
  deduced: {
    fr: (steps: string) => `Étapes intermédiaires (date non connue) : ${steps}.`,
    en: (steps: string) => `Intermediate steps (dates not known): ${steps}.`,
  },
  deducedBefore: {
    fr: (steps: string) => `Étapes précédentes (date non connue) : ${steps}.`,
    en: (steps: string) => `Earlier steps (date not known): ${steps}.`,
  },
  deducedNote: {
    fr: 'Étape déduite de la procédure de l’appel. Aucune source n’en donne la date.',
    en: 'This step is assumed from the call’s procedure. No source gives its date.',
  },
  by: { fr: (who: string) => `Par ${who}`, en: (who: string) => `By ${who}` },
  forYears: {
    fr: (years: number) => (years === 1 ? 'pour un an' : `pour ${years} ans`),
    en: (years: number) => (years === 1 ? 'for one year' : `for ${years} years`),
  },
  participants: { fr: 'Présents :', en: 'Present:' },
  rivalDate: {
    fr: (date: string, source: string) => `Une source indique une autre date : « ${date} » (${source}).`,
    en: (date: string, source: string) => `One source gives a different date: “${date}” (${source}).`,
  },
  historical: {
    fr: 'Cette candidature est reconstituée à partir de sources, citées pour chaque élément.',
    en: 'This past application was reconstructed from the sources cited for each item.',
  },
  rehearsal: {
    fr: 'Candidature d’essai : elle sert à découvrir l’outil. Son contenu est fictif.',
    en: 'Test: this application is for trying out the tool. Its content is made up.',
  },
  rehearsalBadge: { fr: 'Candidature d’essai (fictive)', en: 'Test (fictitious)' },
  historicalBadge: { fr: 'Candidature passée', en: 'Past application' },
  waived: { fr: 'Point non exigé', en: 'Item not required' },
  waivedBy: {
    fr: (who: string, when: string) => `Décidé par ${who}, ${when}.`,
    en: (who: string, when: string) => `Decided by ${who}, ${when}.`,
  },
  waivedOn: {
    fr: (act: string) => `Acte de référence : ${act}.`,
    en: (act: string) => `Reference document: ${act}.`,
  },
  sources: { fr: 'Sources :', en: 'Sources:' },
  source: { fr: 'Source :', en: 'Source:' },
  deposits: { fr: 'Versions déposées', en: 'Submitted versions' },
  depositsNone: {
    fr: 'Aucune version n’a été déposée dans cet outil.',
    en: 'No version has been submitted here.',
  },
  depositsHint: {
    fr: 'Seuls la date et le code de contrôle sont publics. Ils permettent de vérifier qu’une version n’a pas été modifiée.',
    en: 'Only the date and the check code are public. They let you check that a version has not been changed.',
  },
  deposit: { fr: (number: number) => `Version ${number}`, en: (number: number) => `Version ${number}` },
  council: { fr: 'Le soutien du conseil', en: 'Council support' },
  councilNone: {
    fr: 'Aucune délibération n’est encore liée à cette candidature.',
    en: 'No resolution is linked to this application yet.',
  },
  commitments: { fr: 'Les engagements', en: 'Commitments' },
  commitmentsNone: { fr: 'Aucun engagement publié.', en: 'No published commitments.' },
  letters: { fr: 'Lire les lettres de soutien publiées', en: 'Read the published letters of support' },
  openDossier: { fr: 'Ouvrir le dossier', en: 'Open the application' },
  call: { fr: 'L’appel', en: 'Call' },
  callLead: {
    fr: (who: string) => `Les conditions de l’appel et leurs sources. Il s’adresse à ${who}.`,
    en: (who: string) => `The call’s requirements and their sources. It is open to ${who}.`,
  },
  permanent: {
    fr: 'Appel permanent, sans date limite : les dossiers sont examinés au fur et à mesure.',
    en: 'Always open, with no deadline. Applications are reviewed as they arrive.',
  },
  dated: {
    fr: (opens: string, closes: string) => `Ouvert du ${opens} au ${closes}.`,
    en: (opens: string, closes: string) => `Open from ${opens} to ${closes}.`,
  },
  opensOn: { fr: 'Dossiers reçus à partir du', en: 'Applications accepted from' },
  closesOn: { fr: 'Date limite', en: 'Deadline' },
  noDeadline: { fr: 'aucune', en: 'none' },
  ceiling: { fr: 'Nombre maximal de labels', en: 'Maximum number of labels' },
  noCeiling: { fr: 'aucun', en: 'none' },
  callVersion: { fr: 'Version de l’appel', en: 'Call version' },
  validity: { fr: 'Durée du label', en: 'Label duration' },
  validityYears: {
    fr: (first: string, then: string) => `${first}, puis ${then} si le label est confirmé`,
    en: (first: string, then: string) => `${first}, then ${then} if the label is confirmed`,
  },
  completeness: { fr: 'Vérification de complétude', en: 'Completeness check' },
  applicationCheck: { fr: 'Vérification du dossier', en: 'Application check' },
  completenessMonths: {
    fr: (months: number) => `dans un délai de ${months} mois après le dépôt`,
    en: (months: number) => `within ${counted(months, 'en', 'month')} of submission`,
  },
  looksAt: { fr: 'Points évalués', en: 'What is assessed' },
  questions: { fr: 'Questions', en: 'Questions' },
  questionsOurs: {
    fr: 'Le formulaire de candidature d’origine n’est pas disponible : ces questions sont rédigées d’après les critères.',
    en: 'The original application form is not available. These questions are based on the criteria.',
  },
  indicators: { fr: 'Indicateurs à renseigner', en: 'Indicators to fill in' },
  indicator: { fr: 'Indicateur', en: 'Indicator' },
  unit: { fr: 'Unité', en: 'Unit' },
  definition: { fr: 'Définition', en: 'Definition' },
  pieces: { fr: 'Pièces demandées', en: 'Required documents' },
  facts: { fr: 'Faits connus sur l’appel', en: 'Known facts about the call' },
  conflicts: { fr: 'Contradictions entre les sources', en: 'Contradictions between sources' },
  unknowns: { fr: 'Informations manquantes', en: 'Missing information' },
  asJson: { fr: 'Cet appel en JSON', en: 'This call as JSON' },
  dateNotKnown: { fr: 'date non connue', en: 'date not known' },
} as const;

/** The states as people read them: the French words of the 2014 process. */
export const stateNames: Readonly<Record<CandidatureState, Said>> = {
  summary_received: { fr: 'synthèse reçue', en: 'summary received' },
  invited: { fr: 'invitée à déposer un dossier', en: 'invited to apply' },
  draft: { fr: 'brouillon', en: 'draft' },
  filed: { fr: 'déposée', en: 'submitted' },
  to_complete: { fr: 'à compléter', en: 'incomplete' },
  co_construction: { fr: 'complète, en instruction', en: 'complete, being assessed' },
  proposed: { fr: 'proposée par la direction du programme', en: 'proposed by the programme office' },
  in_committee: { fr: 'devant le comité', en: 'before the committee' },
  advised: { fr: 'avis rendu', en: 'opinion given' },
  labelled_trial: { fr: 'labellisée', en: 'label granted' },
  in_audit: { fr: 'bilan en cours', en: 'under audit' },
  confirmed: { fr: 'confirmée', en: 'confirmed' },
  back_in_play: { fr: 'renouvellement ouvert', en: 'up for renewal' },
  suspended: { fr: 'suspendue', en: 'suspended' },
  refused: { fr: 'refusée', en: 'refused' },
  not_confirmed: { fr: 'label retiré', en: 'label withdrawn' },
  expired: { fr: 'label expiré', en: 'label expired' },
  abandoned: { fr: 'abandonnée', en: 'withdrawn by the applicant' },
  closed: { fr: 'demande close', en: 'request closed' },
};

export const eventNames: Readonly<Record<CandidatureEvent, Said>> = {
  summary_filed: { fr: 'Synthèse déposée', en: 'Summary submitted' },
  invited: { fr: 'Invitation à déposer un dossier complet', en: 'Invited to submit a full application' },
  draft_opened: { fr: 'Brouillon ouvert', en: 'Draft opened' },
  deposited: { fr: 'Dossier déposé', en: 'Application submitted' },
  completeness_accepted: {
    fr: 'Dossier complet, interlocuteur désigné',
    en: 'Application complete, contact assigned',
  },
  completeness_refused: { fr: 'Dossier à compléter', en: 'Application incomplete' },
  round_opened: { fr: 'Questions de la direction du programme', en: 'Questions from the programme office' },
  round_answered: { fr: 'Réponses de l’équipe', en: 'Answers from the team' },
  visit_reported: { fr: 'Visite sur place', en: 'Site visit' },
  item_waived: { fr: 'Point non exigé', en: 'Item not required' },
  proposed: {
    fr: 'Projet proposé par la direction du programme',
    en: 'Project proposed by the programme office',
  },
  put_on_session: { fr: 'Inscription à une séance du comité', en: 'Scheduled for a committee session' },
  advice_given: { fr: 'Avis du comité', en: 'Committee’s opinion' },
  labelled: { fr: 'Label accordé', en: 'Label granted' },
  sent_back: { fr: 'Renvoi à l’équipe avec recommandations', en: 'Sent back with recommendations' },
  refused: { fr: 'Refus', en: 'Refused' },
  commitments_published: { fr: 'Document d’engagement publié', en: 'Commitment document published' },
  audit_opened: { fr: 'Bilan du label ouvert', en: 'Label audit opened' },
  confirmed: { fr: 'Label confirmé', en: 'Label confirmed' },
  not_confirmed: { fr: 'Label non confirmé', en: 'Label not confirmed' },
  put_back_in_play: { fr: 'Renouvellement du label ouvert', en: 'Label put up for renewal' },
  renewed: { fr: 'Label renouvelé', en: 'Label renewed' },
  not_renewed: { fr: 'Label non renouvelé', en: 'Label not renewed' },
  suspended: { fr: 'Label suspendu', en: 'Label suspended' },
  suspension_lifted: { fr: 'Suspension levée', en: 'Suspension lifted' },
  revoked: { fr: 'Label retiré', en: 'Label withdrawn' },
  withdrawn: { fr: 'Candidature retirée', en: 'Application withdrawn' },
  closed: { fr: 'Demande de renouvellement close', en: 'Renewal request closed' },
};

export const actorNames: Readonly<Record<Actor, Said>> = {
  carrier: { fr: 'l’équipe qui porte la candidature', en: 'the applicant’s team' },
  mission: { fr: 'la direction du programme', en: 'the programme office' },
  committee: { fr: 'le comité d’experts', en: 'the expert committee' },
  state: { fr: 'l’autorité', en: 'the authority' },
  clock: { fr: 'Totem (automatiquement, à l’échéance)', en: 'Totem (automatically, at the deadline)' },
};

/** The tone of a badge follows where a candidature stands; the word always comes first. */
export const stateTones: Readonly<
  Record<CandidatureState, 'todo' | 'info' | 'success' | 'warning' | 'error' | 'blank'>
> = {
  summary_received: 'info',
  invited: 'info',
  draft: 'todo',
  filed: 'info',
  to_complete: 'warning',
  co_construction: 'info',
  proposed: 'info',
  in_committee: 'info',
  advised: 'info',
  labelled_trial: 'success',
  in_audit: 'info',
  confirmed: 'success',
  back_in_play: 'warning',
  suspended: 'warning',
  refused: 'error',
  not_confirmed: 'error',
  expired: 'warning',
  abandoned: 'blank',
  closed: 'blank',
};

export const taskNames: Readonly<Record<TaskState, Said>> = {
  'to-do': { fr: 'À faire', en: 'To do' },
  'in-progress': { fr: 'En cours', en: 'In progress' },
  done: { fr: 'Fait', en: 'Done' },
  blank: { fr: 'Laissé vide', en: 'Left blank' },
};
export const sectionButtonWords = {
  reply: { fr: 'Aller à la réponse', en: 'Go to the reply form' },
  publish: { fr: 'Aller à la publication', en: 'Go to the publish button' },
} as const;
