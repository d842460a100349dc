// The figure that records how many companies a cohort has.
import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { type Cohort, isTeamChoice } from '../core/cohort.rules.ts';

export const championsIndicator = {
  name: { fr: 'Champions', en: 'Champions' },
  definition: {
    fr: 'Entreprises de l’annuaire retenues dans une promotion publiée, selon la version de ses règles que nomme le périmètre.',
    en: 'Companies in the directory that were selected for a published cohort, under the version of the rules stated in the scope.',
  },
  unit: { fr: 'entreprises', en: 'companies' },
} as const;

/** The perimeter and the note of a cohort's count. */
export function figureTexts({
  title,
  owner,
  ruleVersion,
  examined,
  undecided,
  handPicked,
  setAside,
  callPath,
  selected,
}: Cohort): {
  perimeter: Said;
  note: Said;
} {
  if (callPath)
    return {
      perimeter: { fr: `Lauréats de l’appel « ${title.fr} »`, en: `Winners of the call “${title.en}”` },
      note: {
        fr: 'Seuls les lauréats qui sont dans l’annuaire sont comptés.',
        en: 'Only the winners that are in the directory are counted.',
      },
    };
  const scope: Said =
    owner.kind === 'territory'
      ? { fr: `annuaire ${de(owner.name)}`, en: `register of ${owner.name}` }
      : { fr: 'annuaires de tous les territoires', en: 'registers of all territories' };
  if (isTeamChoice({ selected, handPicked }))
    return {
      perimeter: {
        fr: `${title.fr}, choix de l’équipe, ${scope.fr}`,
        en: `${title.en}, picked by the team, ${scope.en}`,
      },
      note: {
        fr: 'Ces entreprises ne sont pas issues d’un classement.',
        en: 'These companies do not come from a ranking.',
      },
    };
  const byHand: Said =
    handPicked + setAside === 0
      ? { fr: '', en: '' }
      : {
          fr: ` Choisies par l’équipe, comptées : ${formatNumber(handPicked, 'fr')}. Écartées par l’équipe : ${formatNumber(setAside, 'fr')}.`,
          en: ` Picked by the team, counted: ${formatNumber(handPicked, 'en')}. Set aside by the team: ${formatNumber(setAside, 'en')}.`,
        };
  return {
    perimeter: {
      fr: `${title.fr}, règles en version ${ruleVersion}, ${scope.fr}`,
      en: `${title.en}, rules version ${ruleVersion}, ${scope.en}`,
    },
    note: {
      fr: `Entreprises examinées : ${formatNumber(examined, 'fr')}. Indécises, non comptées : ${formatNumber(undecided, 'fr')}.${byHand.fr}`,
      en: `Companies examined: ${formatNumber(examined, 'en')}. Undecided, not counted: ${formatNumber(undecided, 'en')}.${byHand.en}`,
    },
  };
}

/** Why a count is withdrawn. A figure stores this in French only. */
export const membersChanged = 'La liste des lauréats de l’appel a changé.';
