import type { Said } from '#kit/base/i18n.ts';
import { actorFieldNames } from '../actors/fields.messages.ts';
import { siteWords } from '../links/messages.ts';
import type { CorrectedField } from './corrections.rules.ts';

/** What somebody who claims a profile reads, from the address to the answer. */
export const claimWords = {
  title: {
    fr: (name: string) => `Corriger ou revendiquer la page : ${name}`,
    en: (name: string) => `Correct or claim the page: ${name}`,
  },
  lead: {
    fr: 'Vous travaillez pour cette organisation ? Corrigez sa page, confirmez-la ou demandez son retrait. L’équipe du territoire examine votre demande et vous répond.',
    en: 'Do you work for this organisation? You can correct its page, confirm it or ask for its removal. The territory’s team will review your request and reply.',
  },
  linkByHand: {
    fr: 'Saisissez votre adresse, puis demandez votre lien personnel à l’équipe.',
    en: 'Enter your address, then ask the team for your personal link.',
  },
  own: {
    fr: (domain: string) =>
      `Saisissez une adresse électronique du domaine ${domain}, celui du site affiché sur la page. Vous y recevrez un lien personnel.`,
    en: (domain: string) =>
      `Enter an e-mail address at ${domain}, the domain of the website shown on the page. We will send a personal link to it.`,
  },
  noneTitle: { fr: 'Écrivez à l’équipe', en: 'Write to the team' },
  none: {
    fr: 'Cette page n’indique pas de site propre à l’organisation. Saisissez votre adresse : vous recevrez un lien pour écrire à l’équipe du territoire, qui vérifiera votre identité.',
    en: 'This page does not list the organisation’s own website. Enter your e-mail address to receive a link for contacting the territory’s team, who will verify your identity.',
  },
  email: { fr: 'Votre adresse électronique', en: 'Your e-mail address' },
  emailHint: {
    fr: (domain: string) => `Par exemple contact@${domain}.`,
    en: (domain: string) => `For example, contact@${domain}.`,
  },
  known: {
    fr: 'J’utilise un autre domaine, et l’équipe me connaît déjà',
    en: 'I use another domain, and the team already knows me',
  },
  knownHint: {
    fr: 'Le lien n’est envoyé que si vous figurez parmi les contacts de cette organisation. Sinon, demandez à l’équipe de vous inviter.',
    en: 'The link is sent only if you are among this organisation’s contacts. Otherwise, ask the team to invite you.',
  },
  privacy: {
    fr: 'Seule l’équipe du territoire voit votre adresse. Cette adresse est effacée dès que l’équipe vous a répondu. Si vous n’envoyez pas de demande, elle est effacée à l’expiration du lien (7 jours).',
    en: 'Only the territory’s team sees your address. It is deleted once the team replies or, if you do not send a request, when the link expires (after 7 days).',
  },
  ask: { fr: 'Recevoir un lien personnel', en: 'Send me a personal link' },
  EMAIL_REQUIRED: { fr: 'Saisissez votre adresse électronique.', en: 'Enter your e-mail address.' },
  EMAIL_INVALID: {
    fr: 'Saisissez une seule adresse électronique, par exemple nom@exemple.fr.',
    en: 'Enter one e-mail address, such as name@example.org.',
  },
  DOMAIN_DIFFERS: {
    fr: 'Cette adresse ne correspond pas au domaine du site affiché sur la page. Saisissez une adresse de ce domaine, ou cochez la case si l’équipe connaît déjà la vôtre.',
    en: 'This address does not match the domain of the website shown on the page. Enter an address at that domain, or tick the box if the team already knows yours.',
  },
  MAILBOX_LIMIT: {
    fr: 'Trop de liens ont été demandés pour cette adresse en 24 heures. Vous pouvez utiliser un lien déjà reçu.',
    en: 'Too many links were requested for this e-mail address in 24 hours. You can use a link that you have received.',
  },
  sentTitle: { fr: 'Consultez votre messagerie', en: 'Check your e-mail' },
  sent: {
    fr: 'Si cette adresse est acceptée pour cette page, un lien vous a été envoyé. Il est valable 7 jours, pour une seule demande. Si vous ne recevez rien, vérifiez vos courriers indésirables ou réessayez demain : le nombre de liens par jour est limité.',
    en: 'If this address is accepted for this page, we have sent you a link. It is valid for 7 days and can be used for one request. If nothing arrives, check your spam folder or try again tomorrow: the number of links per day is limited.',
  },
  notSentTitle: { fr: 'Demande enregistrée', en: 'Request recorded' },
  notSent: {
    fr: 'Demandez votre lien à l’équipe du territoire. Il est valable 7 jours, pour une seule demande.',
    en: 'Ask the territory’s team for your link. It is valid for 7 days and can be used for one request.',
  },
  back: { fr: 'Revenir à la page', en: 'Back to the page' },
  again: { fr: 'Demander un nouveau lien', en: 'Ask for a new link' },
  unknownTitle: { fr: 'Ce lien n’existe pas', en: 'This link does not exist' },
  unknownText: {
    fr: 'Le lien est peut-être incomplet. Copiez-le en entier depuis le message.',
    en: 'The link may be incomplete. Copy the whole link from the message.',
  },
  expiredTitle: { fr: 'Ce lien a expiré', en: 'This link has expired' },
  expiredText: {
    fr: 'Ce lien était valable 7 jours. Demandez-en un autre depuis la page.',
    en: 'This link was valid for 7 days. Ask for a new one from the page.',
  },
  usedTitle: { fr: 'Votre demande a été envoyée', en: 'Your request has been sent' },
  usedText: {
    fr: (day: string) =>
      `Envoyée le ${day}. L’équipe du territoire va l’examiner. Pour faire une autre demande, demandez un nouveau lien.`,
    en: (day: string) =>
      `Sent on ${day}. The territory’s team will review it. To send another request, ask for a new link.`,
  },
  goneTitle: {
    fr: 'Cette organisation a été retirée de l’annuaire',
    en: 'This organisation has been removed from the directory',
  },
  goneText: { fr: 'Il n’y a plus rien à corriger.', en: 'There is nothing left to correct.' },
  formTitle: {
    fr: (name: string) => `Votre demande sur la page : ${name}`,
    en: (name: string) => `Your request about the page: ${name}`,
  },
  formLead: {
    fr: 'Choisissez l’une des trois demandes ci-dessous. La page ne change pas avant la réponse de l’équipe.',
    en: 'Choose one of the three requests below. The page does not change until the team replies.',
  },
  seeSelection: {
    fr: 'Voir votre résultat dans la sélection des champions',
    en: 'See your result in the champion selection',
  },
  proposeLogo: {
    fr: 'Proposer un logo avant d’envoyer votre demande',
    en: 'Suggest a logo before you send your request',
  },
  proposeFacts: {
    fr: 'Proposer ou contester une levée de fonds, un chiffre ou un bureau avant d’envoyer votre demande',
    en: 'Suggest or dispute a funding round, figure or office before you send your request',
  },
  exactTitle: { fr: 'Tout est exact', en: 'Everything is correct' },
  exactText: {
    fr: 'Confirmez que les informations de la page sont à jour.',
    en: 'Confirm that the information on the page is up to date.',
  },
  exact: { fr: 'Confirmer que tout est exact', en: 'Confirm that everything is correct' },
  correctTitle: { fr: 'Corriger des informations', en: 'Correct the page' },
  correctText: {
    fr: 'Modifiez ce qui a changé. Videz un champ pour retirer l’information.',
    en: 'Edit what has changed. Empty a field to remove its information.',
  },
  summaryHint: {
    fr: 'Ce que vous faites, pour qui, en deux ou trois phrases.',
    en: 'What you do and for whom, in two or three sentences.',
  },
  links: { fr: 'Autres liens', en: 'Other links' },
  linksHint: {
    fr: 'LinkedIn, offres d’emploi, presse… Une adresse par ligne, cinq au plus.',
    en: 'LinkedIn, jobs, press… One address per line, five at most.',
  },
  LINKS_INVALID: {
    fr: 'Saisissez cinq adresses au plus, une par ligne, par exemple https://exemple.fr/emplois.',
    en: 'Enter at most five addresses, one per line, such as https://exemple.fr/jobs.',
  },
  more: { fr: 'Autres informations', en: 'More details' },
  ownSectors: {
    fr: (text: string) =>
      `Votre page affiche aussi ces domaines, que seule l’équipe du territoire peut modifier : ${text}.`,
    en: (text: string) =>
      `Your page also shows these sectors, which only the territory’s team can change: ${text}.`,
  },
  added: {
    fr: (text: string) => `Affichés : ${text}. Votre saisie sera ajoutée à cette liste.`,
    en: (text: string) => `Shown: ${text}. What you enter will be added.`,
  },
  remove: {
    fr: (field: string, text: string) => `${field} : retirer « ${text} »`,
    en: (field: string, text: string) => `${field}: remove "${text}"`,
  },
  toRemove: { fr: 'Information inexacte ou périmée', en: 'Wrong or out of date' },
  GIVEN_AND_REMOVED: {
    fr: 'Saisissez une autre valeur ou cochez la case, mais pas les deux.',
    en: 'Enter another value or tick the box, but not both.',
  },
  unchanged: { fr: 'Ne rien changer', en: 'No change' },
  postcode: { fr: 'Code postal', en: 'Postcode' },
  postcodeHint: siteWords.postcodeHint,
  reason: { fr: 'Motif ou commentaire', en: 'Reason or comment' },
  reasonHint: {
    fr: 'Visible seulement par l’équipe. N’indiquez pas de données personnelles. 2 000 caractères au plus.',
    en: 'Only the team sees this. Do not include personal data. 2,000 characters at most.',
  },
  send: { fr: 'Envoyer ces corrections', en: 'Send these corrections' },
  withdrawTitle: { fr: 'Quitter l’annuaire', en: 'Leave the directory' },
  withdrawText: {
    fr: 'L’organisation ne sera plus affichée ni exportée, et aucun import ne la recréera. Les versions de l’annuaire déjà publiées ne changent pas.',
    en: 'The organisation will no longer be shown or exported, and no import will add it again. Versions of the directory already published do not change.',
  },
  withdrawReason: { fr: 'Pourquoi demandez-vous ce retrait ?', en: 'Why do you want it removed?' },
  withdraw: { fr: 'Demander le retrait de l’annuaire', en: 'Ask to be removed from the directory' },
  NOTHING_CHANGED: {
    fr: 'Vous n’avez rien modifié. Si la page est à jour, utilisez « Tout est exact ».',
    en: 'You have not changed anything. If the page is up to date, use "Everything is correct".',
  },
  TEXT_TOO_LONG: {
    fr: 'Trop long : 300 caractères au plus, 2 000 pour un résumé ou un motif.',
    en: 'Too long: 300 characters at most, 2,000 for a summary or a reason.',
  },
  NAME_INVALID: {
    fr: 'Saisissez le nom de l’organisation, sans adresse ni phrase.',
    en: 'Enter the organisation’s name, not an address or a sentence.',
  },
  CODE_UNKNOWN: { fr: 'Choisissez dans la liste.', en: 'Choose from the list.' },
  SIREN_INVALID: {
    fr: 'Ce n’est pas un SIREN valide. Saisissez ses 9 chiffres, ou les 14 chiffres d’un SIRET.',
    en: 'This SIREN is not valid. Enter its 9 digits, or the 14 digits of a SIRET.',
  },
  SIREN_IS_PERSON: {
    fr: 'Ce SIREN est celui d’un entrepreneur individuel. L’annuaire ne liste pas les personnes physiques. Expliquez votre situation dans le motif.',
    en: 'This SIREN belongs to a sole trader, and the directory does not list individuals. Explain your situation in the reason field.',
  },
  COMMUNE_UNKNOWN: {
    fr: 'Cette commune n’est pas reconnue, ou plusieurs communes portent ce nom. Vérifiez le nom et le code postal. Hors de France, indiquez la ville et le pays.',
    en: 'Town not recognised, or several towns have this name. Check the name and the postcode. Outside France, give the city and the country.',
  },
  COUNTRY_UNKNOWN: {
    fr: 'Pays inconnu. Saisissez son nom ou son code : Allemagne, DE.',
    en: 'Unknown country. Enter its name or its code: Germany, DE.',
  },
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 2024, juin 2024 ou 24/06/2024.',
    en: 'Enter a date, such as 2024, June 2024 or 24/06/2024.',
  },
  POSITION_INVALID: {
    fr: 'Saisissez la latitude puis la longitude, en degrés décimaux : 45.1885, 5.7245.',
    en: 'Enter the latitude then the longitude, in decimal degrees: 45.1885, 5.7245.',
  },
  WEBSITE_INVALID: {
    fr: 'Saisissez l’adresse d’un site, par exemple https://exemple.fr.',
    en: 'Enter a website address, such as https://exemple.fr.',
  },
  CONTACT_IN_SUMMARY: {
    fr: 'Retirez du résumé les adresses électroniques et les numéros de téléphone.',
    en: 'Remove e-mail addresses and phone numbers from the summary.',
  },
  LINK_GONE: {
    fr: 'Ce lien n’est plus valable. Copiez votre texte, puis demandez un nouveau lien depuis la page.',
    en: 'This link is no longer valid. Copy your text, then ask for a new link from the page.',
  },
} as const;

export const correctedFieldNames: Readonly<Record<CorrectedField, Said>> = {
  ...actorFieldNames,
  links: claimWords.links,
};

/** What the messages to an actor say. Plain text, without anything that names a person. */
export const claimMailWords = {
  linkSubject: {
    fr: (name: string) => `Corriger la page « ${name} »`,
    en: (name: string) => `Correct the page "${name}"`,
  },
  linkBody: {
    fr: (name: string, href: string, until: string) =>
      [
        'Bonjour,',
        `Votre adresse a été utilisée pour demander à corriger ou revendiquer la page « ${name} » de l’annuaire du territoire. Pour continuer, ouvrez ce lien :`,
        href,
        `Ce lien est valable jusqu’au ${until}, pour une seule demande. L’équipe du territoire examinera chaque correction et vous répondra à cette adresse.`,
        'Si vous n’avez rien demandé, ignorez ce message. La page ne changera pas et votre adresse sera effacée.',
      ].join('\n\n'),
    en: (name: string, href: string, until: string) =>
      [
        'Hello,',
        `Your e-mail address was entered in a request to correct or claim the page "${name}" in the territory’s directory. To continue, open this link:`,
        href,
        `This link is valid until ${until} and can be used for one request. The territory’s team will review each correction and reply to this address.`,
        'If you did not ask for this, ignore this message. The page will not change, and your address will be erased.',
      ].join('\n\n'),
  },
  answerSubject: {
    fr: (name: string) => `Réponse à votre demande sur la page « ${name} »`,
    en: (name: string) => `Reply to your request about the page "${name}"`,
  },
  answerIntro: {
    fr: (name: string) => `L’équipe du territoire a répondu à votre demande sur la page « ${name} » :`,
    en: (name: string) => `The territory’s team has replied to your request about the page "${name}":`,
  },
  takenOff: {
    fr: (field: string, text: string | null) =>
      `${field}, retirer ${text === null ? 'ce qui est affiché' : `« ${text} »`}`,
    en: (field: string, text: string | null) =>
      `${field}, remove ${text === null ? 'what is shown' : `"${text}"`}`,
  },
  accepted: { fr: (what: string) => `- ${what} : accepté.`, en: (what: string) => `- ${what}: accepted.` },
  amended: {
    fr: (what: string, kept: string) =>
      `- ${what} : modifié par l’équipe, qui ${kept === '' ? 'a laissé ce champ vide' : `a retenu « ${kept} »`}.`,
    en: (what: string, kept: string) =>
      `- ${what}: amended by the team, which ${kept === '' ? 'left it empty' : `kept "${kept}"`}.`,
  },
  refused: {
    fr: (what: string, reason: string) => `- ${what} : refusé. Motif : ${reason}`,
    en: (what: string, reason: string) => `- ${what}: refused. Reason: ${reason}`,
  },
  answerEnd: {
    fr: (href: string) =>
      `La page : ${href}\n\nVotre adresse électronique est effacée après l’envoi de cette réponse. Pour une autre correction, demandez un nouveau lien depuis la page.`,
    en: (href: string) =>
      `View the page: ${href}\n\nYour e-mail address is deleted once this reply is sent. To make another correction, request a new link from the page.`,
  },
  answerEndForCompany: {
    fr: (href: string) => `La page : ${href}`,
    en: (href: string) => `View the page: ${href}`,
  },
  wholeConfirms: { fr: 'Tout est exact', en: 'Everything is correct' },
  wholeWithdraws: { fr: 'Retrait de l’annuaire', en: 'Removal from the directory' },
  hello: { fr: 'Bonjour,', en: 'Hello,' },
} as const;
