export const mapSettingsWords = {
  title: { fr: 'Réglages de la carte', en: 'Map settings' },
  lead: {
    fr: 'Même hors ligne, les communes sont placées sur la carte. Les services publics en ligne ajoutent leurs contours, un fond de carte et la recherche d’adresses.',
    en: 'Towns appear on the map even offline. The public online services add town boundaries, a base map and address search.',
  },
  online: {
    fr: 'Utiliser les services en ligne de l’État',
    en: 'Use the French government’s online services',
  },
  onlineHint: {
    fr: (contours: string, ign: string) =>
      `À chaque enregistrement, le serveur demande les contours manquants à ${contours}. Les adresses recherchées sont envoyées à ${ign}. Ce service fournit aussi le fond de carte : il reçoit donc l’adresse IP de chaque visiteur de la carte.`,
    en: (contours: string, ign: string) =>
      `Each time you save, the server requests any missing boundaries from ${contours}. Addresses that you look up are sent to ${ign}. That service also supplies the base map, so it receives the IP address of everyone who views the map.`,
  },
  unavailable: {
    fr: 'Cette installation ne contacte aucun service en ligne.',
    en: 'This installation contacts no online service.',
  },
  on: { fr: 'Les services en ligne sont activés.', en: 'The online services are on.' },
  off: { fr: 'Les services en ligne sont désactivés.', en: 'The online services are off.' },
  state: {
    fr: (all: number, contours: number, approximate: number) =>
      `Communes de la carte : ${all}. Avec un contour : ${contours}. Avec une position approximative : ${approximate}.`,
    en: (all: number, contours: number, approximate: number) =>
      `Towns on the map: ${all}. With a boundary: ${contours}. At an approximate position: ${approximate}.`,
  },
  upload: { fr: 'Importer un fichier de contours', en: 'Import a boundary file' },
} as const;

/** `{text}` is the host that was asked. */
export const contourFetchRefusals = {
  REMOTE_DOWN: {
    fr: 'Le réglage est enregistré, mais {text} ne répond pas : des contours manquent. Enregistrez à nouveau plus tard.',
    en: 'The setting is saved, but {text} is not responding: some boundaries are missing. Save again later.',
  },
  REMOTE_SLOW: {
    fr: 'Le réglage est enregistré, mais {text} met trop de temps à répondre : des contours manquent. Enregistrez à nouveau plus tard.',
    en: 'The setting is saved, but {text} is taking too long to respond, so some boundaries are missing. Save again later.',
  },
  REMOTE_BUSY: {
    fr: 'Le réglage est enregistré, mais {text} reçoit trop de demandes : des contours manquent. Enregistrez à nouveau dans une minute.',
    en: 'The setting is saved, but {text} is getting too many requests: some boundaries are missing. Save again in a minute.',
  },
  REMOTE_NONSENSE: {
    fr: 'Le réglage est enregistré, mais la réponse de {text} ne contient pas les contours demandés. Réessayez plus tard, ou importez un fichier.',
    en: 'The setting is saved, but the answer from {text} does not contain the requested boundaries. Try again later, or import a file.',
  },
} as const;

export const addressWords = {
  title: {
    fr: 'Placer des organisations sur la carte d’après leur adresse',
    en: 'Locate organisations by address',
  },
  lead: {
    fr: 'Le service de géocodage de l’IGN cherche chaque adresse. La position trouvée est publique : n’indiquez pas le domicile d’une personne.',
    en: 'IGN’s geocoding service looks up each address. The resulting location is public, so do not enter anyone’s home address.',
  },
  addresses: { fr: 'Organisations et adresses', en: 'Organisations and addresses' },
  hint: {
    fr: (most: number) =>
      `Une ligne par organisation, ${most} au plus : « Nom ; 12 rue Ampère », ou deux colonnes copiées d’un tableur. Pour retirer une position de la carte, saisissez seulement « Nom ; ».`,
    en: (most: number) =>
      `One line per organisation, up to ${most}: “Name; 12 rue Ampère”, or two columns copied from a spreadsheet. Enter “Name;” on its own to remove the map location.`,
  },
  button: { fr: 'Chercher les adresses', en: 'Look up the addresses' },
  done: { fr: 'Dernières organisations placées', en: 'Organisations recently added to the map' },
  actor: { fr: 'Organisation', en: 'Organisation' },
  matched: { fr: 'Adresse trouvée', en: 'Address found' },
} as const;

export const addressRefusals = {
  OFFLINE: {
    fr: 'Activez d’abord les services en ligne dans les réglages de la carte.',
    en: 'First turn on the online services in the map settings.',
  },
  TOO_MANY_ADDRESSES: {
    fr: 'Saisissez au plus {text} lignes à la fois.',
    en: 'Enter at most {text} lines at a time.',
  },
  ADDRESS_INVALID: {
    fr: '{text} : écrivez le nom, un point-virgule, puis une adresse de 3 à 200 caractères.',
    en: '{text}: write the name, a semicolon, then an address of 3 to 200 characters.',
  },
  ACTOR_UNKNOWN: {
    fr: '{text} : aucune organisation de l’annuaire ne porte ce nom.',
    en: '{text}: no listed organisation has this name.',
  },
  ACTOR_AMBIGUOUS: {
    fr: '{text} : plusieurs organisations portent ce nom. Remplacez le nom par la fin du lien de la page voulue, comme /algolab-2.',
    en: '{text}: several organisations have this name. Replace the name with the end of the page’s link, such as /algolab-2.',
  },
  ADDRESS_NOT_FOUND: {
    fr: '{text} : adresse introuvable. Vérifiez le numéro et la rue.',
    en: '{text}: address not found. Check the number and the street.',
  },
  ADDRESS_ELSEWHERE: {
    fr: 'L’adresse trouvée n’est pas dans la commune de l’organisation : {text}.',
    en: 'The address found is not in the organisation’s town: {text}.',
  },
  REMOTE_DOWN: {
    fr: '{text} ne répond pas. Les positions déjà trouvées sont enregistrées. Renvoyez la liste plus tard.',
    en: '{text} is not responding. The locations already found have been saved. Submit the list again later.',
  },
  REMOTE_SLOW: {
    fr: '{text} met trop de temps à répondre. Les positions déjà trouvées sont enregistrées. Renvoyez la liste plus tard.',
    en: '{text} is taking too long to respond. The locations already found have been saved. Submit the list again later.',
  },
  REMOTE_BUSY: {
    fr: '{text} reçoit trop de demandes. Les positions déjà trouvées sont enregistrées. Renvoyez la liste dans une minute.',
    en: '{text} is receiving too many requests. The locations already found have been saved. Submit the list again in a minute.',
  },
  REMOTE_NONSENSE: {
    fr: 'La réponse de {text} est illisible. Les positions déjà trouvées sont enregistrées. Renvoyez la liste plus tard.',
    en: 'The response from {text} could not be read. The locations already found have been saved. Submit the list again later.',
  },
} as const;
