import { listWords } from '#kit/lists/messages.ts';
import { recipientsMax } from './mailing.rules.ts';

export const mailingWords = {
  addressesToCopy: {
    fr: 'Adresses de ceux qui acceptent vos messages',
    en: 'Addresses of those who accept your mail',
  },
  addressesHint: { fr: 'Collez-les en copie cachée (Cci).', en: 'Paste them into the Bcc field.' },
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
  missedFor: {
    fr: (reason: string, count: number) => `${reason}\u00a0: ${count}`,
    en: (reason: string, count: number) => `${reason}: ${count}`,
  },
  noAddress: { fr: 'aucune adresse connue', en: 'no known address' },
  subject: { fr: 'Objet', en: 'Subject' },
  text: { fr: 'Message', en: 'Message' },
  textHint: {
    fr: 'Une salutation est ajoutée s’il n’y en a pas. Votre nom, votre organisation et votre adresse sont ajoutés à la fin, et les réponses vous parviennent.',
    en: 'A greeting is added if there is none. Your name, organisation and address are added at the end, and replies come to you.',
  },
  firstNameHint: {
    fr: '« Bonjour {prenom}, » donne le prénom du contact, ou « Bonjour, » s’il n’est pas connu.',
    en: '“Hello {first_name},” gives the contact’s first name, or “Hello,” if it is not known.',
  },
  noFirstName: {
    fr: (count: number) =>
      `Destinataires sans prénom connu\u00a0: ${count}. Vous pouvez saisir le prénom dans leur contact.`,
    en: (count: number) =>
      `Recipients without a known first name: ${count}. You can enter it in their contact.`,
  },
  textLang: { fr: 'Langue du texte', en: 'Language of the text' },
  textLangHint: {
    fr: 'Elle règle la salutation, les dates et les montants insérés. Si vous ajoutez une version anglaise, écrivez le texte ci-dessus en français.',
    en: 'It sets the greeting and the inserted dates and amounts. If you add a French version, write the text above in English.',
  },
  ownLang: { fr: 'Français', en: 'English' },
  otherLang: { fr: 'Anglais', en: 'French' },
  fields: { fr: 'Champs de fusion', en: 'Merge fields' },
  fieldsHint: {
    fr: 'Dans l’objet ou le message, {nom_du_destinataire} donne le nom complet de la personne et {organisation_du_destinataire} son organisation. Les autres champs sont les colonnes de la liste. Pour prévoir un texte quand une valeur manque, écrivez {nom_du_destinataire|votre texte}.',
    en: 'In the subject or the message, {recipient_name} gives the person’s full name and {recipient_organisation} their organisation. The other fields are the list’s columns. To give a text for when a value is missing, write {recipient_name|your text}.',
  },
  readers: {
    fr: (main: number, other: number) =>
      `Destinataires du texte ci-dessus\u00a0: ${main}. Destinataires de la version anglaise, si vous en écrivez une\u00a0: ${other}.`,
    en: (main: number, other: number) =>
      `Recipients of the text above: ${main}. Recipients of the French version, if you write one: ${other}.`,
  },
  versions: {
    fr: (french: number, english: number) => `En français\u00a0: ${french}. En anglais\u00a0: ${english}.`,
    en: (french: number, english: number) => `In English: ${english}. In French: ${french}.`,
  },
  unlisted: {
    fr: (count: number) => `et ${count} de plus`,
    en: (count: number) => `and ${count} more`,
  },
  showRest: {
    fr: (count: number) => `Afficher la suite (${count})`,
    en: (count: number) => `Show ${count} more`,
  },
  otherVersion: { fr: 'Version anglaise', en: 'French version' },
  otherHint: {
    fr: 'Pour les destinataires dont on sait qu’ils lisent l’anglais. Sans elle, tous reçoivent le texte ci-dessus.',
    en: 'For recipients who are known to read French. Without it, everyone gets the text above.',
  },
  otherSubject: { fr: 'Objet en anglais', en: 'Subject in French' },
  otherText: { fr: 'Message en anglais', en: 'Message in French' },
  missing: { fr: 'Valeurs manquantes', en: 'Missing values' },
  gap: {
    fr: (field: string, names: string, more: number) =>
      `${field} est vide pour\u00a0: ${names}${more > 0 ? ` (et ${more} de plus)` : ''}.`,
    en: (field: string, names: string, more: number) =>
      `${field} is empty for: ${names}${more > 0 ? ` (and ${more} more)` : ''}.`,
  },
  skip: { fr: 'Ne pas écrire à ces destinataires', en: 'Do not write to these recipients' },
  blank: { fr: 'Leur écrire en laissant un blanc', en: 'Write to them and leave a blank' },
  preview: { fr: 'Aperçu', en: 'Preview' },
  previewFor: { fr: 'Pour', en: 'For' },
  wouldSend: {
    fr: (count: number) =>
      `${count} courriel${count > 1 ? 's' : ''} à envoyer. Rien n’est encore parti aux destinataires.`,
    en: (count: number) =>
      `${count} email${count === 1 ? '' : 's'} to send. Nothing has gone to the recipients yet.`,
  },
  test: { fr: 'Recevoir un essai', en: 'Email me a test' },
  testMark: { fr: '[Essai]', en: '[Test]' },
  tested: {
    fr: (address: string) => `Un essai est en cours d’envoi à ${address}.`,
    en: (address: string) => `A test is being sent to ${address}.`,
  },
  sentLately: {
    fr: (subject: string, when: string, sender: string, count: number) =>
      `«\u00a0${subject}\u00a0» a déjà été envoyé le ${when} par ${sender}, à ${count} de ces destinataires.`,
    en: (subject: string, when: string, sender: string, count: number) =>
      `“${subject}” was already sent on ${when} by ${sender}, to ${count} of these recipients.`,
  },
  repeat: {
    fr: 'Écrire aussi à ceux qui ont déjà reçu un courriel de même objet',
    en: 'Also write to those who already got an email with this subject',
  },
  repeatHint: {
    fr: 'Sinon, ils sont écartés tant que l’objet reste le même.',
    en: 'Otherwise they are left out as long as the subject stays the same.',
  },
  alreadyGot: { fr: 'a déjà reçu ce courriel', en: 'already got this email' },
  formerColleague: { fr: 'un ancien membre de l’équipe', en: 'a former team member' },
  send: { fr: 'Envoyer', en: 'Send' },
  replyTo: {
    fr: (address: string) => `Pour répondre, écrivez à ${address}`,
    en: (address: string) => `To reply, write to ${address}`,
  },
} as const;

export const mailingRefusals = {
  NO_MAIL_SERVER: {
    fr: 'Ce site n’envoie pas de courriel. Écrivez depuis votre messagerie, ou demandez à votre hébergeur d’ajouter un serveur de courriel.',
    en: 'This site does not send email. Write from your own mailbox, or ask your host to add a mail server.',
  },
  NONE_SELECTED: listWords.noneSelected,
  SELECTION_GONE: {
    fr: 'Les destinataires avaient été choisis par une étiquette, une colonne ou une liste qui n’existe plus. Sélectionnez-les de nouveau dans la liste, choisissez « Écrire à la sélection », puis reprenez le brouillon.',
    en: 'The recipients were chosen by a tag, a column or a list that no longer exists. Select them again in the list, choose “Email selection”, then continue the draft.',
  },
  NO_GROUP: {
    fr: 'Cochez au moins un groupe de destinataires.',
    en: 'Tick at least one group of recipients.',
  },
  NO_ADDRESS: {
    fr: 'Aucun destinataire sélectionné n’a d’adresse utilisable.',
    en: 'None of the selected recipients has a usable address.',
  },
  TOO_MANY: {
    fr: `Vous pouvez écrire à ${recipientsMax.toLocaleString('fr')} destinataires à la fois. Filtrez la liste pour envoyer en plusieurs fois.`,
    en: `You can write to ${recipientsMax.toLocaleString('en')} recipients at a time. Filter the list to send in several batches.`,
  },
  RECIPIENTS_CHANGED: {
    fr: 'Les destinataires ont changé depuis l’ouverture de cette page. Rien n’est parti : vérifiez-les, puis envoyez de nouveau.',
    en: 'The recipients have changed since you opened this page. Nothing was sent: check them, then send again.',
  },
  SENT_LATELY: {
    fr: 'Un courriel de même objet est déjà parti. Rien n’a été envoyé cette fois\u00a0: vérifiez les destinataires, puis envoyez de nouveau.',
    en: 'An email with this subject has already gone out. Nothing was sent this time: check the recipients, then send again.',
  },
  ALL_GOT_IT: {
    fr: 'Tous les destinataires ont déjà reçu un courriel de même objet. Rien n’est parti\u00a0: cochez cette case pour le leur renvoyer.',
    en: 'All the recipients already got an email with this subject. Nothing was sent: tick this box to send it to them again.',
  },
  UNKNOWN_FIELD: {
    fr: 'Champ inconnu dans cette liste\u00a0: {text}. Utilisez un des champs de fusion proposés, comme {nom_du_destinataire}, ou retirez les accolades.',
    en: 'Unknown field in this list: {text}. Use one of the merge fields offered, such as {recipient_name}, or remove the braces.',
  },
  FOREIGN_TAG: {
    fr: 'Champ de fusion d’un autre outil, qui partirait tel quel\u00a0: {text}. Remplacez-le par un des champs proposés, comme {nom_du_destinataire}, ou retirez-le.',
    en: 'This merge tag is another tool’s, and would be sent as it is: {text}. Replace it with one of the fields offered, such as {recipient_name}, or remove it.',
  },
  LINKS_TO_CHECK: {
    fr: 'Des liens sont à vérifier\u00a0: {text}. Rien n’est parti. Corrigez-les, ou envoyez de nouveau pour les garder.',
    en: 'Some links need checking: {text}. Nothing was sent. Correct them, or send again to keep them.',
  },
  TIME_PAST: { fr: 'Choisissez un jour et une heure à venir.', en: 'Choose a day and a time in the future.' },
  DRAFT_CHANGED: {
    fr: 'Quelqu’un a modifié ce brouillon depuis que vous l’avez ouvert. Sa version est au-dessus de la vôtre\u00a0: reprenez-en ce qu’il faut, puis recommencez.',
    en: 'Somebody has changed this draft since you opened it. Their version is above yours: take what you need from it, then try again.',
  },
  DRAFT_GONE: {
    fr: 'Ce brouillon a été envoyé ou supprimé entre-temps. Regardez dans « Envois »\u00a0: si vous continuez, votre texte devient un nouvel envoi.',
    en: 'This draft has been sent or deleted in the meantime. Look in “Mailings”: if you go on, your text becomes a new mailing.',
  },
  LINK_IN_SUBJECT: {
    fr: 'Le lien d’inscription est personnel\u00a0: mettez-le dans le message, pas dans l’objet.',
    en: 'The registration link is personal: put it in the message, not in the subject.',
  },
  NO_EVENT: {
    fr: 'Cet événement n’est pas publié, est annulé ou a déjà commencé. Choisissez-en un autre.',
    en: 'This event is not published, is cancelled or has already started. Choose another.',
  },
  TITLE_TAKEN: {
    fr: 'Un modèle porte déjà ce nom. Saisissez-en un autre.',
    en: 'A template already has this name. Enter another.',
  },
  TEMPLATE_CHANGED: {
    fr: 'Quelqu’un a modifié ce modèle depuis que vous l’avez ouvert. Mettez-le à jour de nouveau pour remplacer sa version, ou enregistrez la vôtre sous un autre nom.',
    en: 'Somebody has changed this template since you opened it. Update it again to replace their version, or save yours under another name.',
  },
  TEMPLATE_GONE: {
    fr: 'Ce modèle a été supprimé. Vous pouvez enregistrer votre texte comme nouveau modèle.',
    en: 'This template has been deleted. You can save your text as a new template.',
  },
  TOO_MANY_FIELDS: { fr: 'Utilisez au plus {text} champs.', en: 'Use at most {text} fields.' },
  VALUE_MISSING: {
    fr: 'Certains destinataires n’ont pas de valeur pour {text}. Rien n’est parti\u00a0: choisissez quoi faire pour eux.',
    en: 'Some recipients have no value for {text}. Nothing was sent: choose what to do for them.',
  },
  ALL_LEFT_OUT: {
    fr: 'Il manque une valeur à tous les destinataires\u00a0: personne ne recevrait ce courriel.',
    en: 'Every recipient lacks a value, so nobody would get this email.',
  },
  NO_OWN_ADDRESS: {
    fr: 'Votre compte n’a pas d’adresse où envoyer un essai.',
    en: 'Your account has no address to send a test to.',
  },
  ALREADY_DONE: { fr: 'Ce courriel est déjà envoyé.', en: 'This email has already been sent.' },
} as const;

export const templateWords = {
  startFrom: { fr: 'Partir d’un modèle', en: 'Start from a template' },
  news: { fr: 'Les nouvelles du mois', en: 'This month’s news' },
  newsHint: {
    fr: 'L’adresse d’une actualité ou d’un événement, seule sur sa ligne, devient une carte avec son image.',
    en: 'The address of a post or an event, alone on its line, becomes a card with its picture.',
  },
  noNews: {
    fr: 'Aucune actualité n’a été publiée depuis un mois, et aucun événement n’est prévu dans les deux mois.',
    en: 'No post was published in the past month, and no event is planned in the next two months.',
  },
  section: { fr: 'Nommer le modèle', en: 'Name the template' },
  title: { fr: 'Nom du modèle', en: 'Template name' },
  titleHint: {
    fr: 'Par défaut, l’objet. Toute votre équipe peut utiliser et modifier un modèle.',
    en: 'By default, the subject. Everyone in your team can use and change a template.',
  },
  save: { fr: 'Enregistrer comme modèle', en: 'Save as a template' },
  update: { fr: 'Mettre à jour le modèle', en: 'Update the template' },
  remove: { fr: 'Supprimer le modèle', en: 'Delete the template' },
  removeLead: {
    fr: (title: string) =>
      `«\u00a0${title}\u00a0» sera supprimé pour toute l’équipe. Les messages envoyés restent.`,
    en: (title: string) => `“${title}” will be deleted for the whole team. Messages already sent stay.`,
  },
  confirmRemoval: { fr: 'Confirmer la suppression', en: 'Confirm deletion' },
} as const;

export const invitationWords = {
  choose: { fr: 'Choisissez l’événement', en: 'Choose the event' },
  change: { fr: 'Choisir un autre événement', en: 'Choose another event' },
  noEvent: {
    fr: 'Aucun événement publié n’est à venir. Créez-en un et publiez-le, puis revenez ici.',
    en: 'There is no upcoming published event. Create one and publish it, then come back.',
  },
  events: { fr: 'Ouvrir les événements', en: 'Open the events' },
  registered: { fr: 'déjà inscrit', en: 'already registered' },
  invited: { fr: 'déjà invité', en: 'already invited' },
  inviteAgain: { fr: 'Inclure les personnes déjà invitées', en: 'Include those already invited' },
  notAgreed: {
    fr: 'Ces personnes n’ont pas accepté de recevoir vos invitations : elles se sont seulement inscrites à un événement. Pour les écarter, invitez depuis « Personnes ».',
    en: 'These people have not agreed to get your invitations: they only registered for an event. To leave them out, invite from “People”.',
  },
  invitedBefore: {
    fr: (count: number) => `Destinataires déjà invités, qui le seront de nouveau\u00a0: ${count}.`,
    en: (count: number) => `Recipients already invited, who will be invited again: ${count}.`,
  },
} as const;

export const reminderWords = {
  question: { fr: 'C’est une relance de cotisation', en: 'This is a dues reminder' },
  hint: {
    fr: 'Une relance ne part qu’à ceux qui doivent leur cotisation, même désabonnés, et sans lien de désabonnement.',
    en: 'A reminder goes only to those who owe dues, even if they unsubscribed, and has no link to unsubscribe.',
  },
  owesNothing: { fr: 'aucune cotisation due', en: 'no dues owed' },
} as const;

export const unsubscribeWords = {
  title: { fr: 'Se désabonner', en: 'Unsubscribe' },
  lead: {
    fr: 'Vous ne recevrez plus les actualités, les invitations ni les autres envois groupés de ce site. Si vous êtes adhérent, les rappels de cotisation continuent.',
    en: 'You will no longer get news, invitations or other mailings from this site. If you are a member, dues reminders continue.',
  },
  done: { fr: 'Désabonnement enregistré', en: 'You are unsubscribed' },
  doneLead: {
    fr: 'Vous ne recevrez plus les actualités ni les autres envois groupés de ce site. Vous recevrez toujours les réponses à vos demandes et, si vous êtes adhérent, les rappels de cotisation.',
    en: 'This site will send you no more news or other mailings. You will still get replies to your own requests and, if you are a member, dues reminders.',
  },
  subscribe: { fr: 'Se réabonner', en: 'Subscribe again' },
  unknown: {
    fr: 'Ce lien n’est plus valable. Utilisez celui du dernier courriel reçu.',
    en: 'This link is no longer valid. Use the one in the latest email you received.',
  },
  excluded: { fr: 'adresse désabonnée', en: 'unsubscribed' },
  objected: { fr: 'opposition enregistrée', en: 'objection recorded' },
  dead: { fr: 'adresse invalide', en: 'invalid address' },
} as const;

export const closedWords = {
  question: {
    fr: (count: number) => `Organisations fermées ou archivées dans la sélection : ${count}`,
    en: (count: number) => `Closed or archived organisations in the selection: ${count}`,
  },
  skip: { fr: 'Ne pas les inclure', en: 'Leave them out' },
  include: { fr: 'Les inclure quand même', en: 'Include them anyway' },
  excluded: { fr: 'fermée ou archivée', en: 'closed or archived' },
} as const;
