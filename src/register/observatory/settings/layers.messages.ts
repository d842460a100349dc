import { counted } from '#kit/base/grammar.ts';

export const layerWords = {
  open: {
    fr: 'Compléter les entreprises : type de produit, logo, présentation',
    en: 'Complete the companies: product type, logo, description',
  },
  proposed: {
    fr: (count: number) =>
      `Totem propose le type de produit de ${counted(count, 'fr', 'entreprise')} (matériel, logiciel ou usages), d’après les présentations et les mots-clés, même privés. Le type devient public, pas le mot-clé.`,
    en: (count: number) =>
      `Totem proposes the product type of ${counted(count, 'en', 'company', 'companies')} (hardware, software or applications), from descriptions and tags, private ones included. The type becomes public, not the tag.`,
  },
  doubtful: {
    fr: (count: string) => `Sans indice suffisant : ${count}. Accepter les propositions les retire.`,
    en: (count: string) => `Without enough evidence: ${count}. Accepting the proposals removes them.`,
  },
  apply: { fr: 'Accepter tous les types proposés', en: 'Accept all the proposed types' },
  inferred: {
    fr: (count: string) => `Types déjà déduits : ${count}.`,
    en: (count: string) => `Types filled in so far: ${count}.`,
  },
  withdraw: { fr: 'Retirer les types déduits', en: 'Remove the types filled in' },
} as const;

export const layerRefusals = {
  NOTHING_TO_CHANGE: {
    fr: 'Rien à changer : les types correspondent déjà aux propositions.',
    en: 'Nothing to change: the types already match the proposals.',
  },
} as const;
