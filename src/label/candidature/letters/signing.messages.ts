import type { Said } from '#kit/base/i18n.ts';
/** What the outsider reads, by a personal link: who asks, what becomes of the data, the form, its refusals. */
export const letterSigningWords = {
  askTitle: {
    fr: (candidature: string) => `Lettre de soutien : ${candidature}`,
    en: (candidature: string) => `Letter of support: ${candidature}`,
  },
  whoAsksText: {
    fr: (candidature: string, structure: string) =>
      `L’équipe de la candidature « ${candidature} » invite ${structure} à la soutenir.`,
    en: (candidature: string, structure: string) =>
      `The team behind the application “${candidature}” invites ${structure} to support it.`,
  },
  whatForText: {
    fr: (carrier: string, call: string) =>
      `La candidature, portée par ${carrier}, répond à l’appel « ${call} ».`,
    en: (carrier: string, call: string) => `This application to the call “${call}” is led by ${carrier}.`,
  },
  willBeAttached: {
    fr: 'Votre lettre sera jointe au dossier déposé.',
    en: 'Your letter will be attached when the application is submitted.',
  },
  alreadyFiled: {
    fr: 'Le dossier est déjà déposé. L’équipe lira votre lettre, qui ne sera jointe qu’à une éventuelle nouvelle version.',
    en: 'The application is already submitted. The team will read your letter, which will be attached only if it submits a new version.',
  },
  yourData: { fr: 'Utilisation de vos données', en: 'How your data is used' },
  dataNames: {
    fr: 'L’équipe, la direction du programme et les experts voient votre nom et votre fonction, pour savoir qui signe au nom de l’organisation. Votre nom n’est jamais publié.',
    en: 'The team, the programme office and the experts see your name and job title, so they know who is signing for the organisation. Your name is never published.',
  },
  dataPublic: {
    fr: 'Si vous acceptez que votre organisation soit citée, et quand le dossier devient public, l’organisation, la fonction, la date et l’empreinte de la lettre sont publiées. Le texte n’est publié que si vous cochez « Publier le texte de ma lettre ».',
    en: 'If you agree to your organisation being named, and once the application is public, your organisation, your job title and the letter’s date and checksum are published. The text is published only if you tick “Publish the text of my letter”.',
  },
  dataExternal: {
    fr: 'L’équipe voit votre lettre, votre nom et votre fonction, et les transmet à l’organisateur de l’appel avec son dossier. Les visiteurs de ce site ne les voient pas.',
    en: 'The team sees your letter, name and job title, and sends them to the call’s organiser with its application. Visitors to this site cannot see them.',
  },
  dataKept: {
    fr: 'Vos données sont conservées aussi longtemps que le dossier. Pour les consulter, les corriger ou faire effacer votre nom, écrivez à l’équipe de la candidature.',
    en: 'Your data is kept for as long as the application is kept. To see or correct your data, or have your name erased, write to the application’s team.',
  },
  colon: { fr: '\u00a0:', en: ':' },
  hashBroken: {
    fr: 'Le contenu de la lettre ne correspond plus à l’empreinte enregistrée lors de la signature. Il a été modifié en dehors de Totem.',
    en: 'The content no longer matches the checksum recorded when the letter was signed. It was changed outside Totem.',
  },
  otherVersion: { fr: 'Version signée entre-temps', en: 'Version signed while you were editing' },
  structure: { fr: 'Organisation', en: 'Organisation' },
  capacity: { fr: 'Votre fonction', en: 'Your job title' },
  name: { fr: 'Votre nom', en: 'Your name' },
  body: { fr: 'Texte de la lettre', en: 'Text of the letter' },
  bodyHint: { fr: 'Adaptez ce texte avec vos propres mots.', en: 'Edit this text to make it your own.' },
  addPromise: {
    fr: 'Engagement : argent, moyens ou résultat',
    en: 'Commitment: money, resources or a target',
  },
  project: { fr: 'Le projet', en: 'The project' },
  promise: { fr: 'Engagement de l’organisation', en: 'Your organisation’s commitment' },
  promiseHint: {
    fr: 'Un apport financier, un apport en nature (locaux, personnel, matériel, temps) ou un résultat. Vous pouvez aussi apporter votre soutien sans engagement.',
    en: 'A cash contribution, an in-kind contribution (premises, staff, equipment, time) or a target to reach. You can also give support without a commitment.',
  },
  promiseNone: { fr: 'Un soutien, sans engagement', en: 'Support only, no commitment' },
  cash: { fr: 'Un apport financier', en: 'A cash contribution' },
  in_kind: { fr: 'Un apport en nature', en: 'An in-kind contribution' },
  result: { fr: 'Un résultat à atteindre', en: 'A target to reach' },
  promiseWording: { fr: 'Description de l’engagement', en: 'Description of the commitment' },
  amount: { fr: 'Montant', en: 'Amount' },
  dueShort: { fr: 'Échéance', en: 'Due date' },
  promised: { fr: 'Engagement', en: 'Commitment' },
  promiseAmount: { fr: 'Montant, en euros', en: 'Amount, in euros' },
  promiseAmountHint: {
    fr: 'Laissez vide si le montant n’est pas connu.',
    en: 'Leave empty if the amount is not known.',
  },
  due: { fr: 'Échéance', en: 'Due date' },
  publish: { fr: 'Publier le texte de ma lettre', en: 'Publish the text of my letter' },
  publishHint: {
    fr: 'Le texte est alors publié avec le nom de l’organisation et votre fonction. Votre nom n’est jamais publié.',
    en: 'The text is then published with your organisation’s name and your job title. Your name is never published.',
  },
  preview: { fr: 'Relire avant de signer', en: 'Preview before signing' },
  previewTitle: { fr: 'Relisez votre lettre', en: 'Check your letter' },
  previewHint: {
    fr: 'Rien n’est encore signé ni transmis.',
    en: 'Nothing has been signed or sent yet.',
  },
  edit: { fr: 'Modifier le texte', en: 'Edit the text' },
  sign: { fr: 'Signer la lettre', en: 'Sign the letter' },
  signMeans: {
    fr: 'En signant, vous déclarez être habilité à engager l’organisation. La lettre est datée et enregistrée telle quelle.',
    en: 'By signing, you confirm that you are authorised to act for the organisation. The letter is dated and saved as it is.',
  },
  willPublish: { fr: 'Le texte sera publié.', en: 'The text will be published.' },
  wontPublish: { fr: 'Le texte ne sera pas publié.', en: 'The text will not be published.' },
  signedTitle: { fr: 'Lettre signée', en: 'Letter signed' },
  signedOn: {
    fr: (moment: string) => `Signée le ${moment}.`,
    en: (moment: string) => `Signed on ${moment}.`,
  },
  thanks: {
    fr: 'Merci de votre soutien. Vous retrouverez votre lettre à tout moment par ce lien.',
    en: 'Thank you for your support. You can come back to your letter at any time by this link.',
  },
  proof: { fr: 'Date et empreinte de la lettre', en: 'The letter’s date and checksum' },
  hash: { fr: 'Empreinte (SHA-256)', en: 'Checksum (SHA-256)' },
  version: { fr: 'Version', en: 'Version' },
  earlier: { fr: 'Versions précédentes', en: 'Earlier versions' },
  correct: { fr: 'Rédiger une version corrigée', en: 'Write a corrected version' },
  correctHint: {
    fr: 'Vous pouvez corriger la lettre jusqu’au dépôt du dossier. La version précédente est conservée.',
    en: 'You can correct the letter until the application is submitted. The earlier version is kept.',
  },
  frozen: {
    fr: 'Le dossier a été déposé avec cette lettre : elle ne peut plus être modifiée.',
    en: 'The application was submitted with this letter, so it can no longer be edited.',
  },
  // One plain page each; none says whether other links exist.
  unknownTitle: { fr: 'Lien inconnu', en: 'Unknown link' },
  unknownText: {
    fr: 'Ce lien n’est pas valide, ou a été remplacé. Vérifiez qu’il a été copié en entier, ou demandez-en un autre à la personne qui vous a écrit.',
    en: 'This link is not valid, or has been replaced. Check that you copied all of it, or ask the person who wrote to you for a new one.',
  },
  expiredTitle: { fr: 'Lien expiré', en: 'Expired link' },
  expiredText: {
    fr: 'Ce lien a expiré. Demandez-en un autre à la personne qui vous a écrit.',
    en: 'This link has expired. Ask the person who wrote to you for a new one.',
  },
  renewable: {
    fr: 'Ce lien a expiré, mais vous pouvez en recevoir un autre.',
    en: 'This link has expired, but you can get another one.',
  },
  unsaved: {
    fr: 'Votre texte n’a pas été enregistré. Copiez-le avant de continuer.',
    en: 'Your text was not saved. Copy it before you go on.',
  },
  replacedTitle: { fr: 'Lettre déjà reçue', en: 'Letter already received' },
  replacedText: {
    fr: 'L’équipe a reçu la lettre de votre organisation par un autre moyen, et a gardé cet exemplaire. Merci de votre soutien.',
    en: 'The team received your organisation’s letter another way, and kept that copy. Thank you for your support.',
  },
  revokedTitle: { fr: 'Invitation retirée', en: 'Invitation withdrawn' },
  revokedText: {
    fr: 'L’équipe a retiré cette invitation. Écrivez-lui si c’est une erreur.',
    en: 'The team withdrew this invitation. Write to them if this is a mistake.',
  },
  closedTitle: { fr: 'Le dossier est clos', en: 'The application is closed' },
  closedText: {
    fr: 'Cette candidature ne reçoit plus de lettres. Merci de votre soutien.',
    en: 'This application no longer accepts letters. Thank you for your support.',
  },
} as const;

export const signingRefusals: Readonly<Record<string, Said>> = {
  STRUCTURE_REQUIRED: { fr: 'Saisissez le nom de l’organisation.', en: 'Enter the organisation’s name.' },
  CAPACITY_REQUIRED: {
    fr: 'Saisissez votre fonction.',
    en: 'Enter your job title.',
  },
  NAME_REQUIRED: { fr: 'Saisissez votre nom.', en: 'Enter your name.' },
  BODY_REQUIRED: { fr: 'Saisissez le texte de la lettre.', en: 'Enter the text of the letter.' },
  TOO_LONG: { fr: 'Ce texte est trop long.', en: 'This text is too long.' },
  ONE_LINE: { fr: 'Saisissez ce texte sur une seule ligne.', en: 'Enter this on one line.' },
  PROMISE_KIND_REQUIRED: {
    fr: 'Choisissez la nature de l’engagement : apport financier, apport en nature ou résultat.',
    en: 'Choose the type of commitment: a cash contribution, an in-kind contribution or a target to reach.',
  },
  PROMISE_WORDING_REQUIRED: {
    fr: 'Décrivez l’engagement.',
    en: 'Describe the commitment.',
  },
  AMOUNT_INVALID: {
    fr: 'Saisissez un montant en euros, par exemple 12 000, ou laissez vide s’il n’est pas connu.',
    en: 'Enter an amount in euros, for example 12000, or leave empty if not known.',
  },
  DUE_INVALID: {
    fr: 'Saisissez une date, un mois ou une année, par exemple 31/12/2026, 12/2026 ou 2026.',
    en: 'Enter a date, a month or a year, for example 31/12/2026, 12/2026 or 2026.',
  },
  STRUCTURE_ALREADY_SIGNED: {
    fr: 'Une lettre est déjà signée au nom de cette organisation, et cet appel n’en accepte qu’une. Parlez-en à l’équipe qui vous a invité.',
    en: 'A letter is already signed for this organisation, and this call accepts only one. Contact the team that invited you.',
  },
  STALE: {
    fr: 'Une autre version de cette lettre a été signée pendant votre saisie. Elle est affichée ci-dessous. Votre texte est conservé dans le formulaire.',
    en: 'Another version of this letter was signed while you were writing. It is shown below. Your text is kept in the form.',
  },
  FILE_CLOSED: {
    fr: 'Le dossier vient de passer à l’étape suivante : les lettres ne peuvent plus être modifiées.',
    en: 'The application has just moved on to the next stage. Letters can no longer be changed.',
  },
};
