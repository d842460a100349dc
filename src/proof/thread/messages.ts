import type { Said } from '#kit/base/i18n.ts';
import type { StepName } from './rules.ts';

export const stepWords: Readonly<Record<StepName, { readonly name: Said; readonly question: Said }>> = {
  source: {
    name: { fr: 'Sources', en: 'Sources' },
    question: { fr: 'Quelles sources ?', en: 'Which sources?' },
  },
  figure: {
    name: { fr: 'Chiffres', en: 'Figures' },
    question: { fr: 'Quels chiffres ?', en: 'Which figures?' },
  },
  criterion: {
    name: { fr: 'Critères', en: 'Criteria' },
    question: { fr: 'Quels critères ?', en: 'Which criteria?' },
  },
  vote: {
    name: { fr: 'Vote du conseil', en: 'Council vote' },
    question: { fr: 'Quel vote ?', en: 'What was the vote?' },
  },
  decision: {
    name: { fr: 'Décision', en: 'Decision' },
    question: { fr: 'Quelle décision ?', en: 'What was decided?' },
  },
  commitment: {
    name: { fr: 'Engagements', en: 'Commitments' },
    question: { fr: 'Quels engagements ?', en: 'What was pledged?' },
  },
  euros: {
    name: { fr: 'Paiements', en: 'Payments' },
    question: { fr: 'Quels paiements ?', en: 'What was paid?' },
  },
};

export const threadWords = {
  title: { fr: 'La candidature en un schéma', en: 'The application in one diagram' },
  lead: {
    fr: 'Les sources de cette candidature, son vote, la décision, les engagements et les paiements. Sélectionnez une case pour voir le détail.',
    en: 'This application’s sources, vote, decision, commitments and payments. Select a box to see the details.',
  },
  candidatures: { fr: 'Candidatures', en: 'Applications' },
  legend: {
    fr: 'Un trait plein indique un lien enregistré. Un pointillé indique un lien non enregistré, une étape non atteinte ou une étape à laquelle vous n’avez pas accès.',
    en: 'A solid line shows a recorded link. A dotted line shows a link that is not recorded, a step not yet reached or a step that you cannot see.',
  },
  more: {
    fr: (count: number) => `et ${count} de plus dans le tableau`,
    en: (count: number) => `and ${count} more in the table`,
  },
  table: { fr: 'Détail par étape', en: 'Details by step' },
  step: { fr: 'Étape', en: 'Step' },
  record: { fr: 'Page', en: 'Record' },
  says: { fr: 'Détail', en: 'Details' },
  ledger: { fr: 'Les comptes du programme', en: 'The programme’s accounts' },
  journal: { fr: 'L’historique de cette candidature', en: 'This application’s history' },
  checkpoint: {
    fr: 'Télécharger un point de contrôle signé du journal',
    en: 'Download a signed checkpoint of the audit log',
  },
  noSource: { fr: 'Aucune source à afficher.', en: 'No sources to show.' },
  noPage: { fr: 'sans lien public', en: 'no public link' },
  sourceUnknown: { fr: 'source non connue', en: 'source not known' },
  dateUnknown: { fr: 'date non connue', en: 'date not known' },
  noFigure: { fr: 'Aucun chiffre à afficher.', en: 'No figures to show.' },
  values: {
    fr: (count: number, texts: string) => `${count} valeurs publiées : ${texts}`,
    en: (count: number, texts: string) => `${count} published values: ${texts}`,
  },
  filed: {
    fr: (version: number) =>
      `Ces chiffres proviennent de la version déposée n° ${version}, visible uniquement par l’équipe et les instructeurs.`,
    en: (version: number) =>
      `These figures come from submitted version ${version}, which only the team and reviewers can see.`,
  },
  draft: {
    fr: 'Les chiffres sont ceux du brouillon, que seule l’équipe voit.',
    en: 'These figures come from the draft, which only the team can see.',
  },
  fileUnknown: {
    fr: 'Les chiffres cités dans le dossier ne sont pas connus.',
    en: 'The figures cited in the application are not known.',
  },
  filePrivate: {
    fr: 'Les chiffres cités dans le dossier ne sont pas publics.',
    en: 'The figures cited in the application are not public.',
  },
  published: {
    fr: 'Cette page affiche à la place toutes les valeurs publiées par le territoire pour les indicateurs de l’appel, quelle que soit leur date.',
    en: 'Instead, this page shows all the values that the territory has published for the call’s indicators, regardless of date.',
  },
  criterion: { fr: (rank: number) => `Critère ${rank}`, en: (rank: number) => `Criterion ${rank}` },
  noCriterion: {
    fr: 'Les critères de cet appel ne sont pas connus.',
    en: 'This call’s criteria are not known.',
  },
  adopted: { fr: 'Délibération adoptée', en: 'Adopted' },
  rejected: { fr: 'Délibération rejetée', en: 'Rejected' },
  not_adopted: { fr: 'Délibération non adoptée', en: 'Not adopted' },
  noted: { fr: 'Prise d’acte', en: 'Noted' },
  appointed: { fr: 'Nomination', en: 'Appointment' },
  rehearsal: { fr: ' (séance d’essai)', en: ' (test)' },
  noVote: { fr: 'Aucune délibération publique.', en: 'No public resolution.' },
  noDecision: { fr: 'Aucune décision publiée.', en: 'No published decision.' },
  noCommitment: { fr: 'Aucun engagement publié.', en: 'No published commitment.' },
  unpublished: { fr: 'Pas encore publié', en: 'Not published yet' },
  pledged: { fr: 'Promis', en: 'Pledged' },
  voted: { fr: 'Voté', en: 'Voted' },
  fulfilled: { fr: (date: string) => `Tenu : ${date}`, en: (date: string) => `Kept: ${date}` },
  due: { fr: (date: string) => `Échéance : ${date}`, en: (date: string) => `Due: ${date}` },
  noEuros: {
    fr: 'Aucune somme promise ou attribuée n’est publiée.',
    en: 'No pledged or awarded amounts have been published.',
  },
  amountUnknown: { fr: 'Montant non connu', en: 'Amount not known' },
  amountPledged: { fr: (amount: string) => `${amount} promis`, en: (amount: string) => `${amount} pledged` },
  paid: { fr: (amount: string) => `${amount} payés`, en: (amount: string) => `${amount} paid` },
  awarded: {
    fr: (amount: string, title: string) => `sur ${amount} engagés : ${title}`,
    en: (amount: string, title: string) => `of ${amount} committed: ${title}`,
  },
  recovered: {
    fr: (amount: string) => `${amount} remboursés ont été déduits`,
    en: (amount: string) => `${amount} was repaid, and is deducted`,
  },
  awardsNote: {
    fr: (total: string) =>
      `Le programme a payé ${total}, remboursements déduits, à cette équipe et aux organisations de son territoire, y compris avant le label. Chaque aide a sa propre décision, distincte de celle du label.`,
    en: (total: string) =>
      `The programme has paid ${total}, net of repayments, to this team and to its territory’s organisations, including before the label. Each award has its own decision, separate from the label’s.`,
  },
} as const;
