export const abroadWords = {
  holderHint: {
    fr: 'Recopiez le nom exactement comme il figure sur le relevé d’identité bancaire : la banque vérifie qu’il correspond à l’IBAN. Par défaut : {text}.',
    en: 'Enter the name exactly as it appears on your bank details, as the bank checks it against the IBAN. If left blank: {text}.',
  },
  noIban: { fr: 'Compte sans IBAN', en: 'Account without an IBAN' },
  accountNumber: { fr: 'Numéro de compte', en: 'Account number' },
  bank: { fr: 'Banque', en: 'Bank' },
  bankHint: {
    fr: 'Son nom, son adresse, son code BIC (SWIFT) et, s’il y en a un, son code de routage.',
    en: 'Its name, address, BIC (SWIFT) code and routing code, if it has one.',
  },
  receipt: { fr: 'Justificatif en devise', en: 'Receipt in another currency' },
  receipts: { fr: 'Justificatifs en devises', en: 'Receipts in other currencies' },
  moreReceipts: { fr: 'Ajouter un justificatif en devise', en: 'Add a receipt in another currency' },
  label: { fr: 'Objet de la dépense', en: 'Expense' },
  currency: { fr: 'Devise', en: 'Currency' },
  currencyHint: { fr: 'Par exemple USD ou JPY.', en: 'For example USD or JPY.' },
  amount: { fr: 'Montant en devise', en: 'Amount in that currency' },
  rate: { fr: 'Taux pour 1 €', en: 'Rate for €1' },
  rateHint: { fr: 'Saisissez 1,0850 si 1 € vaut 1,0850 USD.', en: 'Enter 1.0850 if €1 is worth 1.0850 USD.' },
  rateDay: { fr: 'Date du taux', en: 'Date of the rate' },
  euros: { fr: 'Valeur en euros', en: 'Value in euros' },
  eurosHint: {
    fr: 'Le montant débité par votre banque. Par défaut, il est calculé avec le taux.',
    en: 'The amount that your bank charged. If left blank, it is calculated from the rate.',
  },
} as const;
