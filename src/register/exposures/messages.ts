export const exposureWords = {
  title: {
    fr: 'Vérifier ce qui a pu être publié par erreur',
    en: 'Check what may have been published by mistake',
  },
  lead: {
    fr: 'Avant la mise à jour, certaines actions pouvaient publier une information masquée. Celles-ci sont encore publiques. Les entreprises n’ont pas été prévenues.',
    en: 'Before the upgrade, some actions could publish hidden information. These items are still public. The companies have not been told.',
  },
  items: { fr: 'Informations à masquer', en: 'Items to hide' },
  hint: {
    fr: 'Les rapports et les versions des données ouvertes déjà publiés ne changent pas.',
    en: 'Reports and open-data versions that are already published do not change.',
  },
  more: {
    fr: (count: number) => `${count} de plus s’afficheront ensuite.`,
    en: (count: number) => `${count} more will be shown next.`,
  },
  restores: {
    fr: (text: string) => `Le masquer rétablit : « ${text} ».`,
    en: (text: string) => `Hiding it restores: “${text}”.`,
  },
  hide: { fr: 'Masquer la sélection', en: 'Hide the selection' },
  hideAll: { fr: 'Tout masquer', en: 'Hide all' },
  close: { fr: 'Laisser public et clore la tâche', en: 'Leave public and close the task' },
  none: { fr: 'Il n’y a rien à vérifier.', en: 'There is nothing to check.' },
  workspace: { fr: 'Mon espace', en: 'My workspace' },
} as const;

export const exposureCauses = {
  company: {
    fr: 'Publié par l’entreprise, alors que l’équipe l’avait masqué ou que son formulaire ne le montrait pas.',
    en: 'Published by the company, although the team had hidden it or its form did not show it.',
  },
  team: {
    fr: 'Publié par l’équipe, alors que l’entreprise l’avait masqué.',
    en: 'Published by the team, although the company had hidden it.',
  },
  late_answer: {
    fr: 'Une réponse d’enquête a remplacé un choix plus récent.',
    en: 'A survey answer replaced a newer choice.',
  },
  merge: {
    fr: 'Resté public après une fusion, alors que l’autre organisation le masquait.',
    en: 'Left public by a merge, although the other organisation hid it.',
  },
} as const;

export const exposureRefusals = {
  NONE_TICKED: { fr: 'Cochez au moins une information.', en: 'Tick at least one item.' },
  SOME_TICKED: {
    fr: 'Masquez ou décochez la sélection avant de clore la tâche.',
    en: 'Hide or untick the selection before you close the task.',
  },
} as const;
