import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { handTrack, unstatedReason } from '../core/cohort.rules.ts';
import type { Reason, Standing, Verdict } from '../evaluator/select.rules.ts';
import { type FactName, metricOf } from '../metrics/catalogue.rules.ts';
import { factText, knownText, valueText } from '../metrics/messages.ts';
import { criterionText, ruleWords } from '../rule-sets/messages.ts';
import type { Check, Shown, Trace, TrackTrace } from './trace.rules.ts';

export const selectionWords = {
  ...ruleWords,
  result: { fr: 'Résultat', en: 'Result' },
  reason: { fr: 'Motif', en: 'Reason' },
  companies: { fr: 'Entreprises examinées', en: 'Companies examined' },
  companiesNote: {
    fr: 'Les startups, PME et grandes entreprises de l’annuaire, et toute organisation qui a des données d’entreprise, en activité à la date de référence.',
    en: 'Startups, SMEs, large companies and any other organisation in the directory with company data, active on the reference date.',
  },
  noCompany: { fr: 'Aucune entreprise ne correspond.', en: 'No company matches.' },
  noTrack: {
    fr: 'Ajoutez une catégorie pour retenir des entreprises.',
    en: 'Add a category to select companies.',
  },
  toComplete: {
    fr: 'Certains seuils ou nombres de places ne sont pas connus, ou varient selon la source. Les entreprises concernées restent en suspens. Complétez les règles, ou simulez d’autres seuils.',
    en: 'Some thresholds or numbers of places are not known or vary by source, so the companies affected stay pending. Complete the rules, or use “Try other thresholds”.',
  },
  sameSiren: {
    fr: 'Ces fiches ont le même SIREN, et seule la première est examinée. Fusionnez-les dans l’annuaire pour réunir leurs chiffres : ',
    en: 'These profiles share a SIREN, and only the first is examined. Merge them in the directory to bring their figures together: ',
  },
  publish: { fr: 'Publier le palmarès', en: 'Publish the cohort' },
  whatIf: { fr: 'Simuler d’autres seuils', en: 'Try other thresholds' },
  whatIfLead: {
    fr: 'Voyez quelles entreprises seraient ajoutées ou retirées. Laissez un champ vide pour garder la règle actuelle. Rien n’est enregistré.',
    en: 'See which companies would be added or removed. Leave a field blank to keep the current rule. Nothing is saved.',
  },
  whatIfPublicOnly: {
    fr: 'La simulation ignore les chiffres confidentiels : son résultat peut donc différer de la sélection.',
    en: 'The simulation leaves out confidential figures, so its result may differ from the selection.',
  },
  simulate: { fr: 'Simuler', en: 'Show the changes' },
  accordingTo: {
    fr: 'Source à utiliser si les seuils diffèrent',
    en: 'Source to use when thresholds differ',
  },
  entrants: { fr: 'Entreprises ajoutées', en: 'Added' },
  leavers: { fr: 'Entreprises retirées', en: 'Removed' },
  unchanged: { fr: 'Restent retenues', en: 'Still selected' },
  decidedBy: { fr: 'Décision', en: 'Decision' },
  byRules: { fr: 'Selon les règles', en: 'By the rules' },
  decide: { fr: 'Retenir ou écarter', en: 'Pick or set aside' },
  decideLead: {
    fr: 'Votre décision l’emporte sur les règles de cette sélection. Vous pouvez la modifier à tout moment ; un palmarès déjà publié ne change pas.',
    en: 'Your decision overrides the rules of this selection. You can change it at any time; a cohort that is already published does not change.',
  },
  pick: { fr: 'Retenir', en: 'Pick' },
  pickHint: {
    fr: 'En plus des places prévues. Le motif sera public, avec le palmarès, sauf si les règles retiennent aussi cette entreprise.',
    en: 'In addition to the places in the rules. The reason will be public, with the cohort, unless the rules also select this company.',
  },
  setAside: { fr: 'Écarter', en: 'Set aside' },
  setAsideHint: {
    fr: 'Sa place revient à la suivante. Le motif n’est pas public, mais l’entreprise pourra le lire après la publication.',
    en: 'Its place goes to the next company. The reason is not public, but the company can read it after publication.',
  },
  followRules: { fr: 'Laisser les règles décider', en: 'Let the rules decide' },
  followRulesHint: { fr: 'Annule votre décision précédente.', en: 'Cancels your earlier decision.' },
  handPicked: { fr: 'Dont choisies par l’équipe', en: 'Of which picked by the team' },
  setAsideCount: { fr: 'Écartées par l’équipe', en: 'Set aside by the team' },
  promotions: { fr: 'Effet du minimum par région', en: 'Effect of the regional minimum' },
  promoted: { fr: 'Entreprise repêchée', en: 'Company added' },
  displaced: { fr: 'À la place de', en: 'In place of' },
  emptyPlace: { fr: 'une place restée vide', en: 'an empty place' },
  confidential: { fr: 'confidentiel', en: 'confidential' },
  secretRank: {
    fr: 'Le rang est masqué, car ce classement utilise un chiffre confidentiel.',
    en: 'The rank is hidden because this ranking uses a confidential figure.',
  },
  rank: { fr: 'Rang', en: 'Rank' },
  distance: { fr: 'Écart', en: 'Gap' },
  toLastPlace: { fr: 'Écart avec la dernière entreprise retenue', en: 'Gap to the last selected company' },
  onThreshold: {
    fr: 'égal au seuil, ce qui ne suffit pas',
    en: 'equal to the threshold, which is not enough',
  },
  met: { fr: 'Remplie', en: 'Met' },
  unmet: { fr: 'Non remplie', en: 'Not met' },
  open: { fr: 'En suspens', en: 'Pending' },
  profile: { fr: 'Page de l’entreprise', en: 'Company page' },
  assess: { fr: 'Évaluer les critères', en: 'Assess the criteria' },
  assessLead: {
    fr: 'Ces critères ne peuvent pas être calculés automatiquement. Vos réponses s’appliquent à toutes vos sélections.',
    en: 'These criteria cannot be calculated automatically. Your answers apply to all your selections.',
  },
  nothingToAssess: {
    fr: 'Ces règles n’ont aucun critère à évaluer.',
    en: 'These rules have no criteria to assess.',
  },
  keep: { fr: 'Ne pas changer', en: 'Leave unchanged' },
  basis: { fr: 'Justification', en: 'Justification' },
  basisHint: {
    fr: 'Le document ou la réunion qui justifie la réponse. L’entreprise pourra lire ce texte après la publication.',
    en: 'The document or meeting that supports the answer. The company can read this after publication.',
  },
} as const;

export const verdictNames: Readonly<Record<Verdict, Said>> = {
  in: { fr: 'Retenue', en: 'Selected' },
  undecided: { fr: 'En suspens', en: 'Pending' },
  out: { fr: 'Non retenue', en: 'Not selected' },
};

export const verdictCounts: Readonly<Record<Verdict, Said>> = {
  in: { fr: 'Retenues', en: 'Selected' },
  undecided: { fr: 'En suspens', en: 'Pending' },
  out: { fr: 'Non retenues', en: 'Not selected' },
};

export const handNames: Readonly<Record<'in' | 'out', Said>> = {
  in: handTrack.title,
  out: { fr: 'Écartée par l’équipe', en: 'Set aside by the team' },
};

const reasons: Readonly<Record<Reason, Said>> = {
  admitted: { fr: 'Catégorie', en: 'Category' },
  promoted: { fr: 'Repêchée au titre du minimum par région', en: 'Selected to meet the regional minimum' },
  tied: { fr: 'Ex æquo à la dernière place', en: 'Tied for the last place' },
  missing_facts: { fr: 'Donnée manquante', en: 'Missing data' },
  depends_on_source: { fr: 'Dépend de la source', en: 'Depends on the source' },
  threshold_unknown: { fr: 'Règle à compléter', en: 'Rule to be completed' },
  places_unknown: { fr: 'Nombre de places non connu', en: 'Number of places not known' },
  not_eligible: { fr: 'Non éligible', en: 'Not eligible' },
  displaced: {
    fr: 'Remplacée pour respecter le minimum par région',
    en: 'Replaced to meet the regional minimum',
  },
  outranked: { fr: 'Classée après la dernière place', en: 'Ranked below the last place' },
  requirements_unmet: {
    fr: 'Ne remplit les conditions d’aucune catégorie',
    en: 'Does not meet the conditions of any category',
  },
};

export const outcomeNames: Readonly<Record<Standing['outcome'], Said>> = {
  admitted: verdictNames.in,
  promoted: reasons.promoted,
  tied: reasons.tied,
  outranked: reasons.outranked,
  displaced: reasons.displaced,
  places_unknown: reasons.places_unknown,
  unmet: { fr: 'Conditions non remplies', en: 'Conditions not met' },
  unknown: verdictNames.undecided,
};

export function measureText({ fact, measure }: Shown, lang: Lang): string {
  if (measure.confidential) return selectionWords.confidential[lang];
  return knownText(fact, measure, lang);
}

/** Null where a distance means nothing. */
export function distanceText(fact: FactName, distance: string | null, lang: Lang): string | null {
  const { unit } = metricOf(fact);
  if (distance === null || unit === 'yes_no') return null;
  if (distance === '0') return selectionWords.onThreshold[lang];
  if (unit === 'EUR' || unit === 'USD') return valueText(distance, unit, lang);
  return valueText(distance, 'count', lang) + (unit === 'percent' ? '\u00a0pt' : '');
}

/** The main reason, with the missing facts or the distances. */
export function reasonText(trace: Trace, lang: Lang): string {
  if (trace.hand?.reason === unstatedReason) return handNames[trace.hand.verdict][lang];
  if (trace.hand) return handNames[trace.hand.verdict][lang] + selectionWords.colon[lang] + trace.hand.reason;
  if (trace.reason === 'requirements_unmet' && trace.tracks.length === 0) return verdictNames.out[lang];
  const details = [...new Set(reasonDetails(trace, lang))];
  const colon = details.length > 0 ? selectionWords.colon[lang] : '';
  return `${reasons[trace.reason][lang]}${colon}${details.join(lang === 'fr' ? ' ; ' : '; ')}.`;
}

function reasonDetails({ reason, missing, eligibility, tracks }: Trace, lang: Lang): string[] {
  const w = inLang(selectionWords, lang);
  const having = (outcome: string): TrackTrace[] => tracks.filter((one) => one.outcome === outcome);
  const withDistance = (text: string, distance: string | null): string =>
    distance ? `${text} (${w.distance.toLowerCase()}${w.colon}${distance})` : text;
  const deciding = (checks: readonly Check[]): string[] =>
    checks
      .filter((one) => one.decides)
      .map((one) =>
        withDistance(criterionText(one.criterion, lang), distanceText(one.fact, one.distance, lang)),
      );
  switch (reason) {
    case 'missing_facts':
      return missing.map(
        (one) =>
          (one.label?.[lang] ?? factText(one.fact, lang)) +
          (one.measure.gap === 'not_recorded' ? '' : ` (${measureText(one, lang)})`),
      );
    case 'not_eligible':
      return deciding(eligibility);
    case 'requirements_unmet':
      return deciding(tracks.flatMap((one) => one.checks));
    case 'depends_on_source':
    case 'threshold_unknown':
      return deciding([...eligibility, ...having('unknown').flatMap((one) => one.checks)]);
    default:
      return having(reason).map(({ track, rankedBy, distance }) =>
        withDistance(
          track.title[lang],
          rankedBy && distance !== '0' ? distanceText(rankedBy.fact, distance, lang) : null,
        ),
      );
  }
}
