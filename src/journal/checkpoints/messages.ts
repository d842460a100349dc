export const checkpointWords = {
  title: { fr: 'Points de contrôle', en: 'Checkpoints' },
  lead: {
    fr: 'Un point de contrôle est l’empreinte de tout le journal à un instant donné, signée par cette instance. Gardez-en un : il montrera plus tard si le passé a été modifié. Les récépissés et les actes en portent un.',
    en: 'A checkpoint is the hash of the whole journal at one moment, signed by this instance. Keep one: it will later show whether the past was changed. Receipts and decisions include one.',
  },
  current: { fr: 'Garder le point de contrôle actuel', en: 'Keep the current checkpoint' },
  download: { fr: 'Télécharger le point de contrôle', en: 'Download the checkpoint' },
  noKey: {
    fr: 'Ce serveur n’a pas sa clé de signature et ne peut pas signer de point de contrôle pour l’instant. Ceux qui ont été gardés se vérifient toujours.',
    en: 'This server does not have its signing key and cannot sign a checkpoint for now. Saved ones can still be checked.',
  },
  check: { fr: 'Vérifier un point de contrôle', en: 'Check a checkpoint' },
  line: { fr: 'Ligne imprimée sur un récépissé ou un acte', en: 'Line printed on a receipt or a decision' },
  lineHint: {
    fr: 'Elle commence par « totem1 ». Les retours à la ligne ne gênent pas.',
    en: 'It starts with “totem1”. Line breaks do not matter.',
  },
  file: { fr: 'Ou le fichier téléchargé', en: 'Or the downloaded file' },
  fileHint: { fr: 'S’il y a un fichier, la ligne est ignorée.', en: 'With a file, the line is ignored.' },
  submit: { fr: 'Vérifier', en: 'Check' },
  proves: { fr: 'Ce que cela prouve', en: 'What this proves' },
  provesChain: {
    fr: 'Recalculer la chaîne montre que chaque ligne du journal s’accorde avec la précédente.',
    en: 'Recomputing the chain shows that each row of the journal agrees with the one before.',
  },
  provesPast: {
    fr: 'Un point de contrôle valide, que vous avez gardé, montre qu’aucune ligne écrite avant lui n’a été modifiée, insérée ou retirée depuis, même par qui peut écrire dans la base.',
    en: 'A valid checkpoint that you kept shows that no row written before it has since been changed, inserted or removed, even by somebody who can write to the database.',
  },
  provesOrigin: {
    fr: 'Sa signature montre qu’il a été fait avec la clé de cette instance, qui n’est pas dans la base de données.',
    en: 'Its signature shows that it was made with this instance’s key, which is not in the database.',
  },
  limits: { fr: 'Ce que cela ne prouve pas', en: 'What this does not prove' },
  limitTruth: {
    fr: 'Que ce qui est écrit est vrai ou complet : un chiffre faux dès sa saisie reste faux.',
    en: 'That what was recorded is true or complete: a figure that was wrong when entered stays wrong.',
  },
  limitRecent: {
    fr: 'Que les lignes écrites après votre point de contrôle sont intactes : qui peut écrire dans la base peut les modifier et recalculer la chaîne.',
    en: 'That rows written after your checkpoint are intact: whoever can write to the database can change them and recompute the chain.',
  },
  limitDates: {
    fr: 'Que les dates sont exactes : ce sont celles de l’horloge du serveur. Un horodatage extérieur montre seulement qu’une ligne existait à sa date.',
    en: 'That dates are right: they come from the server’s clock. An outside timestamp shows only that a row existed by its date.',
  },
  limitServer: {
    fr: 'Que ce serveur répond honnêtement. Pour ne pas dépendre de lui, un auditeur restaure une sauvegarde sur sa propre machine et lance :',
    en: 'That this server answers honestly. To avoid relying on it, an auditor restores a backup on their own machine and runs:',
  },
  command: { fr: 'totem verify --checkpoint FICHIER', en: 'totem verify --checkpoint FILE' },
  keys: { fr: 'Clés publiques', en: 'Public keys' },
  keysFile: { fr: 'Les clés publiques (JSON)', en: 'The public keys (JSON)' },
  key: { fr: 'Clé', en: 'Key' },
  created: { fr: 'Créée le', en: 'Created' },
  state: { fr: 'État', en: 'State' },
  active: { fr: () => 'active', en: () => 'active' },
  retired: { fr: (when: string) => `remplacée le ${when}`, en: (when: string) => `retired on ${when}` },
  compromised: {
    fr: (when: string) => `compromise depuis le ${when}`,
    en: (when: string) => `compromised since ${when}`,
  },
  timestamps: { fr: 'Horodatages extérieurs', en: 'External timestamps' },
  noTimestamps: {
    fr: 'Aucune autorité extérieure n’a horodaté ce journal.',
    en: 'No external authority has timestamped this journal.',
  },
  unstamped: {
    fr: (seq: string) => `Les lignes après la n° ${seq} ne sont pas encore horodatées.`,
    en: (seq: string) => `Rows after no. ${seq} are not timestamped yet.`,
  },
  timestampsNote: {
    fr: 'Les plus récents, un par jour au plus ; un jour absent n’en a pas. Totem ne vérifie pas la signature de l’autorité : faites-le avec « openssl ts -verify » et son certificat.',
    en: 'The latest, at most one a day; a missing day has none. Totem does not check the authority’s signature: do so with “openssl ts -verify” and its certificate.',
  },
  when: { fr: 'Quand', en: 'When' },
  authority: { fr: 'Autorité', en: 'Authority' },
  hash: { fr: 'Empreinte', en: 'Hash' },
  token: { fr: 'Jeton RFC 3161', en: 'RFC 3161 token' },
  row: { fr: (seq: string) => `Ligne ${seq}`, en: (seq: string) => `Row ${seq}` },
} as const;
