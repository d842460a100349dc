/** The form in which the clerk enters a whole vote. */
export const rollCallWords = {
  lead: {
    fr: 'Toutes les voix sont comptées « pour », sauf les exceptions que vous cochez.',
    en: 'Every vote counts as in favour, except those you tick.',
  },
  candidatesLead: {
    fr: 'Scrutin public : cochez le vote le plus fréquent, puis les exceptions.',
    en: 'Roll call: tick the most common vote, then the exceptions.',
  },
  others: { fr: 'Vote des membres, sauf exceptions', en: 'Members’ vote, apart from exceptions' },
  ordinary: { fr: 'À main levée', en: 'Show of hands' },
  public: { fr: 'Appel nominal (scrutin public)', en: 'Roll call (public ballot)' },
  byGroup: { fr: 'Exceptions par groupe', en: 'Exceptions by group' },
  byName: { fr: 'Exceptions par nom, appel nominal', en: 'Exceptions by name, roll call' },
  byNameHint: {
    fr: 'Le choix coché pour un groupe s’applique à tous ses membres. Sinon, un membre représenté est compté comme votant dans le même sens que son mandataire.',
    en: 'A choice ticked for a group applies to all its members. If none is ticked, a member represented by proxy is counted as voting the same way as their proxy holder.',
  },
  noException: { fr: 'Sans exception', en: 'No exception' },
  for: { fr: 'Pour', en: 'For' },
  against: { fr: 'Contre', en: 'Against' },
  abstain: { fr: 'Abstention', en: 'Abstention' },
  none: { fr: 'Ne prend pas part', en: 'Not taking part' },
  heldBy: { fr: (name: string) => `pouvoir : ${name}`, en: (name: string) => `proxy: ${name}` },
  recused: {
    fr: (names: string) => `Ne votent pas, en raison d’un déport : ${names}.`,
    en: (names: string) => `Not voting because of a recusal: ${names}.`,
  },
  save: { fr: 'Enregistrer et vérifier', en: 'Save and check' },
  proclaim: { fr: 'Enregistrer et proclamer', en: 'Save and announce' },
  paperLead: {
    fr: 'Scrutin secret sur papier : saisissez le dépouillement.',
    en: 'Secret ballot on paper: enter the count.',
  },
  envelopes: { fr: 'Enveloppes', en: 'Envelopes' },
  blank: { fr: 'Bulletins blancs', en: 'Blank ballot papers' },
  null: { fr: 'Bulletins nuls', en: 'Spoilt ballot papers' },
  notVoting: { fr: 'Membres qui n’ont pas voté', en: 'Members who did not vote' },
  otherWays: {
    fr: 'Vote électronique ou décompte sans noms',
    en: 'Electronic vote, or a count without names',
  },
  note: {
    fr: 'Appel nominal : les votes ont été saisis par le secrétariat.',
    en: 'Roll call: the votes were entered by the secretariat.',
  },
} as const;
