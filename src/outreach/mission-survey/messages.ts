import { refusals } from '../core/messages.ts';

export const missionSurveyWords = {
  title: { fr: 'Résultats des entreprises', en: 'The companies’ results' },
  lead: {
    fr: 'Quatre questions, à envoyer quelques semaines après le salon. Seule votre équipe lit les réponses.',
    en: 'Four questions, to send a few weeks after the show. Only your team reads the answers.',
  },
  collect: { fr: 'Recueillir et publier les résultats', en: 'Collect and publish the results' },
  send: { fr: 'Envoyer le questionnaire', en: 'Send the questionnaire' },
  remind: { fr: 'Relancer celles qui n’ont pas répondu', en: 'Remind those that have not answered' },
  noMail: {
    fr: 'Saisissez les réponses que vous recevez.',
    en: 'Enter the answers that you receive.',
  },
  answers: { fr: 'Réponses', en: 'Answers' },
  company: { fr: 'Entreprise', en: 'Company' },
  state: { fr: 'État', en: 'Status' },
  answered: { fr: 'A répondu', en: 'Answered' },
  askedOn: { fr: (day: string) => `Envoyé le ${day}`, en: (day: string) => `Sent on ${day}` },
  undelivered: { fr: 'Courriel non remis', en: 'Email not delivered' },
  notAsked: { fr: 'À envoyer', en: 'Not sent yet' },
  noAddress: { fr: 'Aucune adresse utilisable', en: 'No address to write to' },
  enter: { fr: 'Saisir sa réponse', en: 'Enter its answer' },
  totals: { fr: 'Totaux', en: 'Totals' },
  secrecy: {
    fr: 'Un total est publiable si trois entreprises au moins y contribuent et qu’aucune n’en fait plus de 85 %.',
    en: 'A total can be published if at least three companies add to it and none makes up more than 85% of it.',
  },
  typedWithheld: {
    fr: (names: string) =>
      `Ce que vous saisissez ici est publié. Ne recopiez pas ces totaux sans l’accord des entreprises, car ils révéleraient leurs réponses : ${names}.`,
    en: (names: string) =>
      `What you enter here is published. Do not copy these totals unless the companies agree, since they would reveal their answers: ${names}.`,
  },
  ready: { fr: 'Publiable', en: 'Can be published' },
  withheld: { fr: 'Non publiable', en: 'Cannot be published' },
  published: { fr: 'Déjà publié', en: 'Already published' },
  outdated: { fr: 'Le chiffre public est différent', en: 'The public figure differs' },
  withdrawn: { fr: 'Publié, puis retiré', en: 'Published, then withdrawn' },
  presentTotal: { fr: 'Total actuel', en: 'Present total' },
  publicFigure: { fr: 'Chiffre public', en: 'Public figure' },
  toPublish: { fr: 'Totaux à publier', en: 'Totals to publish' },
  publish: { fr: 'Publier les totaux', en: 'Publish the totals' },
  publishHint: {
    fr: 'Chacun remplace le chiffre de la page. Il n’est publié qu’une fois, car une mise à jour révélerait les réponses tardives.',
    en: 'Each replaces the figure on the page. It is published only once, because an update would reveal the late answers.',
  },
  resultsOf: { fr: (name: string) => `Résultats : ${name}`, en: (name: string) => `Results: ${name}` },
  formLead: {
    fr: 'Seule l’équipe de la mission lit ces réponses : elle ne publie que des totaux. Saisissez 0 pour « aucun », et laissez vide ce que vous ne savez pas.',
    en: 'Only the mission’s team reads these answers, and it publishes only totals. Enter 0 for none, and leave blank what you do not know.',
  },
  save: { fr: 'Enregistrer les réponses', en: 'Save the answers' },
  thanks: {
    fr: 'Merci, vos réponses sont enregistrées. Ce lien permet de les corriger.',
    en: 'Thank you, your answers are saved. You can correct them with this link.',
  },
  givenToOthers: {
    fr: 'Des entreprises ont répondu avant que cette mission vous soit confiée. Leurs réponses ne sont ni montrées ni comptées ici : vous pouvez les leur redemander.',
    en: 'Some companies answered before this mission became yours. Their answers are neither shown nor counted here: you can ask them again.',
  },
  linkGone: {
    fr: 'Ce lien ne fonctionne plus : il a expiré, l’entreprise a quitté la délégation, ou il ne vous est plus destiné. Écrivez à l’équipe de la mission.',
    en: 'This link no longer works: it has expired, the company has left the delegation, or it is no longer meant for you. Write to the mission’s team.',
  },
  subject: {
    fr: (mission: string) => `${mission} : vos résultats en quatre questions`,
    en: (mission: string) => `${mission}: four questions about your results`,
  },
  body: {
    fr: (company: string, mission: string) =>
      `Qu’a apporté « ${mission} » à ${company} ? Indiquez vos contacts, contrats, investissements et articles de presse. Seuls les totaux de la délégation seront publiés.`,
    en: (company: string, mission: string) =>
      `What did ${company} get out of “${mission}”? Tell us about your contacts, contracts, investment and press articles. Only the delegation’s totals will be published.`,
  },
} as const;

export const missionSurveyRefusals = {
  ...refusals,
  NOBODY_TO_ASK: {
    fr: 'Chaque entreprise a répondu, a reçu le questionnaire aujourd’hui ou n’a pas d’adresse.',
    en: 'Every company has answered, was sent the questionnaire today or has no address.',
  },
  TOTALS_CHANGED: {
    fr: 'Les totaux ont changé depuis l’affichage de cette page. Vérifiez-les, puis publiez.',
    en: 'The totals have changed since this page was shown. Check them, then publish.',
  },
} as const;
