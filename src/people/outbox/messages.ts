import type { Said } from '#kit/base/i18n.ts';
import type { MailRemedy } from '#kit/context/mail-failures.ts';
import { signInWords } from '../core/messages.ts';
import type { Failure } from './delivery.rules.ts';

export const mailWords = {
  title: { fr: 'Courriels en échec', en: 'Failed e-mails' },
  lead: {
    fr: 'Les messages que le serveur de courriel n’a pas acceptés. Leur objet et leur texte ne sont pas affichés : ils peuvent être confidentiels.',
    en: 'The messages that the mail server has not accepted. Their subject and text are not shown, as they may be confidential.',
  },
  task: {
    fr: (count: number) => `Examiner ${count} courriel${count > 1 ? 's' : ''} en échec`,
    en: (count: number) => `Review ${count} failed e-mail${count > 1 ? 's' : ''}`,
  },
  delayedTask: {
    fr: (count: number) =>
      `Voir pourquoi ${count} ${count > 1 ? 'courriels sont retardés' : 'courriel est retardé'}`,
    en: (count: number) => `See why ${count} ${count > 1 ? 'e-mails are' : 'e-mail is'} delayed`,
  },
  delayedCaption: {
    fr: (shown: number, all: number) =>
      `Messages retardés, qui partiront automatiquement : ${shown} sur ${all}`,
    en: (shown: number, all: number) =>
      `Delayed messages, which will be sent automatically: ${shown} of ${all}`,
  },
  signInPaused: {
    fr: 'Un lien de connexion risque d’expirer avant d’arriver. Connectez-vous avec une clé d’accès si vous en avez une, ou demandez un lien à la personne qui administre ce site.',
    en: 'A sign-in link may expire before it arrives. Sign in with a passkey if you have one, or ask this site’s administrator for a link.',
  },
  caption: {
    fr: (shown: number, all: number) =>
      `Messages en échec, du plus récent au plus ancien : ${shown} sur ${all}`,
    en: (shown: number, all: number) => `Failed messages, newest first: ${shown} of ${all}`,
  },
  none: { fr: 'Aucun courriel en échec.', en: 'No failed e-mails.' },
  recipient: { fr: 'Destinataire', en: 'Recipient' },
  written: { fr: 'Écrit le', en: 'Created on' },
  cause: { fr: 'Cause', en: 'Cause' },
  next: { fr: 'Prochaine étape', en: 'Next step' },
  retryAt: {
    fr: (at: string) => `Nouvel essai le ${at}.`,
    en: (at: string) => `Next attempt on ${at}.`,
  },
  stopped: {
    fr: 'Aucun nouvel essai automatique n’est prévu.',
    en: 'No more automatic retries are scheduled.',
  },
  interrupted: {
    fr: 'Totem s’est arrêté pendant l’envoi. Le message est peut-être arrivé.',
    en: 'Totem stopped while sending. The message may have arrived.',
  },
  resend: { fr: 'Renvoyer', en: 'Send again' },
  resendAll: { fr: 'Réessayer tous les échecs temporaires', en: 'Retry all temporary failures' },
  resendAllHint: {
    fr: 'À utiliser après une panne ou une correction des réglages. Les refus définitifs et les messages peut-être arrivés ne sont pas renvoyés.',
    en: 'Use this after an outage or a change of settings. It leaves out permanently rejected messages and those that may have arrived.',
  },
  toResend: { fr: 'Messages à renvoyer', en: 'Messages to send again' },
  resendChosen: { fr: 'Renvoyer les messages cochés', en: 'Send the ticked messages again' },
  count: {
    fr: (count: number) => `${count} message${count > 1 ? 's' : ''}`,
    en: (count: number) => `${count} message${count === 1 ? '' : 's'}`,
  },
  paused: { fr: 'L’envoi des courriels est en pause', en: 'Sending is paused' },
  resumes: {
    fr: 'Les messages sont conservés et l’envoi reprendra automatiquement.',
    en: 'The messages are kept and sending will resume automatically.',
  },
  overLimit: {
    fr: (count: number, at: string) =>
      `Messages en attente à cause de cette limite\u00a0: ${count}. Le premier pourra partir le ${at}.`,
    en: (count: number, at: string) =>
      `Messages waiting because of this limit: ${count}. The first can leave on ${at}.`,
  },
  limitLearnt: {
    fr: (until: string) =>
      `Totem a déduit cette limite d’un refus du serveur de courriel, et l’applique jusqu’au ${until}. Levez-la si elle est fausse, ou si votre offre a changé.`,
    en: (until: string) =>
      `Totem inferred this limit from a refusal by the mail server, and applies it until ${until}. Lift it if it is wrong, or if your plan has changed.`,
  },
  limitDeclared: { fr: 'L’hébergeur a fixé cette limite.', en: 'The host has set this limit.' },
  liftLimit: { fr: 'Lever la limite', en: 'Lift the limit' },
  dismiss: { fr: 'Abandonner', en: 'Discard' },
  dismissHint: {
    fr: '« Abandonner » efface le message et le retire de cette liste.',
    en: '“Discard” erases the message and removes it from this list.',
  },
  queued: {
    fr: (count: number) =>
      `${count} message${count > 1 ? 's' : ''} remis en attente d’envoi. Tout nouvel échec sera affiché ici.`,
    en: (count: number) =>
      `${count} message${count === 1 ? '' : 's'} queued. Any new failure will appear here.`,
  },
} as const;

export const resendRefusals = {
  NO_CAUSE: { fr: 'Cochez les messages à renvoyer.', en: 'Tick the messages to send again.' },
} as const;

export const readdressRefusals = {
  EMAIL_INVALID: signInWords.EMAIL_INVALID,
  DEMO_ADDRESS_ONLY: {
    fr: 'La démonstration ne peut pas écrire à cette adresse.',
    en: 'The demo cannot write to this address.',
  },
  UNSUBSCRIBED: {
    fr: 'Cette adresse s’est désabonnée des envois groupés.',
    en: 'This address has unsubscribed from mailings.',
  },
} as const;

export const ownMailWords = {
  title: { fr: 'Mes courriels non partis', en: 'My unsent e-mails' },
  lead: {
    fr: 'Les messages que vous avez envoyés et que le serveur de courriel n’a pas encore acceptés.',
    en: 'The messages you sent that the mail server has not accepted yet.',
  },
  none: { fr: 'Aucun de vos courriels n’est en échec.', en: 'None of your e-mails has failed.' },
  subject: { fr: 'Objet', en: 'Subject' },
  hidden: { fr: 'Non affiché', en: 'Not shown' },
  sameAddress: {
    fr: 'Un message renvoyé part à la même adresse, même si vous avez corrigé le contact depuis. Si l’adresse était fausse, utilisez « Corriger l’adresse » ci-dessous. Ce n’est pas proposé pour un message qui contient un lien personnel ou s’adresse à un compte : corrigez alors l’adresse enregistrée, puis refaites l’envoi depuis sa page.',
    en: 'A message that is sent again goes to the same address, even if you have corrected the record since. If the address was wrong, use “Correct the address” below. This is not offered for a message that holds a personal link or is for an account: correct the record, then send a new one from its page.',
  },
  readdress: { fr: 'Corriger l’adresse', en: 'Correct the address' },
  address: { fr: 'Nouvelle adresse', en: 'New address' },
  addressHint: {
    fr: 'Pour ce message seulement : l’adresse enregistrée du contact ne change pas.',
    en: 'For this message only: the contact’s record does not change.',
  },
  sendThere: { fr: 'Envoyer à cette adresse', en: 'Send to this address' },
  delayed: {
    fr: (count: number) =>
      `Voir pourquoi ${count} de vos courriels ${count > 1 ? 'sont retardés' : 'est retardé'}`,
    en: (count: number) => `See why ${count} of your e-mails ${count > 1 ? 'are' : 'is'} delayed`,
  },
  failed: {
    fr: (count: number) => `Examiner ${count} de vos courriels en échec`,
    en: (count: number) => `Review ${count} of your e-mails that failed`,
  },
} as const;

export const failureWords: Readonly<Record<Failure, Said>> = {
  permanent: {
    fr: 'Le serveur de courriel a refusé l’adresse ou le message.',
    en: 'The mail server refused the address or the message.',
  },
  temporary: {
    fr: 'Le serveur de courriel est injoignable ou demande de réessayer plus tard.',
    en: 'The mail server is unreachable or has asked Totem to try again later.',
  },
  configuration: {
    fr: 'Le serveur de courriel refuse les réglages de ce site (identifiant, chiffrement ou expéditeur). La personne qui exploite le site doit les corriger.',
    en: 'The mail server rejects this site’s settings (login, encryption or sender). Whoever operates the site must correct them.',
  },
  quota: {
    fr: 'La limite d’envoi du serveur de courriel est atteinte.',
    en: 'The mail server’s sending limit has been reached.',
  },
  unconfirmed: {
    fr: 'La réception par le serveur de courriel n’a pas été confirmée. Le message est peut-être arrivé : le renvoyer peut créer un doublon.',
    en: 'The mail server did not confirm receipt. The message may have arrived, so sending it again may create a duplicate.',
  },
  outdated: {
    fr: 'Non envoyé : le message n’était plus d’actualité.',
    en: 'Not sent: the message was out of date.',
  },
  stopped: { fr: 'Non envoyé : l’envoi a été arrêté.', en: 'Not sent: the mailing was stopped.' },
  refused: {
    fr: 'Non envoyé : cette adresse ne reçoit plus les envois groupés.',
    en: 'Not sent: this address no longer receives mailings.',
  },
  unlisted: {
    fr: 'Non envoyé : cette adresse a été retirée de la liste.',
    en: 'Not sent: this address was taken off the list.',
  },
  mention: {
    fr: 'Non envoyé : le message citait une personne dont les données ont été effacées.',
    en: 'Not sent: the message named a person whose data was erased.',
  },
  stale: {
    fr: 'Ce message a attendu plus d’un jour un serveur de courriel. Il ne partira que si vous le renvoyez.',
    en: 'This message waited more than a day for a mail server. It will only leave if you resend it.',
  },
  expired: {
    fr: 'Le lien du message a expiré avant son envoi. Il faut en demander un nouveau.',
    en: 'The link in this message expired before it could be sent. The recipient needs to request a new one.',
  },
};

/** For whoever operates the site, on the administrator's page and in the log. */
export const remedyWords: Readonly<Record<MailRemedy, Said>> = {
  certificate: {
    fr: 'Le certificat du serveur de courriel n’a pas pu être vérifié. Dans SMTP_URL, utilisez le nom qu’il porte. S’il est autosigné ou vient d’une autorité privée, indiquez son fichier PEM ou celui de l’autorité dans NODE_EXTRA_CA_CERTS. S’il a expiré, renouvelez-le. Redémarrez ensuite Totem.',
    en: 'The mail server’s certificate could not be verified. In SMTP_URL, use the name that it bears. If it is self-signed or comes from a private authority, name its PEM file or the authority’s in NODE_EXTRA_CA_CERTS. If it has expired, renew it. Then restart Totem.',
  },
  encryption: {
    fr: 'La connexion n’a pas pu être chiffrée, et Totem n’envoie rien en clair à une autre machine. Dans SMTP_URL, utilisez smtp:// avec le port 587 ou smtps:// avec le port 465, puis redémarrez Totem. Pour un relais sans TLS ni mot de passe, sur un réseau privé, ajoutez ?requireTLS=false.',
    en: 'The connection could not be encrypted, and Totem sends nothing to another machine in clear text. In SMTP_URL, use smtp:// with port 587 or smtps:// with port 465, then restart Totem. For a relay without TLS or a password, on a private network, add ?requireTLS=false.',
  },
  login: {
    fr: 'Le serveur de courriel refuse l’identifiant. Corrigez l’utilisateur et le mot de passe de SMTP_URL, ou les variables SMTP_OAUTH_, puis redémarrez Totem.',
    en: 'The mail server refuses the login. Correct the user and password in SMTP_URL, or the SMTP_OAUTH_ variables, then restart Totem.',
  },
  sender: {
    fr: 'Le serveur de courriel refuse l’expéditeur. Mettez dans MAIL_FROM une adresse que ce compte a le droit d’utiliser, puis redémarrez Totem.',
    en: 'The mail server refuses the sender. Set MAIL_FROM to an address that this account may use, then restart Totem.',
  },
  access: {
    fr: 'Le serveur de courriel refuse d’envoyer pour ce site. Ajoutez un identifiant à SMTP_URL (smtp://utilisateur:motdepasse@serveur:587) et redémarrez Totem, ou demandez à qui gère ce serveur d’autoriser cette machine.',
    en: 'The mail server refuses to send for this site. Add a login to SMTP_URL (smtp://user:password@host:587) and restart Totem, or ask whoever runs that server to allow this machine.',
  },
};
