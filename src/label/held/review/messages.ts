import { counted } from '#kit/base/grammar.ts';

export const reviewWords = {
  title: { fr: (year: number) => `Bilan ${year}`, en: (year: number) => `${year} review` },
  lead: {
    fr: 'Ce bilan est privé jusqu’à la publication du rapport annuel. Un financeur qui ne peut pas être nommé en public n’y est pas nommé.',
    en: 'This review is private until the annual report is published. A funder who may not be named in public is not named in it.',
  },
  pptx: { fr: 'Présentation', en: 'Slides' },
  pdf: { fr: 'Présentation en PDF', en: 'Slides as a PDF' },
  report: { fr: 'Publier dans le rapport annuel', en: 'Publish in the annual report' },
  onDay: { fr: (day: string) => `État au ${day}.`, en: (day: string) => `As of ${day}.` },
  onCourse: {
    fr: (count: number, all: number) =>
      `${counted(count, 'fr', 'action')} sur ${all} ${count > 1 ? 'avancent' : 'avance'} comme prévu`,
    en: (count: number, all: number) =>
      `${count} of ${counted(all, 'en', 'action')} ${count === 1 ? 'is' : 'are'} on course`,
  },
  spent: { fr: 'dépensés', en: 'spent' },
  received: { fr: 'reçus', en: 'received' },
  planned: { fr: (value: string) => `prévu\u00a0: ${value}`, en: (value: string) => `planned: ${value}` },
  summaryNote: {
    fr: 'Une action avance comme prévu si elle est terminée, ou en cours sans retard et avec des nouvelles récentes. Les actions abandonnées ne comptent pas. Le prévu est celui du plan actuel.',
    en: 'An action is on course if it is done, or under way on time and with recent news. Dropped actions do not count. What is planned is that of the current plan.',
  },
  aim: { fr: (value: string) => `cible\u00a0: ${value}`, en: (value: string) => `target: ${value}` },
  asFiled: { fr: (value: string) => `au dépôt\u00a0: ${value}`, en: (value: string) => `as filed: ${value}` },
  resultsNote: {
    fr: 'Dernier résultat connu, déclaré par l’équipe ou compté par Totem. Le retard et l’absence de nouvelles sont calculés d’après les dates.',
    en: 'The latest known result, stated by the team or counted by Totem. Lateness and lack of news are worked out from the dates.',
  },
  actionHead: { fr: ['Action', 'État', 'Cible', 'Résultat'], en: ['Action', 'Status', 'Target', 'Result'] },
  added: { fr: 'ajout', en: 'added' },
  withdrawn: { fr: 'retrait', en: 'withdrawn' },
  against: {
    fr: (outcome: string, forecast: string) => `${outcome}, pour ${forecast} prévus`,
    en: (outcome: string, forecast: string) => `${outcome}, against ${forecast} forecast`,
  },
  againstFiled: {
    fr: (outcome: string, forecast: string) => `${outcome}, pour ${forecast} prévus au dépôt`,
    en: (outcome: string, forecast: string) => `${outcome}, against ${forecast} as filed`,
  },
  spending: { fr: (year: number) => `Dépenses ${year}`, en: (year: number) => `Spending in ${year}` },
  funding: { fr: (year: number) => `Financements ${year}`, en: (year: number) => `Funding in ${year}` },
  years: { fr: 'Prévu et réalisé, année par année', en: 'Forecast and outcome, year by year' },
  forecast: { fr: 'Prévu', en: 'Forecast' },
  filed: { fr: 'Prévu au dépôt', en: 'As filed' },
  revised: { fr: 'Révisé', en: 'Revised' },
  outcomeHead: { fr: ['Réalisé', 'Écart', 'En\u00a0%'], en: ['Outcome', 'Gap', 'In\u00a0%'] },
  unnamed: { fr: 'Financeur non nommé', en: 'Unnamed funder' },
  notOver: { fr: 'L’année n’est pas terminée.', en: 'The year is not over.' },
  moneyNote: {
    fr: 'L’écart est le réalisé moins le prévu du plan déposé, ou du plan actuel si aucun n’a été déposé. Il n’est pas calculé là où un montant manque. Les apports en nature ne sont pas comptés.',
    en: 'The gap is the outcome less the forecast of the filed plan, or of the current plan if none was filed. There is none where an amount is missing. Contributions in kind are not counted.',
  },
  changes: {
    fr: (count: number) => `${counted(count, 'fr', 'changement')} depuis le dépôt`,
    en: (count: number) => `${counted(count, 'en', 'change')} since the filing`,
  },
  changeHead: { fr: ['Objet', 'Date', 'Motif'], en: ['Subject', 'Date', 'Reason'] },
  wholePlan: { fr: 'Le plan', en: 'The plan' },
  withheldReason: { fr: 'Motif non publié', en: 'Reason not published' },
  changesNote: {
    fr: 'Modifications du plan et abandons, avec le motif donné par l’équipe. Un motif qui cite un financeur non nommé n’est pas publié.',
    en: 'Changes to the plan and dropped actions, with the team’s reason. A reason that mentions an unnamed funder is not published.',
  },
  opening: {
    fr: 'Nous vous rendons compte du plan annoncé.',
    en: 'We report on the plan that we announced.',
  },
  largestGap: {
    fr: (line: string, gap: string) => `Le plus grand écart est de ${gap}, sur «\u00a0${line}\u00a0».`,
    en: (line: string, gap: string) => `The largest gap is ${gap}, for “${line}”.`,
  },
  council: {
    fr: (paid: string) => `Votre collectivité a versé ${paid}`,
    en: (paid: string) => `Your council paid ${paid}`,
  },
} as const;
