import { formatNumber } from '#kit/base/numbers.ts';
import { batchRefusals } from './messages.ts';

export const downloadWords = {
  title: { fr: 'Depuis les adresses de vos listes', en: 'From the addresses in your lists' },
  fromFiles: { fr: 'Depuis vos fichiers', en: 'From your files' },
  lead: {
    fr: 'Totem télécharge le logo des organisations qui n’en ont pas, 5 000 au plus à la fois. Vous les verrez avant de les publier. Vérifiez que vous avez le droit de les afficher.',
    en: 'Totem downloads the logos of organisations that have none, up to 5,000 at a time. You will see them before they are published. Check that you are allowed to show them.',
  },
  columns: { fr: 'Colonnes qui contiennent l’adresse du logo', en: 'Columns that hold the logo’s address' },
  column: {
    fr: (name: string, count: number) => `${name} (adresses : ${formatNumber(count, 'fr')})`,
    en: (name: string, count: number) => `${name} (addresses: ${formatNumber(count, 'en')})`,
  },
  download: { fr: 'Télécharger les logos', en: 'Download the logos' },
  offer: {
    fr: 'Vos listes donnent l’adresse de logos qui ne sont pas encore affichés.',
    en: 'Your lists give the addresses of logos that are not shown yet.',
  },
  previewLead: {
    fr: (done: number, all: number) =>
      `Logos téléchargés : ${formatNumber(done, 'fr')} sur ${formatNumber(all, 'fr')}. Aucun logo existant ne sera remplacé.`,
    en: (done: number, all: number) =>
      `Logos downloaded: ${formatNumber(done, 'en')} of ${formatNumber(all, 'en')}. No existing logo will be replaced.`,
  },
  nothing: { fr: 'Aucun logo n’a pu être téléchargé.', en: 'No logo could be downloaded.' },
  repeated: {
    fr: (count: number) =>
      `Publier aussi cette image, donnée pour ${formatNumber(count, 'fr')} organisations`,
    en: (count: number) => `Also publish this image, given for ${formatNumber(count, 'en')} organisations`,
  },
  repeatedHint: {
    fr: 'C’est probablement l’image par défaut du site d’origine.',
    en: 'It is probably the default image of the site that it comes from.',
  },
  downloaded: { fr: 'Logos téléchargés', en: 'Downloaded logos' },
  downloadedHint: {
    fr: 'Une fois les logos publiés, cliquez sur un nom pour changer ou retirer le sien.',
    en: 'Once the logos are published, click a name to change or remove its logo.',
  },
  failed: { fr: 'Logos non téléchargés', en: 'Logos not downloaded' },
  organisation: { fr: 'Organisation', en: 'Organisation' },
  address: { fr: 'Adresse', en: 'Address' },
  reason: { fr: 'Motif', en: 'Reason' },
} as const;

export const downloadRefusals = {
  NO_ADDRESS: {
    fr: 'Cochez une colonne qui contient l’adresse du logo d’une organisation qui n’en a pas.',
    en: 'Tick a column that holds a logo’s address for an organisation that has no logo.',
  },
} as const;

export const downloadFaults = {
  NOT_ALLOWED: {
    fr: 'Cette adresse, ou celle vers laquelle elle redirige, est incorrecte, locale ou privée.',
    en: 'This address, or the one that it redirects to, is invalid, local or private.',
  },
  UNREACHABLE: { fr: 'Le site est injoignable.', en: 'The site cannot be reached.' },
  CERTIFICATE: { fr: 'La connexion sécurisée a échoué.', en: 'The secure connection failed.' },
  TOO_SLOW: { fr: 'Le site n’a pas répondu à temps.', en: 'The site did not answer in time.' },
  GONE: { fr: 'Il n’y a pas d’image à cette adresse.', en: 'There is no image at this address.' },
  HTTP_ERROR: {
    fr: 'Le site a répondu par un refus ou une erreur.',
    en: 'The site answered with a refusal or an error.',
  },
  REDIRECTS: { fr: 'Cette adresse redirige trop de fois.', en: 'This address redirects too many times.' },
  COMPRESSED: {
    fr: 'Le site envoie une réponse compressée, que Totem n’ouvre pas. Envoyez l’image vous-même.',
    en: 'The site sends a compressed answer, which Totem does not open. Upload the image yourself.',
  },
  TOO_HEAVY: batchRefusals.TOO_HEAVY,
  HOST_SKIPPED: {
    fr: 'Ce site a échoué dix fois de suite et n’a plus été appelé. Réessayez plus tard.',
    en: 'This site failed ten times in a row and was not called again. Try again later.',
  },
  OUT_OF_TIME: {
    fr: 'Le téléchargement s’est arrêté après 20 minutes. Publiez ces logos, puis relancez-le.',
    en: 'The download stopped after 20 minutes. Publish these logos, then start it again.',
  },
} as const;
