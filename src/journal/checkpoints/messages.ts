export const checkpointWords = {
  title: { fr: 'Points de contrôle', en: 'Checkpoints' },
  lead: {
    fr: 'Un point de contrôle est un code calculé sur tout le journal à un instant donné, et signé par ce site. Conservez-en un : il permettra de vérifier plus tard qu’aucune ligne antérieure n’a été modifiée. Un point de contrôle est imprimé sur les récépissés et les actes.',
    en: 'A checkpoint is a check code of the whole audit log at a given time, signed by this site. Save one to check later that no earlier entry has been changed. A checkpoint is printed on receipts and decisions.',
  },
  current: { fr: 'Conserver le point de contrôle actuel', en: 'Save the current checkpoint' },
  download: { fr: 'Télécharger le point de contrôle', en: 'Download the checkpoint' },
  noKey: {
    fr: 'La clé de signature est absente de ce serveur : il ne peut pas signer de point de contrôle pour l’instant. Vous pouvez toujours vérifier les points de contrôle que vous avez conservés.',
    en: 'This server cannot sign checkpoints at the moment because its signing key is missing. You can still verify checkpoints that you have saved.',
  },
  check: { fr: 'Vérifier un point de contrôle', en: 'Verify a checkpoint' },
  line: { fr: 'Ligne imprimée sur un récépissé ou un acte', en: 'Line printed on a receipt or a decision' },
  lineHint: {
    fr: 'Elle commence par « totem1 ». Les retours à la ligne sont ignorés.',
    en: 'It starts with “totem1”. Line breaks do not matter.',
  },
  file: { fr: 'Ou le fichier téléchargé', en: 'Or the downloaded file' },
  fileHint: {
    fr: 'Si vous joignez un fichier, la ligne saisie est ignorée.',
    en: 'If you attach a file, the line above is ignored.',
  },
  submit: { fr: 'Vérifier', en: 'Check' },
  proves: { fr: 'Ce que la vérification prouve', en: 'What verification proves' },
  provesChain: {
    fr: 'La vérification du journal montre que chaque ligne est bien liée à la précédente par son code de contrôle.',
    en: 'Verifying the audit log shows that each entry is correctly linked to the previous one by its check code.',
  },
  provesPast: {
    fr: 'Si le point de contrôle que vous avez conservé est valide, aucune ligne antérieure n’a été modifiée, insérée ou retirée depuis, même par une personne ayant accès à la base de données.',
    en: 'A valid checkpoint that you saved shows that no earlier entry has since been changed, inserted or removed, even by someone with access to the database.',
  },
  provesOrigin: {
    fr: 'La signature du point de contrôle montre qu’il a été créé avec la clé de ce site. Cette clé est conservée hors de la base de données.',
    en: 'The checkpoint’s signature shows that it was made with this site’s key. This key is kept outside the database.',
  },
  limits: { fr: 'Ce que la vérification ne prouve pas', en: 'What verification does not prove' },
  limitTruth: {
    fr: 'Elle ne prouve pas que les informations sont exactes ou complètes. Une erreur de saisie n’est pas détectée.',
    en: 'It does not prove that the information is accurate or complete. Data entry errors are not detected.',
  },
  limitRecent: {
    fr: 'Elle ne prouve pas que les lignes écrites après votre point de contrôle sont intactes. Une personne ayant accès en écriture à la base de données peut les modifier et recalculer les codes de contrôle.',
    en: 'It does not prove that entries added after your checkpoint are intact. Anyone with write access to the database can change them and recalculate the check codes.',
  },
  limitDates: {
    fr: 'Elle ne prouve pas que les dates sont exactes : elles viennent de l’horloge du serveur. Un horodatage extérieur montre seulement qu’une ligne existait déjà à la date de cet horodatage.',
    en: 'It does not prove that dates are correct: they come from the server’s clock. An external timestamp only shows that an entry already existed on the date of the timestamp.',
  },
  limitServer: {
    fr: 'Elle ne prouve pas que les réponses de ce serveur sont fiables. Pour une vérification indépendante, un auditeur restaure une sauvegarde sur sa propre machine et lance :',
    en: 'It does not prove that this server’s responses can be trusted. For an independent check, an auditor restores a backup on their own machine and runs:',
  },
  command: { fr: 'totem verify --checkpoint FICHIER', en: 'totem verify --checkpoint FILE' },
  keys: { fr: 'Clés publiques', en: 'Public keys' },
  keysFile: { fr: 'Les clés publiques (JSON)', en: 'The public keys (JSON)' },
  key: { fr: 'Clé', en: 'Key' },
  created: { fr: 'Créée le', en: 'Created' },
  state: { fr: 'État', en: 'Status' },
  active: { fr: () => 'active', en: () => 'active' },
  retired: { fr: (when: string) => `remplacée le ${when}`, en: (when: string) => `retired on ${when}` },
  compromised: {
    fr: (when: string) => `compromise depuis le ${when}`,
    en: (when: string) => `compromised since ${when}`,
  },
  timestamps: { fr: 'Horodatages extérieurs', en: 'External timestamps' },
  noTimestamps: {
    fr: 'Aucune autorité extérieure n’a horodaté ce journal.',
    en: 'No external authority has timestamped this audit log.',
  },
  unstamped: {
    fr: (seq: string) => `Les lignes postérieures à la ligne n° ${seq} ne sont pas encore horodatées.`,
    en: (seq: string) => `Entries after no. ${seq} are not timestamped yet.`,
  },
  timestampsNote: {
    fr: 'Derniers horodatages, un par jour au plus. Les jours sans horodatage ne sont pas listés. Totem ne vérifie pas la signature de l’autorité : faites-le avec « openssl ts -verify » et son certificat.',
    en: 'This list shows the latest timestamps, at most one a day. Days with no timestamp are not listed. Totem does not check the authority’s signature. To check it yourself, use “openssl ts -verify” with the authority’s certificate.',
  },
  when: { fr: 'Date', en: 'Date' },
  authority: { fr: 'Autorité', en: 'Authority' },
  hash: { fr: 'Code de contrôle', en: 'Check code' },
  token: { fr: 'Jeton RFC 3161', en: 'RFC 3161 token' },
  row: { fr: (seq: string) => `Ligne ${seq}`, en: (seq: string) => `Entry ${seq}` },
} as const;
