export const words = {
  granted: {
    fr: (name: string) => `Label attribué\u00a0: ${name}.`,
    en: (name: string) => `Label awarded: ${name}.`,
  },
  title: { fr: 'Vérifier une attestation', en: 'Check a credential' },
  lead: {
    fr: 'Un label ou une place dans un palmarès donne droit à une attestation signée. Collez-la ou envoyez son fichier : rien n’est conservé.',
    en: 'Each label or place in a cohort comes with a signed credential. Paste the credential or upload its file. Nothing is stored.',
  },
  text: {
    fr: 'Texte de l’attestation ou du lot de vérification',
    en: 'Text of the credential or verification bundle',
  },
  file: { fr: 'Ou son fichier JSON', en: 'Or its JSON file' },
  act: { fr: 'Acte à comparer (PDF)', en: 'Decision to compare (PDF)' },
  dossier: { fr: 'Dossier déposé à comparer (JSON)', en: 'Submitted application to compare (JSON)' },
  optional: { fr: '(facultatif)', en: '(optional)' },
  submit: { fr: 'Vérifier', en: 'Check' },
  results: { fr: 'Résultat de chaque contrôle', en: 'Result of each check' },
  check: { fr: 'Contrôle', en: 'Check' },
  answer: { fr: 'Résultat', en: 'Result' },
  reason: { fr: 'Raison', en: 'Reason' },
  limits: {
    fr: 'Une attestation valide prouve que son émetteur a signé ce texte et ne l’a pas retiré. Elle ne prouve ni que la décision est fondée, ni que la personne qui la présente en est titulaire.',
    en: 'A valid credential proves that its issuer signed this text and has not revoked it. It does not prove that the decision was justified, or that the person presenting it is the holder.',
  },
  credential: { fr: 'Attestation', en: 'Credential' },
  pending: {
    fr: 'L’attestation n’est pas encore signée. Rechargez cette page dans une minute.',
    en: 'The credential is not signed yet. Reload this page in a minute.',
  },
  noKey: {
    fr: 'La clé de signature du site est indisponible : rien ne peut être signé tant que son administrateur ne l’a pas rétablie.',
    en: 'The site’s signing key is unavailable: nothing can be signed until its administrator restores it.',
  },
  replaced: { fr: 'Voir l’attestation la plus récente', en: 'See the latest credential' },
  holder: { fr: 'Voir la page du titulaire', en: 'See the holder’s page' },
  files: { fr: 'Vérifier sans passer par ce site', en: 'Check without using this site' },
  downloadCredential: { fr: 'Télécharger l’attestation', en: 'Download the credential' },
  downloadBundle: { fr: 'Télécharger le lot de vérification', en: 'Download the verification bundle' },
  downloadIssuer: { fr: 'Clés de l’émetteur (did.json)', en: 'Issuer’s keys (did.json)' },
  bundle: {
    fr: 'Le lot de vérification contient l’attestation, son état à ce jour et les clés de l’émetteur. Si l’attestation est retirée plus tard, le lot ne l’indiquera pas. Pour vérifier les clés du lot, comparez-les à celles de l’émetteur, à télécharger séparément :',
    en: 'The bundle holds the credential, the issuer’s keys and today’s status. It will not show a later revocation. To check the keys in the bundle, download the issuer’s keys separately and compare them:',
  },
  history: { fr: 'Toutes les attestations du titulaire', en: 'All the holder’s credentials' },
  number: {
    fr: (number: number) => `Attestation n° ${number}`,
    en: (number: number) => `Credential no. ${number}`,
  },
  follows: { fr: 'Attestation précédente', en: 'Previous credential' },
  states: { fr: 'Objet', en: 'Subject' },
  from: { fr: 'Début', en: 'From' },
  until: { fr: 'Fin', en: 'Until' },
  issuer: { fr: 'Émetteur', en: 'Issuer' },
  badge: { fr: 'Badge pour votre site', en: 'Badge for your site' },
  badgeCode: { fr: 'Code à copier', en: 'Code to copy' },
  badgeHint: {
    fr: 'Le badge affiche l’état de l’attestation la plus récente et renvoie à cette page. Seule cette page fait foi, car une image peut être copiée.',
    en: 'The badge shows the status of the latest credential and links to this page. Only this page is authoritative: an image can be copied.',
  },
  badgeAlt: {
    fr: (name: string) => `${name} : vérifier l’attestation`,
    en: (name: string) => `${name}: check the credential`,
  },
  cohortTitle: { fr: 'Attestations du palmarès', en: 'Credentials for this cohort' },
  company: { fr: 'Entreprise', en: 'Company' },
  track: { fr: 'Catégorie', en: 'Category' },
  noMember: { fr: 'Ce palmarès n’a aucun membre.', en: 'This cohort has no members.' },
} as const;

export const faults = {
  NOTHING_SENT: {
    fr: 'Collez une attestation ou choisissez son fichier.',
    en: 'Paste a credential or choose its file.',
  },
  BOTH_SENT: {
    fr: 'Un texte et un fichier ont été envoyés : envoyez seulement l’un des deux.',
    en: 'Both text and a file were sent. Send only one of them.',
  },
  FILE_TOO_LARGE: { fr: 'Ce fichier dépasse 10 Mo.', en: 'This file is larger than 10 MB.' },
  FILE_EMPTY: { fr: 'Ce fichier est vide.', en: 'This file is empty.' },
  FILE_UNREADABLE: {
    fr: 'Les fichiers envoyés sont illisibles : choisissez un seul fichier par champ, avec un nom sans caractères spéciaux, et recommencez.',
    en: 'The uploaded files could not be read. Choose one file per field, with no special characters in its name, and try again.',
  },
} as const;
