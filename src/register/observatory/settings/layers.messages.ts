import { counted } from '#kit/base/grammar.ts';

export const layerWords = {
  open: {
    fr: 'Compléter les entreprises : famille, logo, présentation',
    en: 'Complete the companies: group, logo, description',
  },
  proposed: {
    fr: (count: number) =>
      `Totem propose la famille technologique de ${counted(count, 'fr', 'entreprise')}, d’après les présentations et les mots-clés, même privés. La famille devient publique, pas le mot-clé.`,
    en: (count: number) =>
      `Totem proposes the technology group of ${counted(count, 'en', 'company', 'companies')}, from descriptions and tags, private ones included. The group becomes public, not the tag.`,
  },
  doubtful: {
    fr: (count: string) => `Sans indice suffisant : ${count}. Accepter les propositions les retire.`,
    en: (count: string) => `Without enough evidence: ${count}. Accepting the proposals removes them.`,
  },
  apply: { fr: 'Accepter toutes les familles proposées', en: 'Accept all the proposed groups' },
  inferred: {
    fr: (count: string) => `Familles déjà déduites : ${count}.`,
    en: (count: string) => `Groups filled in so far: ${count}.`,
  },
  withdraw: { fr: 'Retirer les familles déduites', en: 'Remove the groups filled in' },
} as const;

export const layerRefusals = {
  NOTHING_TO_CHANGE: {
    fr: 'Rien à changer : les familles correspondent déjà aux propositions.',
    en: 'Nothing to change: the groups already match the proposals.',
  },
} as const;
