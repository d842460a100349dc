import { listWords } from '#kit/lists/messages.ts';
import { recipientsMax } from './mailing.rules.ts';

export const mailingWords = {
  lead: {
    fr: 'Chaque destinataire reçoit son propre courriel et ne voit pas les autres.',
    en: 'Each recipient gets their own email and does not see the others.',
  },
  recipients: {
    fr: (count: number) => (count > 1 ? `${count} destinataires` : `${count} destinataire`),
    en: (count: number) => (count === 1 ? '1 recipient' : `${count} recipients`),
  },
  addresses: {
    fr: (count: number) => (count > 1 ? `${count} adresses` : `${count} adresse`),
    en: (count: number) => (count === 1 ? '1 address' : `${count} addresses`),
  },
  missed: { fr: 'Ne recevront pas ce courriel', en: 'These recipients will not get the email' },
  noAddress: { fr: 'aucune adresse connue', en: 'no known address' },
  subject: { fr: 'Objet', en: 'Subject' },
  text: { fr: 'Message', en: 'Message' },
  textHint: {
    fr: 'Votre nom, votre organisation et votre adresse sont ajoutés à la fin, pour qu’on puisse vous répondre.',
    en: 'Your name, organisation and address are added at the end, so that people can reply to you.',
  },
  send: { fr: 'Envoyer', en: 'Send' },
  replyTo: {
    fr: (address: string) => `Pour répondre, écrivez à ${address}`,
    en: (address: string) => `To reply, write to ${address}`,
  },
} as const;

export const mailingRefusals = {
  NO_MAIL_SERVER: {
    fr: 'Ce site ne peut pas envoyer de courriel. Demandez à son administrateur de configurer un serveur de messagerie.',
    en: 'This site cannot send email. Ask its administrator to set up a mail server.',
  },
  NONE_SELECTED: listWords.noneSelected,
  NO_ADDRESS: {
    fr: 'Aucun destinataire sélectionné n’a d’adresse utilisable.',
    en: 'None of the selected recipients has a usable address.',
  },
  TOO_MANY: {
    fr: `Vous pouvez écrire à ${recipientsMax} destinataires à la fois. Filtrez la liste pour envoyer en plusieurs fois.`,
    en: `You can write to ${recipientsMax} recipients at a time. Filter the list to send in several batches.`,
  },
  RECIPIENTS_CHANGED: {
    fr: 'Les destinataires ont changé depuis l’ouverture de cette page. Rien n’est parti : vérifiez-les, puis envoyez de nouveau.',
    en: 'The recipients have changed since you opened this page. Nothing was sent: check them, then send again.',
  },
  ALREADY_DONE: { fr: 'Ce courriel est déjà envoyé.', en: 'This email has already been sent.' },
} as const;

export const unsubscribeWords = {
  title: { fr: 'Se désabonner', en: 'Unsubscribe' },
  lead: {
    fr: 'Vous ne recevrez plus les enquêtes, les rappels ni les autres envois groupés de ce site.',
    en: 'You will no longer get surveys, reminders or other mailings from this site.',
  },
  done: { fr: 'Désabonnement enregistré', en: 'You are unsubscribed' },
  doneLead: {
    fr: 'Vous ne recevrez plus les envois groupés de ce site. Vous recevrez toujours les réponses à vos demandes.',
    en: 'This site will send you no more mailings. You will still get replies to your own requests.',
  },
  subscribe: { fr: 'Se réabonner', en: 'Subscribe again' },
  unknown: {
    fr: 'Ce lien n’est plus valable. Utilisez celui du dernier courriel reçu.',
    en: 'This link is no longer valid. Use the one in the latest email you received.',
  },
  excluded: { fr: 'adresse désabonnée', en: 'unsubscribed' },
} as const;
