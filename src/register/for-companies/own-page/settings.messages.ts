import { remindersMax } from '#register/community/memberships/reminders.rules.ts';

export const companySettingsWords = {
  title: { fr: 'Espace des entreprises', en: 'Companies’ own pages' },
  lead: {
    fr: 'Ce que les entreprises font elles-mêmes depuis « Mon entreprise ».',
    en: 'What companies do for themselves from “My company”.',
  },
  settings: { fr: 'Réglages', en: 'Settings' },
  edits: { fr: 'Quand une entreprise modifie sa page', en: 'When a company edits its page' },
  editsHint: {
    fr: 'Les chiffres, le nom et les informations d’identité attendent toujours votre accord.',
    en: 'Figures, the name and identity details always wait for your approval.',
  },
  review: { fr: 'Relire d’abord dans « À traiter »', en: 'Review it first in the inbox' },
  direct: { fr: 'Publier aussitôt', en: 'Publish it at once' },
  introductions: {
    fr: 'Quand un visiteur demande une mise en relation',
    en: 'When a visitor requests an introduction',
  },
  introductionsHint: {
    fr: 'Une demande à une entreprise sans contact arrive toujours dans « À traiter ».',
    en: 'A request to a company without a contact always goes to the Inbox.',
  },
  approve: { fr: 'L’approuver d’abord', en: 'Approve it first' },
  forward: { fr: 'L’envoyer directement à l’entreprise', en: 'Send it straight to the company' },
  introductionReminder: { fr: 'Relance des mises en relation', en: 'Reminder of introductions' },
  introductionReminderHint: {
    fr: 'Une demande sans réponse est close après 30 jours. Avec ces courriels, l’entreprise est relancée une fois après 14 jours, et le visiteur est prévenu de la clôture.',
    en: 'An unanswered request is closed after 30 days. With these emails, the company is reminded once after 14 days, and the visitor is told when it is closed.',
  },
  monthly: { fr: 'Courriel mensuel aux entreprises', en: 'Monthly email to companies' },
  monthlyHint: {
    fr: 'À ceux qui ont accès à « Mon entreprise », s’il y a du nouveau : appels, événements, mises en relation en attente, et ce qui manque à leur page. Le premier part le matin suivant.',
    en: 'To those who have access to “My company”, when something is new: calls, events, waiting introductions, and what their page lacks. The first leaves the next morning.',
  },
  mailOn: { fr: 'Envoyer', en: 'Send' },
  mailOff: { fr: 'Ne pas envoyer', en: 'Do not send' },
  mails: { fr: 'Courriels automatiques', en: 'Automatic emails' },
  dues: { fr: 'Cotisations et adhésion en ligne', en: 'Dues and online membership' },
  duesLead: {
    fr: 'Vos tarifs, vos moyens de paiement et les relances.',
    en: 'Your rates, ways to pay and reminders.',
  },
  duesOptions: { fr: 'Année, IBAN, relances et reçus', en: 'Year, IBAN, reminders and receipts' },
  joining: { fr: 'Qui peut adhérer en ligne ?', en: 'Who can join online?' },
  closed: { fr: 'Personne', en: 'Nobody' },
  companies: {
    fr: 'Les entreprises qui ont accès à leur espace',
    en: 'Companies that have access to their pages',
  },
  everybody: {
    fr: 'Toutes les entreprises, aussi par le formulaire public « Devenir adhérent »',
    en: 'Any company, also through the public “Become a member” form',
  },
  rate: { fr: 'Tarif', en: 'Rate' },
  addRate: { fr: 'Ajouter un tarif', en: 'Add a rate' },
  RATE_TWICE: {
    fr: 'Donnez une catégorie différente à chaque tarif.',
    en: 'Give each rate a different category.',
  },
  year: { fr: 'Année d’adhésion', en: 'Membership year' },
  yearHint: {
    fr: 'Pour ouvrir l’année prochaine en avance. Sinon, c’est l’année en cours.',
    en: 'To open next year early. Otherwise it is the current year.',
  },
  paymentUrl: { fr: 'Votre page de paiement', en: 'Your payment page' },
  paymentHint: {
    fr: 'Par exemple sur HelloAsso. Ce site n’encaisse rien : marquez ensuite la cotisation comme payée.',
    en: 'For example on HelloAsso. This site takes no payment, so mark the dues as paid afterwards.',
  },
  paymentDetails: { fr: 'Autres moyens de paiement', en: 'Other ways to pay' },
  paymentDetailsHint: {
    fr: 'Par exemple, votre IBAN. Ce texte figure sur l’appel de cotisation, dans le courriel d’adhésion et dans les relances automatiques.',
    en: 'For example, your IBAN. This text is in the request for payment, the membership email and automatic reminders.',
  },
  reminderDays: { fr: 'Jours entre les relances automatiques', en: 'Days between automatic reminders' },
  reminderHint: {
    fr: `Chaque adhérent qui doit sa cotisation reçoit ${remindersMax} courriels au plus, même s’il a été importé. Les années passées ne sont pas relancées. Laissez vide pour ne rien envoyer.`,
    en: `Each member who owes dues gets up to ${remindersMax} emails, imported members included. Past years get none. Leave blank to send nothing.`,
  },
  mailsMembers: {
    fr: 'Prévenir l’entreprise quand vous enregistrez son adhésion ou son paiement',
    en: 'Email a company when you record its membership or its payment',
  },
  mailsHint: {
    fr: 'Le reçu est joint au courriel. Un import n’envoie aucun courriel.',
    en: 'The receipt is attached. An import sends no email.',
  },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
