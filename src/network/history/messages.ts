import { counted, que } from '#kit/base/grammar.ts';

export const historyWords = {
  lead: {
    fr: 'Ouvrez un territoire pour le renommer, le fusionner avec un doublon ou dire qui lui a succédé.',
    en: 'Open a territory to rename it, merge it with a duplicate or say who succeeded it.',
  },
  none: {
    fr: 'Aucun territoire. Importez d’abord vos labels ou vos chiffres.',
    en: 'No territories yet. Import your labels or your figures first.',
  },
  name: { fr: 'Nom affiché', en: 'Name shown' },
  otherNames: { fr: 'Autres noms', en: 'Other names' },
  namesHint: {
    fr: 'Un par ligne. Les imports les reconnaissent, comme les titres de ses labels.',
    en: 'One on each line. Imports recognise them, along with the titles of its labels.',
  },
  labels: { fr: 'Labels', en: 'Labels' },
  predecessors: { fr: 'A succédé à', en: 'Succeeded' },
  successors: { fr: 'Successeurs', en: 'Successors' },
  successor: { fr: 'Successeur', en: 'Successor' },
  since: { fr: 'Depuis le', en: 'Since' },
  action: { fr: 'Action', en: 'Action' },
  toCheck: { fr: 'À vérifier', en: 'To check' },
  team: { fr: 'Équipe', en: 'Team' },
  noTeam: {
    fr: 'Aucune. Son responsable peut s’inscrire à un appel sous ce nom : vous validerez sa demande.',
    en: 'None. Its lead can sign up for a call under this name, and you will approve the request.',
  },
  rename: { fr: 'Renommer', en: 'Rename' },
  saveNames: { fr: 'Enregistrer les noms', en: 'Save the names' },
  mergeTitle: { fr: 'Fusionner avec un doublon', en: 'Merge with a duplicate' },
  merge: { fr: 'Fusionner', en: 'Merge' },
  duplicate: {
    fr: 'Le même territoire, enregistré une seconde fois',
    en: 'The same territory, recorded a second time',
  },
  mergeHint: {
    fr: (names: string) =>
      `Leurs labels et leurs chiffres formeront une seule ligne. Si tous deux ont un chiffre pour une année, celui de ${names} compte. Personne ne reçoit d’accès, et vous pourrez les séparer.`,
    en: (names: string) =>
      `Their labels and figures will form one row. If both have a figure for a year, that of ${names} counts. Nobody gains access, and you can separate them later.`,
  },
  merged: { fr: 'Doublons fusionnés', en: 'Merged duplicates' },
  separate: { fr: 'Séparer', en: 'Separate' },
  succeedTitle: { fr: 'Dire qui lui a succédé', en: 'Say who succeeded it' },
  succeedHint: {
    fr: 'Avec un seul successeur (fusion), ses chiffres s’ajoutent aux années antérieures de celui-ci. Avec plusieurs (scission), il compte jusqu’à leurs premiers chiffres. Si son label a pris fin, enregistrez-le aussi sur la page de ce label.',
    en: 'With one successor (a merger), its figures are added to that successor’s earlier years. With several (a split), it counts until their first figures. If its label ended, record that on the label’s page too.',
  },

  succeed: { fr: 'Enregistrer les successeurs', en: 'Save the successors' },
  remove: { fr: 'Retirer', en: 'Remove' },
  mayBeSame: {
    fr: (names: string) => `Peut-être le même territoire ${que(names)}.`,
    en: (names: string) => `This may be the same territory as ${names}.`,
  },
  mayBeSucceeded: {
    fr: (names: string) => `Ses départements ont été repris par ${names}.`,
    en: (names: string) => `Its departments were taken over by ${names}.`,
  },
  unrelated: { fr: 'Ces territoires n’ont pas de lien', en: 'These territories are unrelated' },
  finalYears: {
    fr: 'Les résultats définitifs ne changent que par une correction.',
    en: 'Final results change only through a correction.',
  },
  figures: { fr: 'Voir la source de ses chiffres', en: 'See the source of its figures' },
  task: {
    fr: (count: number) => `Vérifier ${counted(count, 'fr', 'territoire')} : doublon ou successeur possible`,
    en: (count: number) =>
      `Check ${counted(count, 'en', 'territory', 'territories')}: possible duplicate or successor`,
  },
} as const;

export const historyRefusals = {
  NAME_TAKEN: {
    fr: 'Un autre territoire porte l’un de ces noms. Si c’est le même, fusionnez-les.',
    en: 'Another territory has one of these names. If it is the same one, merge them.',
  },
  TWO_SITES: {
    fr: 'Chacun a un annuaire dans le réseau. Retirez-en un avant de les fusionner.',
    en: 'Each has a directory in the network. Remove one before you merge them.',
  },
  OWN_SUCCESSOR: {
    fr: 'Un territoire se succéderait à lui-même. Retirez d’abord le lien inverse.',
    en: 'A territory would succeed itself. Remove the opposite link first.',
  },
  TERRITORY_CHANGED: {
    fr: 'Ce territoire a changé entre-temps. Vérifiez sa page.',
    en: 'This territory has changed in the meantime. Check its page.',
  },
} as const;
