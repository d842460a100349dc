import { counted } from '#kit/base/grammar.ts';

export const writingWords = {
  owner: { fr: 'Responsable', en: 'Owner' },
  ownedBy: { fr: (name: string) => `Responsable : ${name}`, en: (name: string) => `Owner: ${name}` },
  nobody: { fr: 'Personne', en: 'Nobody' },
  chooseOwner: { fr: 'Choisir un responsable', en: 'Choose an owner' },
  assign: { fr: 'Attribuer', en: 'Assign' },
  assignLead: {
    fr: 'Le responsable d’une question la retrouve sur sa page d’accueil, avec ses nouveaux commentaires. Les autres peuvent toujours la modifier.',
    en: 'A question’s owner finds it on their home page, with its new comments. The others can still edit it.',
  },
  questions: { fr: 'Questions', en: 'Questions' },
  comments: { fr: 'Commentaires', en: 'Comments' },
  teamwork: { fr: 'Commentaires, responsable et versions', en: 'Comments, owner and versions' },
  private: {
    fr: 'Seuls ceux qui rédigent le dossier les voient. Ils ne sont pas déposés.',
    en: 'Only those who write the application see them. They are not submitted.',
  },
  openCount: {
    fr: (count: number) => `${counted(count, 'fr', 'commentaire')} à traiter`,
    en: (count: number) => counted(count, 'en', 'open comment'),
  },
  resolvedCount: {
    fr: (count: number) => `Commentaires résolus (${count})`,
    en: (count: number) => `Resolved comments (${count})`,
  },
  newComment: { fr: 'Nouveau commentaire', en: 'New comment' },
  add: { fr: 'Commenter', en: 'Comment' },
  resolved: { fr: 'Marquer comme résolu', en: 'Resolve' },
  reopened: { fr: 'Rouvrir', en: 'Reopen' },
  correct: { fr: 'Modifier', en: 'Edit' },
  text: { fr: 'Texte du commentaire', en: 'Comment text' },
  corrected: { fr: 'Modifier le commentaire', en: 'Update the comment' },
  edited: { fr: 'modifié', en: 'edited' },
  remove: { fr: 'Supprimer', en: 'Delete' },
  removed: { fr: 'Supprimer définitivement', en: 'Delete permanently' },
  erased: { fr: 'compte supprimé', en: 'deleted account' },
  inNewTab: {
    fr: 'Commenter ou choisir un responsable (nouvel onglet)',
    en: 'Comment or choose an owner (new tab)',
  },
  versions: { fr: 'Versions précédentes', en: 'Earlier versions' },
} as const;

export const writingRefusals = {
  COMMENT_REQUIRED: { fr: 'Le commentaire est vide.', en: 'The comment is empty.' },
  QUESTION_REQUIRED: { fr: 'Cochez au moins une question.', en: 'Tick at least one question.' },
} as const;
