import { counted } from '#kit/base/grammar.ts';

export const territoryLinkWords = {
  link: { fr: 'Rattacher chaque ligne à son territoire', en: 'Link each row to its territory' },
  linkHint: {
    fr: 'Il est retrouvé par son nom, ou créé sans équipe ni annuaire. Ses labels et ses chiffres sont alors réunis dans les résultats.',
    en: 'It is found by its name, or created without a team or a directory. Its labels and figures are then shown together in the results.',
  },
  which: {
    fr: (name: string) => `Quel est le territoire de « ${name} » ?`,
    en: (name: string) => `Which territory is “${name}”?`,
  },
  isSame: {
    fr: (name: string, other: string) =>
      `« ${name} » est déjà enregistré, sans label. Est-ce un autre nom de « ${other} » ?`,
    en: (name: string, other: string) =>
      `“${name}” is already recorded, without a label. Is it another name for “${other}”?`,
  },
  isSucceeded: {
    fr: (name: string, others: string) => `« ${name} » a-t-il été remplacé par ${others} ?`,
    en: (name: string, others: string) => `Was “${name}” succeeded by ${others}?`,
  },
  succeededHint: {
    fr: 'Ses départements ont été repris après la fin de son label. Si oui, ses chiffres comptent jusqu’à ceux de ses successeurs.',
    en: 'Its departments were taken over after its label ended. If so, its figures count until its successors have their own.',
  },
  later: { fr: 'Décider plus tard', en: 'Decide later' },
  cycle: {
    fr: 'Un territoire se succéderait à lui-même. Changez vos réponses sur les successeurs.',
    en: 'A territory would succeed itself. Change your answers about successors.',
  },
  next: {
    fr: 'Vérifier les territoires : noms, fusions et équipes',
    en: 'Check the territories: names, mergers and teams',
  },
  another: { fr: 'Un nouveau territoire', en: 'A new territory' },
  known: { fr: (name: string) => `Territoire : ${name}.`, en: (name: string) => `Territory: ${name}.` },
  created: {
    fr: (name: string) => `Nouveau territoire : ${name}.`,
    en: (name: string) => `New territory: ${name}.`,
  },
  title: { fr: 'Rattacher les labels à leurs territoires', en: 'Link labels to their territories' },
  lead: {
    fr: 'Donnez le même nom aux labels d’un même territoire. Un nom inconnu crée un territoire, et une case vide ne change rien. Vous pourrez corriger chaque label sur sa page.',
    en: 'Give the same name to the labels of one territory. An unknown name creates a territory, and a blank changes nothing. You can correct each label on its page.',
  },
  none: { fr: 'Aucun label n’attend son territoire.', en: 'No label is waiting for its territory.' },
  save: { fr: 'Rattacher les labels', en: 'Link the labels' },
  task: {
    fr: (count: number) => `Confirmer le territoire de ${counted(count, 'fr', 'label')}`,
    en: (count: number) => `Confirm the territory of ${counted(count, 'en', 'label')}`,
  },
} as const;
