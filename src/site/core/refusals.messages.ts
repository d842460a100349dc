import { perimeterRefusals } from '#register/public.ts';

/** Why a form of the site is refused. */
export const siteRefusals = {
  ...perimeterRefusals,
  HTML_IN_TEXT: {
    fr: 'Le HTML n’est pas accepté : retirez « {text} » et les autres balises.',
    en: 'HTML is not accepted: remove "{text}" and any other tag.',
  },
  LINK_INVALID: {
    fr: '« {text} » n’est pas un lien valide : commencez par /, https://, mailto: ou tel:.',
    en: '"{text}" is not a valid link: start with /, https://, mailto: or tel:.',
  },
  URL_INVALID: {
    fr: 'L’adresse doit commencer par http:// ou https://.',
    en: 'The link must start with http:// or https://.',
  },
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 31/12/2026, 12/2026 ou 2026.',
    en: 'Enter a date, for example 31/12/2026, 12/2026 or 2026.',
  },
  LINE_NOT_URL: {
    fr: '« {text} » n’est pas une adresse web. Collez le lien de votre page.',
    en: '“{text}” is not a web address. Paste the link to your page.',
  },
  TOO_MANY_LINKS: { fr: 'Saisissez {text} liens au plus.', en: 'Enter {text} links or fewer.' },
  TOO_MANY_SECTIONS: {
    fr: 'Une page a {text} sections au plus. Retirez-en une, ou créez une autre page.',
    en: 'A page has {text} sections at most. Remove one, or create another page.',
  },
  PAGE_TOO_LONG: {
    fr: 'Les textes d’une page comptent {text} caractères au plus. Raccourcissez-les, ou créez une autre page.',
    en: 'The texts of a page have {text} characters at most. Shorten them, or create another page.',
  },
  ACTOR_UNKNOWN: {
    fr: 'Introuvable dans l’annuaire : {text}. Collez le lien de la page.',
    en: 'Not found in the directory: {text}. Paste the link to the page.',
  },
  CHANGED_MEANWHILE: {
    fr: 'Quelqu’un a modifié ce contenu entre-temps. Votre saisie est ci-dessous : enregistrez à nouveau pour remplacer la version de cette personne.',
    en: 'Somebody changed this in the meantime. What you typed is below: save again to replace their version.',
  },
  SOURCE_INCOMPLETE: { fr: 'Donnez un titre à cette source.', en: 'Give this source a title.' },
  POST_ADDRESS_TAKEN: {
    fr: 'Cette adresse mène déjà ailleurs sur le site. Saisissez-en une autre.',
    en: 'This address already leads elsewhere on the site. Enter a different one.',
  },
  PAGE_ADDRESS_INVALID: {
    fr: 'Saisissez une adresse avec des lettres ou des chiffres, par exemple notre-equipe.',
    en: 'Enter an address with letters or digits, for example our-team.',
  },
  SLUG_TAKEN: {
    fr: 'Une actualité porte déjà ce titre. Choisissez-en un autre.',
    en: 'A post already has this title. Choose a different one.',
  },
  COLOUR_INVALID: {
    fr: 'Saisissez un code de couleur, par exemple #0b5c8a.',
    en: 'Enter a colour code, for example #0b5c8a.',
  },
  COLOUR_CONTRAST: {
    fr: 'Cette couleur est trop claire pour du texte. Gardez la teinte proposée ({text}), ou choisissez une autre couleur.',
    en: 'This colour is too light for text. Keep the suggested shade ({text}), or choose another colour.',
  },
  FILE_TOO_LARGE: {
    fr: 'Ce logo est trop lourd : 40 Mo au plus en PNG ou en JPEG, 500 ko en SVG.',
    en: 'This logo is too large: 40 MB at most as PNG or JPEG, 500 kB as SVG.',
  },
  FILE_TYPE_NOT_ALLOWED: {
    fr: 'Choisissez un fichier PNG, JPEG ou SVG.',
    en: 'Choose a PNG, JPEG or SVG file.',
  },
  LOGO_SCRIPT: {
    fr: 'Ce logo contient un script ou du contenu actif. Exportez-le en PNG ou en SVG simple.',
    en: 'This logo contains a script or active content. Export it as PNG or plain SVG.',
  },
  LOGO_EXTERNAL: {
    fr: 'Ce logo fait appel à d’autres fichiers ou à des entités XML. Exportez-le en PNG ou en SVG simple.',
    en: 'This logo relies on other files or on XML entities. Export it as PNG or plain SVG.',
  },
  LOGO_UNREADABLE: {
    fr: 'Ce fichier n’est pas une image lisible. Exportez-le de nouveau.',
    en: 'This file is not a readable image. Export it again.',
  },
  LOGO_DIMENSIONS: {
    fr: 'Ce logo est trop grand : 5 000 pixels de côté au plus.',
    en: 'This logo is too big: at most 5,000 pixels wide or high.',
  },
  NOTHING_RUN: {
    fr: 'Cochez au moins une case : une candidature, un territoire, un programme ou un conseil.',
    en: 'Tick at least one box: an application, a territory, a programme or a council.',
  },
  PERIMETER_NEEDED: {
    fr: 'Indiquez le territoire qui candidate. Sans lui, Totem ne peut ni le compter ni le classer.',
    en: 'Enter the territory that is applying. Without it, Totem can neither count it nor rank it.',
  },
  PERIMETER_UNUSED: {
    fr: 'Pour indiquer un périmètre, cochez une candidature ou un territoire. Sinon, videz ce champ.',
    en: 'To set an area, tick an application or a territory. Otherwise, clear this field.',
  },
  ZONE_TOO_EARLY: {
    fr: 'Dans ce fuseau horaire, votre rôle ne commence que demain : vous perdriez votre accès. Réessayez après minuit, heure de ce fuseau.',
    en: 'In this time zone, your role does not start until tomorrow, so you would lose access. Try again after midnight in that time zone.',
  },
  ALREADY_SET_UP: {
    fr: 'Ce site est déjà installé : le lien ne sert qu’une fois, et rien de plus n’a été enregistré. Connectez-vous, ou demandez une invitation à la personne qui l’a installé.',
    en: 'This site is already set up, so your entries were not saved. The set-up link works only once. Sign in, or ask the person who set up the site for an invitation.',
  },
  LINK_UNKNOWN: {
    fr: 'Ce lien est incomplet ou a été remplacé. Ouvrez celui que Totem a affiché à son dernier démarrage.',
    en: 'This link is incomplete or was replaced. Open the one that Totem displayed when it last started.',
  },
} as const;
