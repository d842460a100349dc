import type { Said } from '#kit/base/i18n.ts';
import { planActionsMax, planFundersMax, planPrioritiesMax, planYearsMax } from '../../model/plan.rules.ts';
import { type PlanFaultCode, planTargetsMax, planYearMax, planYearMin } from './draft.rules.ts';

export const planFaultWords: Readonly<Record<PlanFaultCode, Said>> = {
  TEXT_REQUIRED: { fr: 'Saisissez un nom ou un intitulé.', en: 'Enter a name or a title.' },
  TEXT_TOO_LONG: {
    fr: 'Ce texte est trop long. Raccourcissez-le.',
    en: 'This text is too long. Shorten it.',
  },
  DATE_INVALID: {
    fr: 'Saisissez une date, un mois ou une année, par exemple juin 2028.',
    en: 'Enter a date, a month or a year, such as June 2028.',
  },
  END_BEFORE_START: {
    fr: 'La fin précède le début. Corrigez l’une des deux dates.',
    en: 'The end is before the start. Correct one of the two dates.',
  },
  AMOUNT_INVALID: {
    fr: 'Saisissez un montant entre 0 et 10 milliards d’euros.',
    en: 'Enter an amount between 0 and 10 billion euros.',
  },
  NUMBER_INVALID: { fr: 'Saisissez un nombre.', en: 'Enter a number.' },
  YEAR_INVALID: {
    fr: `Saisissez une année entre ${planYearMin} et ${planYearMax}.`,
    en: `Enter a year between ${planYearMin} and ${planYearMax}.`,
  },
  TOTAL_BELOW_YEARS: {
    fr: 'Le total est inférieur à la somme des années. Corrigez le total ou une année.',
    en: 'The total is less than the sum of the years. Correct the total or a year.',
  },
  COST_OUTSIDE_DATES: {
    fr: 'Ce coût tombe en dehors des dates de l’action. Changez ses dates, ou déplacez le coût.',
    en: 'This cost falls outside the action’s dates. Change its dates, or move the cost.',
  },
  PRIORITY_UNKNOWN: { fr: 'Choisissez une priorité du plan.', en: 'Choose one of the plan’s priorities.' },
  PRIORITY_IN_USE: {
    fr: 'Une action relève d’une priorité que vous retirez. Changez d’abord sa priorité.',
    en: 'An action belongs to a priority that you are removing. Change its priority first.',
  },
  ACTION_UNKNOWN: { fr: 'Choisissez une action du plan.', en: 'Choose one of the plan’s actions.' },
  TOO_MANY_ACTIONS: {
    fr: `Un plan compte ${planActionsMax} actions au plus. Regroupez-en ou retirez-en.`,
    en: `A plan has at most ${planActionsMax} actions. Combine or remove some.`,
  },
  TOO_MANY_FUNDERS: {
    fr: `Un plan compte ${planFundersMax} financements au plus. Regroupez-en ou retirez-en.`,
    en: `A plan has at most ${planFundersMax} funding lines. Combine or remove some.`,
  },
  TOO_MANY_TARGETS: {
    fr: `Un plan compte ${planTargetsMax} cibles au plus. Retirez-en.`,
    en: `A plan has at most ${planTargetsMax} targets. Remove some.`,
  },
  TOO_MANY_YEARS: {
    fr: `Un plan couvre ${planYearsMax} années au plus. Vérifiez les dates et les années des montants.`,
    en: `A plan covers at most ${planYearsMax} years. Check the dates and the years of the amounts.`,
  },
  TOO_MANY_PRIORITIES: {
    fr: `Un plan compte ${planPrioritiesMax} priorités au plus.`,
    en: `A plan has at most ${planPrioritiesMax} priorities.`,
  },
};
