import { counted } from '#kit/base/grammar.ts';

export const layerWords = {
  title: { fr: 'Déduire la famille technologique', en: 'Fill in technology groups' },
  lead: {
    fr: 'Totem propose la famille des entreprises d’après leurs mots-clés : domaines et colonnes, même privées. La famille devient publique, pas le mot-clé. Une famille saisie ou importée l’emporte toujours.',
    en: 'Totem proposes companies’ groups from their tags: sectors and columns, private ones included. The group becomes public, not the tag. A group that was typed or imported always prevails.',
  },
  open: {
    fr: 'Déduire des mots-clés la famille technologique des entreprises',
    en: 'Fill in companies’ technology groups from their tags',
  },
  proposal: {
    fr: 'Ce que donnent les choix enregistrés ou proposés',
    en: 'What the saved or proposed choices give',
  },
  group: { fr: 'Famille', en: 'Group' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  examples: { fr: 'Exemples', en: 'Examples' },
  read: { fr: 'Mots-clés reconnus', en: 'Recognised tags' },
  readHint: {
    fr: 'Une entreprise qui a du matériel et du logiciel va dans « Domaines d’application ».',
    en: 'A company that has both hardware and software goes under “Application areas”.',
  },
  others: { fr: 'Autres mots-clés fréquents', en: 'Other frequent tags' },
  use: {
    fr: (count: number, examples: string) => `${counted(count, 'fr', 'entreprise')} : ${examples}.`,
    en: (count: number, examples: string) => `${counted(count, 'en', 'company', 'companies')}: ${examples}.`,
  },
  onlyHint: {
    fr: 'Ne compte qu’à défaut d’un mot-clé plus précis.',
    en: 'Counts only when there is no more precise tag.',
  },
  none: { fr: 'Aucune', en: 'None' },
  noTag: {
    fr: 'Aucune entreprise sans famille n’a de mot-clé. Donnez-leur un domaine, ou saisissez leur famille dans le tableau.',
    en: 'No company without a group has a tag. Give them a sector, or enter their group in the table.',
  },
  apply: { fr: 'Appliquer aux entreprises', en: 'Apply to companies' },
  inferred: {
    fr: (count: string) => `Familles déjà déduites : ${count}.`,
    en: (count: string) => `Groups filled in so far: ${count}.`,
  },
  withdraw: { fr: 'Retirer les familles déduites', en: 'Remove the groups filled in' },
} as const;

export const layerRefusals = {
  NOTHING_TO_CHANGE: {
    fr: 'Rien à changer : les familles correspondent déjà à ces choix.',
    en: 'Nothing to change: the groups already match these choices.',
  },
} as const;
