import type { Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import { selectionWords } from '../selection/messages.ts';

export const championsIndicator = {
  name: { fr: 'Champions', en: 'Champions' },
  definition: {
    fr: 'Entreprises du registre retenues dans une promotion publiée, selon la version de ses règles que nomme le périmètre.',
    en: 'Companies of the register admitted to a published cohort, under the version of its rules that the perimeter names.',
  },
  unit: { fr: 'entreprises', en: 'companies' },
} as const;

/** The perimeter and the note of a cohort's count. */
export function figureTexts({ title, owner, ruleVersion, examined, undecided }: Cohort): {
  perimeter: Said;
  note: Said;
} {
  const scope: Said =
    owner.kind === 'territory'
      ? { fr: `registre de ${owner.name}`, en: `register of ${owner.name}` }
      : { fr: 'registres de tous les territoires', en: 'registers of all territories' };
  return {
    perimeter: {
      fr: `${title.fr}, règles en version ${ruleVersion}, ${scope.fr}`,
      en: `${title.en}, rules version ${ruleVersion}, ${scope.en}`,
    },
    note: {
      fr: `Entreprises examinées : ${formatNumber(examined, 'fr')}. Indécises, non comptées : ${formatNumber(undecided, 'fr')}.`,
      en: `Companies examined: ${formatNumber(examined, 'en')}. Undecided, not counted: ${formatNumber(undecided, 'en')}.`,
    },
  };
}

export const cohortWords = {
  ...selectionWords,
  cohort: { fr: 'Promotion', en: 'Cohort' },
  published: { fr: 'Promotions publiées', en: 'Published cohorts' },
  noCohort: { fr: 'Aucune promotion n’est publiée.', en: 'No cohort has been published.' },
  publisher: { fr: 'Publiée par', en: 'Published by' },
  publishedOn: { fr: 'Publiée le', en: 'Published on' },
  publishLead: {
    fr: 'Les règles, les noms des entreprises retenues et leur nombre deviennent publics, et ne changent plus. Les données et les motifs restent privés ; chaque entreprise lit les siens par son lien personnel.',
    en: 'The rules, the names of the admitted companies and their count become public, and no longer change. Facts and reasons stay private; each company reads its own through its personal link.',
  },
  undecidedLeftOut: {
    fr: 'Entreprises indécises, qui ne seront pas retenues : ',
    en: 'Undecided companies, which will not be in: ',
  },
  members: { fr: 'Entreprises retenues', en: 'Admitted companies' },
  membersNote: {
    fr: 'Par ordre alphabétique. Une entreprise qui a quitté le registre n’est plus nommée.',
    en: 'In alphabetical order. A company that has left the register is no longer named.',
  },
  hash: { fr: 'Empreinte SHA-256', en: 'SHA-256 hash' },
  figure: { fr: 'Chiffre à citer', en: 'Figure to cite' },
  figureLink: { fr: 'Définition, périmètre et source', en: 'Definition, perimeter and source' },
  citeHint: {
    fr: 'Pour citer ce chiffre dans un dossier, ouvrez un indicateur de la candidature : il figure parmi les chiffres du territoire.',
    en: 'To cite this figure in a dossier, open one of the candidature’s indicators: it is among the territory’s figures.',
  },
  candidatures: { fr: 'Candidatures', en: 'Candidatures' },
  credentials: { fr: 'Attestations des entreprises', en: 'The companies’ credentials' },
  recompute: { fr: 'Recalculer', en: 'Recompute' },
  recomputeLead: {
    fr: 'Le serveur applique de nouveau les règles figées aux données figées. Ces données ne sont pas publiées, car certaines peuvent être confidentielles.',
    en: 'The server applies the frozen rules to the frozen facts again. These facts are not published, since some may be confidential.',
  },
  sameResult: {
    fr: 'Le calcul redonne la liste publiée.',
    en: 'The computation gives the published list again.',
  },
  otherResult: {
    fr: 'Le calcul ne redonne pas la liste publiée.',
    en: 'The computation does not give the published list.',
  },
  sameHash: {
    fr: 'Les règles, les données et la liste ont l’empreinte publiée.',
    en: 'The rules, the facts and the list have the published hash.',
  },
  otherHash: {
    fr: 'Les règles, les données ou la liste ont été altérées : l’empreinte diffère.',
    en: 'The rules, the facts or the list were altered: the hash differs.',
  },
  formulas: { fr: 'Version des formules', en: 'Formula version' },
  withdrawCohort: { fr: 'Retirer la promotion', en: 'Withdraw the cohort' },
  withdrawLead: {
    fr: 'La promotion et son chiffre quittent le site. Son adresse reste, avec le motif.',
    en: 'The cohort and its figure leave the site. Its address stays, with the reason.',
  },
  withdrawn: { fr: 'Promotion retirée', en: 'Cohort withdrawn' },
  yourResult: { fr: 'Votre résultat dans les sélections', en: 'Your result in the selections' },
  yourResultLead: {
    fr: 'Votre évaluation au jour de la publication, telle que l’équipe la lit.',
    en: 'Your evaluation on the day of publication, as the team reads it.',
  },
  publicResultLead: {
    fr: 'Ce que la promotion publiée dit de cette entreprise.',
    en: 'What the published cohort says of this company.',
  },
  admittedBy: {
    fr: 'Cette entreprise est retenue. Voie d’entrée : ',
    en: 'This company is in. Admitting track: ',
  },
  notAdmitted: {
    fr: 'Cette entreprise ne figure pas parmi les entreprises retenues.',
    en: 'This company is not among the admitted companies.',
  },
  askConfirmation: {
    fr: 'Le détail de l’évaluation est réservé à l’entreprise. Contactez l’équipe du territoire pour qu’elle confirme votre adresse, puis rouvrez ce lien. Envoyer une correction de la fiche ferme le lien.',
    en: 'The details of the evaluation are for the company only. Contact the territory’s team so that it confirms your address, then open this link again. Sending a correction of the profile closes the link.',
  },
  currentLead: {
    fr: 'Évaluation d’après les règles et le registre d’aujourd’hui.',
    en: 'Evaluation under today’s rules and register.',
  },
  frozenLead: {
    fr: 'Évaluation au jour de la publication, telle que l’entreprise la lit.',
    en: 'Evaluation on the day of publication, as the company reads it.',
  },
  currentResult: { fr: 'Voir le résultat actuel', en: 'See the current result' },
  resultIn: { fr: 'Résultat dans chaque promotion', en: 'Result in each cohort' },
  notExamined: {
    fr: 'Cette entreprise n’a pas été examinée pour cette promotion.',
    en: 'This company was not examined for this cohort.',
  },
  backToProfile: { fr: 'Corriger votre fiche', en: 'Correct your profile' },
} as const;
