export const labelRequestWords = {
  asked: { fr: 'Label demandé', en: 'Label applied for' },
  territory: { fr: 'Territoire', en: 'Territory' },
  granted: { fr: 'Label attribué', en: 'Label awarded' },
  askedIs: {
    fr: (name: string) => `Label demandé\u00a0: ${name}.`,
    en: (name: string) => `Label applied for: ${name}.`,
  },
  grantedIs: {
    fr: (name: string) => `Label attribué\u00a0: ${name}.`,
    en: (name: string) => `Label awarded: ${name}.`,
  },
  notChosen: { fr: 'Label non précisé', en: 'Label not specified' },
  choose: { fr: 'Choisir un label', en: 'Choose a label' },
  save: { fr: 'Demander ce label', en: 'Apply for this label' },
  toGrant: { fr: 'Label à attribuer', en: 'Label to award' },
  otherLabel: {
    fr: (name: string) =>
      `Ce projet refuse le label demandé, «\u00a0${name}\u00a0». Ses motifs doivent dire pourquoi.`,
    en: (name: string) => `This draft refuses the label applied for, “${name}”. Its reasons must say why.`,
  },
  howToChange: {
    fr: 'Pour attribuer un autre label de l’appel, demandez une modification du projet.',
    en: 'To award another of the call’s labels, request changes to the draft.',
  },
  rules: { fr: 'Règles de l’appel', en: 'Rules of the call' },
  rulesFor: {
    fr: (name: string) => `Règles du label «\u00a0${name}\u00a0»`,
    en: (name: string) => `Rules for the “${name}” label`,
  },
  rule: { fr: 'Règle', en: 'Rule' },
  required: { fr: 'Attendu', en: 'Required' },
  result: { fr: 'Résultat', en: 'Result' },
  opinion: { fr: 'Avis du comité', en: 'Committee’s opinion' },
  rankInLabel: { fr: 'Rang pour ce label', en: 'Rank for this label' },
  broken: { fr: 'Règles non respectées', en: 'Rules not met' },
  unknown: { fr: 'Règles non vérifiables', en: 'Rules that cannot be checked' },
  kept: { fr: 'Règles respectées', en: 'Rules met' },
  share: {
    fr: {
      broken: (count: number, all: number) => `${count} sur ${all} non respectée${count > 1 ? 's' : ''}`,
      unknown: (count: number, all: number) => `${count} sur ${all} non vérifiable${count > 1 ? 's' : ''}`,
      kept: () => 'Toutes respectées',
    },
    en: {
      broken: (count: number, all: number) => `${count} of ${all} not met`,
      unknown: (count: number, all: number) => `${count} of ${all} not checked`,
      kept: () => 'All met',
    },
  },
} as const;
