export const acceleratorWords = {
  title: { fr: 'Argent public et entreprises accompagnées', en: 'Public money and companies supported' },
  noCause: {
    fr: 'Ces chiffres ne prouvent pas que les résultats des entreprises sont dus à l’argent public ou à l’accélérateur.',
    en: 'These figures do not prove that the companies’ results are due to public funding or to the accelerator.',
  },
  real: { fr: 'Argent public reçu', en: 'Public money received' },
  rehearsal: { fr: 'Essai : aides fictives', en: 'Test: fictitious awards' },
  moneyNote: {
    fr: 'Aides attribuées au SIREN de cette organisation dans le grand livre de ce site, au {day}. Les aides d’autres financeurs ne sont pas connues. Engagé : montant attribué, annulations déduites. Payé : montant effectivement versé.',
    en: 'Awards recorded for this organisation’s SIREN in this site’s ledger as of {day}. Awards from other funders are not known. Committed: awarded, less cancellations. Paid: actually paid out.',
  },
  officeNote: {
    fr: 'Aides attribuées au SIREN de cette organisation, lues sur le site du programme le {day}. Engagé : montant attribué, annulations déduites. Payé : montant effectivement versé.',
    en: 'Awards to this organisation’s SIREN, read on the programme’s site on {day}. Committed: awarded, less cancellations. Paid: actually paid out.',
  },
  net: { fr: 'Payé, remboursements déduits', en: 'Paid, less repayments' },
  privateMoney: { fr: 'Argent privé', en: 'Private money' },
  privateNote: {
    fr: 'Argent privé : montants connus des co-investisseurs nommés dans les conditions de l’aide.',
    en: 'Private money: the known amounts of the co-investors named in the award’s terms.',
  },
  atLeast: { fr: (value: string) => `au moins ${value}`, en: (value: string) => `at least ${value}` },
  reportedFor: {
    fr: (known: number, all: number) =>
      `Selon les comptes rendus du bénéficiaire (aides couvertes : ${known} sur ${all}).`,
    en: (known: number, all: number) =>
      `From the beneficiary’s reports (awards covered: ${known} of ${all}).`,
  },
  noNationalMoney: {
    fr: 'Aucune aide à ce SIREN n’a été lue sur le site du programme. Les aides d’autres financeurs ne sont pas connues.',
    en: 'No award to this SIREN was found on the programme’s site. Awards from other funders are not known.',
  },
  inNetwork: {
    fr: (count: number) => `Entreprises accompagnées, selon les annuaires du réseau (${count})`,
    en: (count: number) => `Companies supported, according to the network’s directories (${count})`,
  },
  inNetworkNote: {
    fr: 'Données publiques des territoires à leur dernière lecture, y compris celles d’avant l’accompagnement. Une entreprise compte une fois, par SIREN. La liste peut être incomplète.',
    en: 'The territories’ public data when last read, including data from before the support began. A company counts once, by SIREN. The list may be incomplete.',
  },
  listedBy: { fr: 'Territoire', en: 'Territory' },
  noSiren: {
    fr: 'Argent public reçu : non connu. Cette organisation n’a pas de SIREN, nécessaire pour retrouver les aides.',
    en: 'Public money received: not known. This organisation has no SIREN, which is needed to find its awards.',
  },
  noMoney: {
    fr: 'Aucune aide n’est enregistrée pour ce SIREN dans le grand livre de ce site. Les aides d’autres financeurs ne sont pas connues.',
    en: 'This site’s ledger has no awards for this SIREN. Awards from other funders are not known.',
  },
  companies: { fr: 'Évolution des entreprises accompagnées', en: 'Progress of supported companies' },
  companiesNote: {
    fr: 'Entreprises incubées ou accélérées par cette organisation selon l’annuaire, au {day}. La liste peut être incomplète. Seules les données publiques sont affichées, y compris celles qui datent d’avant l’accompagnement. Les sources sont sur chaque page.',
    en: 'Companies listed in the directory as incubated or accelerated by this organisation as of {day}. The list may be incomplete. Only public data is shown, including data from before the support began. Sources are on each page.',
  },
  noCompany: {
    fr: 'Les entreprises accompagnées ne sont pas connues : aucune n’est liée à cette organisation dans l’annuaire.',
    en: 'Companies supported: not known. None is linked to this organisation in the directory.',
  },
  summary: {
    fr: (all: number, known: number, raised: string, selected: number) =>
      `Entreprises accompagnées : ${all}. Fonds levés : ${raised} (montants connus pour ${known} sur ${all}). Retenues dans un palmarès publié : ${selected}.`,
    en: (all: number, known: number, raised: string, selected: number) =>
      `Companies supported: ${all}. Funds raised: ${raised}; the amount is known for ${known} of ${all}. Selected for a published cohort: ${selected}.`,
  },
  company: { fr: 'Entreprise', en: 'Company' },
  since: { fr: (date: string) => `Entrée : ${date}`, en: (date: string) => `Joined: ${date}` },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  outcome: { fr: 'Sortie ou fin d’activité', en: 'Exit or closure' },
  exit: { fr: 'Sortie', en: 'Exit' },
  ended: { fr: 'Fin d’activité', en: 'Closed' },
} as const;
