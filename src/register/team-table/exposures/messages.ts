export const exposureWords = {
  title: { fr: 'Revoir ce que la mise à jour a masqué', en: 'Review what the upgrade hid' },
  lead: {
    fr: 'Une version précédente de Totem a pu publier ces informations par erreur. La mise à jour les a masquées, sans prévenir les entreprises. Les rapports et les versions des données ouvertes déjà publiés n’ont pas changé : vous pouvez les retirer depuis leur page.',
    en: 'An earlier release of Totem may have published these items by mistake. The upgrade hid them, and did not tell the companies. Reports and open-data versions that were already published have not changed: you can withdraw them from their pages.',
  },
  items: { fr: 'Informations à publier de nouveau', en: 'Items to publish again' },
  more: {
    fr: (count: number) => `${count} de plus ne sont pas affichées.`,
    en: (count: number) => `${count} more are not shown.`,
  },
  companyOnly: {
    fr: 'Seule l’entreprise peut les publier de nouveau, depuis son espace',
    en: 'Only the company can publish these again, from its own pages',
  },
  item: { fr: 'Information', en: 'Item' },
  cause: { fr: 'Motif', en: 'Reason' },
  publish: { fr: 'Publier la sélection', en: 'Publish the selection' },
  close: { fr: 'Laisser masqué et clore la tâche', en: 'Leave hidden and close the task' },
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
  import: {
    fr: 'Publié par un import ou une annulation, alors que ce chiffre était masqué.',
    en: 'Published by an import or an undo, although this figure was hidden.',
  },
  dossier: {
    fr: 'Sans doute saisi pour une candidature privée, qui le conserve.',
    en: 'Probably typed for a private application, which keeps it.',
  },
} as const;

export const exposureRefusals = {
  NONE_TICKED: { fr: 'Cochez au moins une information.', en: 'Tick at least one item.' },
  SOME_TICKED: {
    fr: 'Publiez ou décochez la sélection avant de clore la tâche.',
    en: 'Publish or untick the selection before you close the task.',
  },
} as const;
