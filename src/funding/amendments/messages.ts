export const amendmentWords = {
  amendments: { fr: 'Avenants', en: 'Amendments' },
  none: {
    fr: 'Aucun avenant. Un avenant modifie le montant, les tranches, les dates ou le bénéficiaire de l’aide.',
    en: 'No amendments. An amendment changes the award’s amount, instalments, dates or beneficiary.',
  },
  numbered: { fr: 'Avenant n° {text}', en: 'Amendment no. {text}' },
  draft: { fr: 'Projet d’avenant', en: 'Draft amendment' },
  changes: { fr: 'Modifications', en: 'Changes' },
  item: { fr: 'Élément', en: 'Item' },
  before: { fr: 'Avant', en: 'Before' },
  after: { fr: 'Après', en: 'After' },
  noTranche: { fr: 'Aucune', en: 'None' },
  tranche: { fr: '{amount}, le {day}. {text}', en: '{amount}, on {day}. {text}' },
  organisation: { fr: 'Organisation qui suit le dossier', en: 'Organisation that handles the award' },
  organisationHint: {
    fr: 'Si elle n’est pas dans la liste, invitez-la d’abord depuis la page de l’appel.',
    en: 'If it is not in the list, invite it first from the call’s page.',
  },
  siretHint: {
    fr: 'Obligatoire, sauf pour une organisation établie à l’étranger.',
    en: 'Required, unless the organisation is based outside France.',
  },
  country: { fr: 'Pays, si ce n’est pas la France', en: 'Country, if not France' },
  registration: { fr: 'Numéro d’immatriculation dans ce pays', en: 'Registration number in that country' },
  formerTeam: { fr: 'Ancienne organisation', en: 'Former organisation' },
  newTeam: { fr: 'Nouvelle organisation', en: 'New organisation' },
  changeHolder: { fr: 'Changer de bénéficiaire', en: 'Change the beneficiary' },
  deMinimisHint: {
    fr: 'Obligatoire si le SIREN change. Saisissez le montant déclaré par le nouveau bénéficiaire.',
    en: 'Required if the SIREN changes. Enter the amount declared by the new beneficiary.',
  },
  amountHint: { fr: 'Saisissez 0 pour supprimer la tranche.', en: 'Enter 0 to remove the instalment.' },
  reasonsHint: { fr: 'Ce texte sera public.', en: 'This text will be public.' },
  saveDraft: { fr: 'Enregistrer le projet', en: 'Save the draft' },
  needsVote: {
    fr: 'Le comité d’engagement doit voter ce projet avant son approbation.',
    en: 'The investment committee must vote on this draft before it is approved.',
  },
  aboveRequest: {
    fr: 'Le nouveau total, {amount}, dépasse le montant demandé ({limit}).',
    en: 'The new total, {amount}, is more than the amount requested ({limit}).',
  },
  signBoth: {
    fr: 'Un avenant modifie la convention. Le bénéficiaire doit signer et joindre les deux documents.',
    en: 'An amendment changes the agreement. The beneficiary must sign and attach both documents.',
  },
  signedCopy: { fr: 'Avenant signé', en: 'Signed amendment' },
  signedCopyHint: {
    fr: 'Obligatoire lorsqu’une subvention déjà acceptée augmente ou change de bénéficiaire, si les subventions totalisent {text} par an.',
    en: 'Required when an accepted grant is increased or transferred to another beneficiary, if the grants total {text} a year.',
  },
  pdfOnly: {
    fr: 'Un fichier PDF de 20 Mo au plus, ou une photo de chaque page (10 au plus).',
    en: 'One PDF file of at most 20 MB, or a photo of each page (up to 10).',
  },
} as const;

export const amendmentMails = {
  amended: {
    fr: 'L’avenant n° {text} modifie votre aide, dont le montant est de {amount}. Vous pouvez le télécharger sur la page du dossier.',
    en: 'Amendment no. {text} changes your award, which now stands at {amount}. You can download the amendment from the award’s page.',
  },
  received: {
    fr: 'L’avenant n° {text} vous transfère cette aide de {amount}. Téléchargez-le et indiquez votre compte bancaire sur la page du dossier.',
    en: 'Amendment no. {text} transfers this award of {amount} to you. Download the amendment and enter your bank details on the award’s page.',
  },
  moved: {
    fr: 'L’avenant n° {text} transfère cette aide à une autre organisation. Vous n’avez plus accès qu’à sa page publique.',
    en: 'Amendment no. {text} transfers this award to another organisation. You can now see only its public page.',
  },
} as const;
