import { editorRefusals } from '#kit/questionnaire/editor/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';

export const callDraftWords = {
  save: { fr: 'Garder en brouillon', en: 'Keep as a draft' },
  draft: { fr: 'Cet appel est un brouillon', en: 'This call is a draft' },
  drafts: { fr: 'Appels en brouillon', en: 'Draft calls' },
  isPrivate: {
    fr: 'Seuls les gestionnaires du fonds le voient. Il sera publié avec son questionnaire.',
    en: 'Only the fund’s managers can see it. It will be published with its questionnaire.',
  },
  editQuestionnaire: { fr: 'Modifier le questionnaire', en: 'Edit the questionnaire' },
  finish: { fr: 'Relire et publier l’appel', en: 'Check and publish the call' },
  delete: { fr: 'Supprimer le brouillon', en: 'Delete the draft' },
  deleteWarning: {
    fr: 'L’appel et son questionnaire seront supprimés.',
    en: 'The call and its questionnaire will be deleted.',
  },
  deleteNow: { fr: 'Supprimer définitivement', en: 'Delete permanently' },
} as const;

export const callDraftRefusals = {
  ...editorRefusals,
  ...fundingRefusals,
  CALL_DRAFT_GONE: {
    fr: 'Ce brouillon a déjà été publié ou supprimé.',
    en: 'This draft has already been published or deleted.',
  },
} as const;
