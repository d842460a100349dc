import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { letterRefusals } from '../messages.ts';
import { modelRefusals } from '../model/messages.ts';

export const requestWords = {
  title: { fr: 'Demander une lettre de soutien', en: 'Ask for a letter of support' },
  choose: { fr: 'Choisir les organisations à solliciter', en: 'Choose organisations to ask' },
  which: { fr: 'Pour quelle candidature ?', en: 'For which application?' },
  noDraft: { fr: 'Aucune candidature n’est en préparation.', en: 'No application is being prepared.' },
  start: { fr: 'Commencer une candidature', en: 'Start an application' },
  message: { fr: 'Votre message', en: 'Your message' },
  messageHint: {
    fr: 'Le lien personnel et votre signature sont ajoutés. {organisation} devient le nom de l’organisation.',
    en: 'The personal link and your signature are added. {organisation} becomes the organisation’s name.',
  },
  send: { fr: 'Envoyer les demandes', en: 'Send the requests' },
  record: { fr: 'Noter les lettres attendues', en: 'Record the expected letters' },
  recordOne: { fr: 'Noter la lettre attendue', en: 'Record the expected letter' },
  withoutMail: {
    fr: 'Envoyez le modèle de lettre depuis votre messagerie, puis ajoutez les PDF signés.',
    en: 'Send the model letter from your own mailbox, then add the signed PDFs.',
  },
  addresses: { fr: 'Adresses de ceux qui n’ont pas répondu', en: 'Addresses of those who have not answered' },
  toAsk: { fr: 'Organisations sollicitées', en: 'Organisations to ask' },
  asked: { fr: 'Laissées de côté : déjà sollicitées', en: 'Left out: already asked' },
  closed: { fr: 'Laissées de côté : fermées', en: 'Left out: closed' },
  noAddress: { fr: 'Laissées de côté : aucune adresse de contact', en: 'Left out: no contact address' },
  barred: {
    fr: 'Laissées de côté : leur contact ne reçoit pas vos envois',
    en: 'Left out: their contact gets no mailings from you',
  },
  nobody: {
    fr: 'Il n’y a personne à solliciter dans cette sélection.',
    en: 'There is nobody to ask in this selection.',
  },
  tooMany: {
    fr: (max: number) => `Sélectionnez ${max} organisations au plus.`,
    en: (max: number) => `Select up to ${max} organisations.`,
  },
  remindAll: { fr: 'Relancer ceux qui n’ont pas répondu', en: 'Remind those who have not answered' },
  reminderOptions: {
    fr: 'Message et destinataires de la relance',
    en: 'The reminder’s message and recipients',
  },
  justReminded: {
    fr: (count: number) => `Déjà relancés aujourd’hui : ${count}. Ils sont décochés parmi les destinataires.`,
    en: (count: number) => `Already reminded today: ${count}. They are unticked among the recipients.`,
  },
  withPledge: { fr: 'Avec un engagement', en: 'With a commitment' },
  organisations: { fr: 'Organisations', en: 'Organisations' },
  withdrawSeveral: { fr: 'Retirer plusieurs demandes', en: 'Withdraw several requests' },
  withdraw: { fr: 'Retirer les demandes cochées', en: 'Withdraw the ticked requests' },
  remindedOn: { fr: (day: string) => `Dernier envoi le ${day}`, en: (day: string) => `Last sent on ${day}` },
  received: {
    fr: (count: number) => counted(count, 'fr', 'lettre reçue', 'lettres reçues'),
    en: (count: number) => counted(count, 'en', 'letter received', 'letters received'),
  },
  awaited: {
    fr: (count: number) => `${count} sans réponse`,
    en: (count: number) => `${count} unanswered`,
  },
  fromOrganisations: {
    fr: (count: number) => `de ${counted(count, 'fr', 'organisation')}`,
    en: (count: number) => `from ${counted(count, 'en', 'organisation')}`,
  },
  undelivered: {
    fr: (count: number) => counted(count, 'fr', 'non distribuée', 'non distribuées'),
    en: (count: number) => `${count} not delivered`,
  },
  declined: {
    fr: (count: number) => counted(count, 'fr', 'déclinée'),
    en: (count: number) => `${count} declined`,
  },
  offered: {
    fr: (count: number) => counted(count, 'fr', 'proposée'),
    en: (count: number) => `${count} offered`,
  },
  notArrived: { fr: 'Le dernier message n’est pas arrivé.', en: 'The last message did not arrive.' },
  notSent: {
    fr: 'La demande n’a pas encore été envoyée à cette adresse.',
    en: 'The request has not been sent to this address yet.',
  },
  answeredBy: {
    fr: (name: string) => `Voir la lettre de « ${name} ».`,
    en: (name: string) => `See the letter from “${name}”.`,
  },
  cameTwice: {
    fr: 'Reçue deux fois : l’autre lettre est gardée.',
    en: 'It came twice: the other letter is kept.',
  },
  unnamed: { fr: 'Non citée en public', en: 'Not named in public' },
  sendNow: { fr: 'Envoyer la demande', en: 'Send the request' },
  otherAddress: { fr: 'Envoyer à une autre adresse', en: 'Send to another address' },
  otherAddressLead: {
    fr: 'Les liens envoyés à l’ancienne adresse ne fonctionneront plus. Les contacts de l’organisation ne sont pas modifiés.',
    en: 'The links sent to the former address will stop working. The organisation’s contacts are not changed.',
  },
  otherContacts: {
    fr: (list: string) => `Ses autres contacts : ${list}.`,
    en: (list: string) => `Its other contacts: ${list}.`,
  },
} as const;

export const requestRefusals: Readonly<Record<string, Said>> = {
  ...letterRefusals,
  ...modelRefusals,
  NOBODY: { fr: 'Il ne reste personne à qui écrire.', en: 'There is nobody left to write to.' },
  NO_CHOICE: {
    fr: 'Choisissez une réponse. Si vous l’aviez fait, la liste a changé depuis : vérifiez-la.',
    en: 'Choose an answer. If you did, the list has changed since: check it.',
  },
  NOT_OFFERED: {
    fr: 'La liste a changé. Vérifiez-la, puis recommencez.',
    en: 'The list has changed. Check it, then try again.',
  },
};
