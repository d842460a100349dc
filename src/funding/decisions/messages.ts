import { letterWords } from '#intake/public.ts';
import { counted } from '#kit/base/grammar.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { basisNames } from '../model/call.rules.ts';

export const bulkWords = {
  awardLead: {
    fr: 'Chaque dossier est contrôlé comme pour une attribution individuelle. Les décisions, leurs motifs et leurs conditions deviennent publics.',
    en: 'Each application goes through the same checks as a single award. The decisions, their reasons and their terms become public.',
  },
  refusalLead: {
    fr: 'Chaque demandeur reçoit une lettre avec vos motifs. Un refus n’est pas publié. Vous pourrez le retirer en cas d’erreur.',
    en: 'Each applicant receives a letter with your reasons. A refusal is not published. You can withdraw it if you make a mistake.',
  },
  selected: {
    fr: (count: number) => `${counted(count, 'fr', 'dossier')} en attente de décision`,
    en: (count: number) => `${counted(count, 'en', 'application')} awaiting a decision`,
  },
  leftOut: {
    fr: (count: number) =>
      counted(count, 'fr', 'dossier exclu de la sélection', 'dossiers exclus de la sélection'),
    en: (count: number) => `${counted(count, 'en', 'application')} left out of the selection`,
  },
  firstShown: {
    fr: (count: number) => `Seuls les ${count} premiers sont affichés.`,
    en: (count: number) => `Only the first ${count} are shown.`,
  },
  withdrawRefusals: { fr: 'Retirer ces refus', en: 'Withdraw these refusals' },
  notManaged: { fr: 'Vous ne gérez pas ce fonds.', en: 'You do not manage this fund.' },
  rate: { fr: 'Taux appliqué au montant demandé', en: 'Rate applied to the amount requested' },
  rateHint: {
    fr: 'En pourcentage. Si ce champ est vide, le montant est celui des conditions proposées, ou à défaut le montant demandé.',
    en: 'As a percentage. Leave blank to use the amount in the proposed terms or, if there are none, the amount requested.',
  },
  ownAmounts: {
    fr: 'Modifier le montant de certains dossiers',
    en: 'Change the amount of some applications',
  },
  ownReasons: {
    fr: 'Donner d’autres motifs à certains dossiers',
    en: 'Give different reasons for some applications',
  },
  asked: { fr: (amount: string) => `Demandé : ${amount}.`, en: (amount: string) => `Requested: ${amount}.` },
  proposed: {
    fr: (amount: string) => `Proposé : ${amount}.`,
    en: (amount: string) => `Proposed: ${amount}.`,
  },
  terms: { fr: 'Dossiers sans conditions proposées', en: 'Applications with no proposed terms' },
  termsHint: {
    fr: 'Si aucune avance n’est prévue, l’aide est versée en une seule tranche. Une subvention est alors payée sur présentation des justificatifs.',
    en: 'If there is no advance, the award is paid in a single instalment. For a grant, receipts are then required before payment.',
  },
  scheduleHint: {
    fr: 'Une avance saisie ici remplace cet échéancier. Une date ou une condition remplace celle du solde.',
    en: 'An advance entered here replaces this schedule. A date or a condition replaces that of the balance.',
  },
  onSignature: {
    fr: 'Verser l’avance dès la signature, sans rapport',
    en: 'Pay the advance on signature, with no report',
  },
  advance: basisNames.signature,
  advanceHint: {
    fr: 'En pourcentage de l’aide. L’avance est payée sans justificatifs. La date et la condition ci-dessous s’appliquent au solde.',
    en: 'As a percentage of the award. The advance is paid without receipts. The date and the condition below apply to the balance.',
  },
  dueOn: { fr: 'Versement prévu le', en: 'Payment planned for' },
  condition: { fr: 'Condition du versement', en: 'Condition for payment' },
  eligible: {
    fr: 'J’ai vérifié que ces dossiers remplissent les conditions de l’appel',
    en: 'I have checked that these applications meet the conditions of the call',
  },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewAgain: { fr: 'Actualiser l’aperçu', en: 'Update the preview' },
  confirmAward: { fr: 'Confirmer l’attribution', en: 'Confirm the awards' },
  confirmRefusal: { fr: 'Confirmer le refus', en: 'Confirm the refusals' },
  notYet: {
    fr: 'Rien n’est encore enregistré. Vérifiez l’aperçu, puis confirmez en bas de la page.',
    en: 'Nothing is saved yet. Check the preview, then confirm at the bottom of the page.',
  },
  changed: {
    fr: 'Le formulaire ou le modèle a changé depuis l’aperçu. Rien n’est enregistré. Vérifiez ce nouvel aperçu, puis confirmez.',
    en: 'The form or the template has changed since the preview. Nothing is saved. Check this new preview, then confirm.',
  },
  noneReady: {
    fr: 'Aucun de ces dossiers ne peut faire l’objet d’une décision.',
    en: 'No decision can be made on any of these applications.',
  },
  ready: {
    fr: (count: number) => counted(count, 'fr', 'dossier prêt', 'dossiers prêts'),
    en: (count: number) => `${counted(count, 'en', 'application')} ready`,
  },
  blocked: {
    fr: (count: number) => counted(count, 'fr', 'dossier bloqué', 'dossiers bloqués'),
    en: (count: number) => `${counted(count, 'en', 'application')} blocked`,
  },
  blockedNote: {
    fr: 'Les contrôles sont refaits à la confirmation. Un dossier bloqué reste inchangé.',
    en: 'The checks run again when you confirm. A blocked application stays as it is.',
  },
  total: { fr: (amount: string) => `Total : ${amount}`, en: (amount: string) => `Total: ${amount}` },
  cause: { fr: 'Cause', en: 'Cause' },
  firstLetter: { fr: 'Lettre du premier dossier', en: 'Letter for the first application' },
  settings: { fr: 'Décision', en: 'Decision' },
  results: { fr: 'Résultat des décisions', en: 'Results of the decisions' },
  award: {
    fr: (count: number) => counted(count, 'fr', 'aide attribuée', 'aides attribuées'),
    en: (count: number) => `${counted(count, 'en', 'award')} made`,
  },
  refusal: {
    fr: (count: number) => counted(count, 'fr', 'demande refusée', 'demandes refusées'),
    en: (count: number) => `${counted(count, 'en', 'application')} refused`,
  },
  failed: {
    fr: (count: number) => counted(count, 'fr', 'dossier inchangé', 'dossiers inchangés'),
    en: (count: number) => `${counted(count, 'en', 'application')} unchanged`,
  },
  lettersReady: {
    fr: 'Chaque demandeur trouve sa lettre dans son dossier.',
    en: 'Each applicant can find their letter on their application’s page.',
  },
} as const;

export const bulkRefusals = {
  ...fundingRefusals,
  ADVANCE_WHOLE: {
    fr: 'Saisissez une avance inférieure à 100 %.',
    en: 'Enter an advance of less than 100%.',
  },
  SHORTFALL: {
    fr: 'Il manque {amount} dans le fonds « {text} ». Aucune aide n’est attribuée. Réduisez des montants ou retenez moins de dossiers.',
    en: 'The fund “{text}” is short of {amount}. No award is made. Reduce some amounts or choose fewer applications.',
  },
  NONE_SELECTED: {
    fr: 'Aucun dossier de cette sélection n’est en attente de décision. Revenez à la liste et cochez des dossiers en attente de décision.',
    en: 'There is nothing to decide in this selection. Go back to the list and tick applications that are awaiting a decision.',
  },
  TOO_MANY: {
    fr: 'Vous pouvez traiter {text} dossiers à la fois. Filtrez la liste.',
    en: 'You can process up to {text} applications at a time. Filter the list to select fewer.',
  },
} as const;

export const rankingWords = {
  awardReasons: { fr: 'Motifs des attributions', en: 'Reasons for the awards' },
  awardReasonsHint: {
    fr: 'À remplir s’il y a des attributions. Ils deviennent publics, avec les conditions de chaque aide.',
    en: 'Needed if you award any. They become public, with the terms of each award.',
  },
  refusalTemplate: { fr: 'Modèle de la lettre de refus', en: 'Template for the refusal letter' },
  award: { fr: 'Première lettre d’attribution', en: 'First award letter' },
  refusal: { fr: 'Première lettre de refus', en: 'First refusal letter' },
  cost: { fr: 'Coût du projet : {amount}.', en: 'Project cost: {amount}.' },
  rateMax: { fr: 'Taux maximal : {share}.', en: 'Maximum rate: {share}.' },
  cap: { fr: 'Plafond : {limit}.', en: 'Ceiling: {limit}.' },
  deMinimis: {
    fr: 'De minimis : {amount} déjà reçus, sur {limit}.',
    en: 'De minimis: {amount} already received, out of {limit}.',
  },
  noFunder: {
    fr: 'Il manque l’adresse ou le représentant du financeur. Indiquez-les en bas du formulaire, sinon les lauréats recevront une convention incomplète.',
    en: 'The funder’s address or representative is missing. Enter them at the end of the form, or the winners will get an incomplete agreement.',
  },
  waitlisted: {
    fr: 'Votre demande est placée en liste d’attente. Elle n’est ni retenue ni refusée. Vous recevrez un message dès qu’une décision sera prise.',
    en: 'Your application is on the waiting list. It has been neither accepted nor refused. You will get a message as soon as a decision is made.',
  },
  task: { fr: 'Examiner la liste d’attente', en: 'Review the waiting list' },
} as const;

export const templateWords = {
  templates: letterWords.templates,
  lead: {
    fr: 'Les textes de vos lettres et courriels d’attribution et de refus, pour une aide, une place ou un label.',
    en: 'The text of your award and refusal letters and emails, for a grant, a place or a label.',
  },
  none: {
    fr: 'Vous n’avez enregistré aucun modèle. Les décisions utilisent les modèles fournis, ci-dessous.',
    en: 'You have not saved any templates. Decisions use the supplied templates below.',
  },
  supplied: { fr: 'Modèles fournis', en: 'Supplied templates' },
  startFrom: { fr: 'Partir de ce modèle', en: 'Start from this template' },
  copyTitle: { fr: (title: string) => `${title} (copie)`, en: (title: string) => `${title} (copy)` },
  award: { fr: 'Ajouter un modèle d’attribution', en: 'Add an award template' },
  refusal: { fr: 'Ajouter un modèle de refus', en: 'Add a refusal template' },
  edit: { fr: 'Modifier le modèle', en: 'Edit the template' },
  formLead: {
    fr: 'Ce texte sert au courriel de décision. Pour une aide ou un label, il sert aussi à la lettre, où Totem ajoute l’en-tête, les références, les conditions et les mentions légales. Les lettres déjà créées ne changent pas.',
    en: 'This text goes in the decision email. For a grant or a label it also goes in the letter, where Totem adds the letterhead, the references, the terms and the legal notices. Existing letters do not change.',
  },
  title: { fr: 'Nom du modèle', en: 'Template name' },
  kind: { fr: 'Type', en: 'Type' },
  lang: { fr: 'Langue', en: 'Language' },
  body: { fr: 'Texte de la lettre', en: 'Text of the letter' },
  answerFields: { fr: 'Insérer une réponse du demandeur', en: 'Insert one of the applicant’s answers' },
  answerFieldsHint: {
    fr: 'Copiez un champ dans le texte. Sans réponse, la lettre indique « non renseigné », ou ce que vous ajoutez après une barre verticale, avant l’accolade fermante.',
    en: 'Copy a field into the text. Without an answer, the letter says “not provided”, or what you add after a vertical bar, before the closing brace.',
  },
  bodyHint: {
    fr: (fields: string) => `Champs remplacés pour chaque dossier : ${fields}.`,
    en: (fields: string) => `Fields filled in for each application: ${fields}.`,
  },
  save: { fr: 'Enregistrer', en: 'Save' },
  delete: { fr: 'Supprimer le modèle', en: 'Delete the template' },
  confirmDelete: { fr: 'Confirmer la suppression', en: 'Confirm deletion' },
  saved: { fr: 'Le modèle est enregistré.', en: 'The template is saved.' },
  deleted: { fr: 'Le modèle est supprimé.', en: 'The template is deleted.' },
} as const;

export const languageNames = { fr: 'Français', en: 'English' } as const;

export const templateRefusals = {
  UNKNOWN_FIELD: {
    fr: 'Champ inconnu : {text}. Utilisez les champs indiqués au-dessus du texte.',
    en: 'Unknown field: {text}. Use the fields listed above the text.',
  },
  TITLE_TAKEN: { fr: 'Un modèle porte déjà ce nom.', en: 'A template already has this name.' },
} as const;
