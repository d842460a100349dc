import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { LinkMethod } from '../model/match-state.rules.ts';
import type { RankReason } from './rank.rules.ts';

/** What the queue of matching and its decisions say. */
export const matchingWords = {
  title: { fr: 'Recherche des SIREN', en: 'SIREN matching' },
  lead: {
    fr: 'Retrouvez l’unité légale (SIREN) de chaque organisation. Les correspondances certaines sont enregistrées automatiquement, les autres sont à vérifier.',
    en: 'Find each organisation’s company number (SIREN). Clear matches are linked automatically. You review the others.',
  },
  run: { fr: 'Chercher les SIREN', en: 'Find the SIRENs' },
  runHint: {
    fr: 'La recherche porte sur les nouvelles organisations. Elle est refaite pour les autres si leur nom ou les données Sirene ont changé. Vos réponses sont conservées.',
    en: 'The search covers new organisations, and is repeated for the others if their name or the SIRENE register has changed. Your answers are kept.',
  },
  start: {
    fr: (count: string) => `Commencer la vérification (${count})`,
    en: (count: string) => `Start reviewing (${count})`,
  },
  counts: { fr: 'Avancement', en: 'Progress' },
  totals: {
    fr: (actors: string, linked: string, units: string) =>
      `Organisations : ${actors}. Organisations liées à un SIREN : ${linked}. SIREN différents : ${units}.`,
    en: (actors: string, linked: string, units: string) =>
      `Organisations: ${actors}. Linked to a SIREN: ${linked}. Distinct SIRENs: ${units}.`,
  },
  totalsWhy: {
    fr: 'Plusieurs organisations peuvent avoir le même SIREN, et une organisation peut en avoir plusieurs.',
    en: 'Several organisations can share a SIREN, and one organisation can have several.',
  },
  noReferenceTitle: { fr: 'Aucun répertoire importé', en: 'No SIRENE data imported' },
  noReferenceWhy: {
    fr: 'La recherche utilise le répertoire SIRENE. Pour importer les fichiers de l’INSEE (StockUniteLegale, et StockEtablissement pour les adresses), lancez cette commande sur le serveur :',
    en: 'The search uses the SIRENE register. To import the INSEE files (StockUniteLegale, and StockEtablissement for addresses), run this command on the server:',
  },
  noReferenceCommand: {
    fr: 'totem register import --legal-units StockUniteLegale_utf8.zip --establishments StockEtablissement_utf8.zip --department 38',
    en: 'totem register import --legal-units StockUniteLegale_utf8.zip --establishments StockEtablissement_utf8.zip --department 38',
  },
  reference: {
    fr: (title: string, day: string) => `Répertoire : ${title}, édition du ${day}.`,
    en: (title: string, day: string) => `SIRENE data: ${title}, edition dated ${day}.`,
  },
  working: { fr: 'Recherche en cours :', en: 'Search in progress:' },
  failed: {
    fr: 'La dernière recherche a échoué et rien n’a été enregistré. Relancez-la.',
    en: 'The last search failed and nothing was saved. Run it again.',
  },
  done: {
    fr: (at: string, asked: string, match: string, review: string, none: string) =>
      `Dernière recherche, ${at}. Organisations recherchées : ${asked} ; liées automatiquement : ${match} ; à examiner : ${review} ; sans SIREN trouvé : ${none}.`,
    en: (at: string, asked: string, match: string, review: string, none: string) =>
      `Last search, ${at}. Organisations searched: ${asked}; linked automatically: ${match}; to review: ${review}; no SIREN found: ${none}.`,
  },
  nothingToAsk: {
    fr: 'Rien de nouveau : ni les organisations ni les données Sirene n’ont changé depuis la dernière recherche.',
    en: 'Nothing new: the organisations and the SIRENE data have not changed since the last search.',
  },
  order: {
    fr: 'Classement par priorité, puis par score. Points de priorité : SIREN proposé pour plusieurs organisations (40), acteur public ou grande entreprise (30), liens avec d’autres organisations (4 chacun, 24 au plus), activité cessée (10), homonymes (10). Les cas remis à plus tard sont en fin de liste.',
    en: 'Sorted by priority, then by score. Priority points: SIREN suggested for several organisations (40), public body or large company (30), links with other organisations (4 each, up to 24), best match has closed (10), identical names (10). Postponed cases come last.',
  },
  empty: { fr: 'Aucune organisation', en: 'No organisations' },
  emptyReview: {
    fr: 'Il n’y a rien à vérifier. Importez une liste ou une édition du répertoire, puis lancez la recherche.',
    en: 'There is nothing to review. Import a list or new SIRENE data, then run the search.',
  },
  emptyOther: { fr: 'Aucune organisation n’a ce statut.', en: 'No organisation has this status.' },
  colActor: { fr: 'Organisation', en: 'Organisation' },
  colWhy: { fr: 'Priorité', en: 'Priority' },
  colCandidates: { fr: 'Candidats', en: 'Candidates' },
  colWho: { fr: 'Ouvert par', en: 'Opened by' },
  candidates: {
    fr: (count: number, score: string) => (count === 0 ? 'aucun' : `${count} (meilleur score : ${score})`),
    en: (count: number, score: string) => (count === 0 ? 'none' : `${count} (best score: ${score})`),
  },
  points: {
    fr: (points: number) => counted(points, 'fr', 'point'),
    en: (points: number) => counted(points, 'en', 'point'),
  },
  deferred: {
    fr: (day: string) => `remis à plus tard le ${day}`,
    en: (day: string) => `postponed on ${day}`,
  },
  nobody: { fr: 'personne', en: 'nobody' },
  since: {
    fr: (who: string, hour: string) => `${who} depuis ${hour}`,
    en: (who: string, hour: string) => `${who} since ${hour}`,
  },
  you: { fr: 'vous', en: 'you' },
  decisions: { fr: 'Dernières décisions', en: 'Latest decisions' },
  decisionsLead: {
    fr: 'Les décisions automatiques et celles de l’équipe, avec leurs motifs. Si vous annulez une décision, le SIREN est retiré et l’organisation est de nouveau à examiner. L’historique est conservé.',
    en: 'Automatic and team decisions, with their reasons. If you undo one, the SIREN is removed and the organisation needs reviewing again. The history is kept.',
  },
  decisionsCsv: { fr: 'Toutes les décisions (CSV)', en: 'All decisions (CSV)' },
  onlyTeam: { fr: 'Seulement celles de l’équipe', en: 'Team decisions only' },
  allDecisions: {
    fr: 'Toutes, y compris les décisions automatiques',
    en: 'All, including automatic decisions',
  },
  noDecision: { fr: 'Aucune décision', en: 'No decisions' },
  noDecisionWhy: {
    fr: 'Lancez la recherche, puis vérifiez les SIREN proposés. Les décisions s’afficheront ici et pourront être annulées.',
    en: 'Run the search, then review the suggested SIRENs. Decisions will appear here, where you can undo them.',
  },
  colDecision: { fr: 'Décision', en: 'Decision' },
  colMethod: { fr: 'Méthode', en: 'Method' },
  colWhen: { fr: 'Date et auteur', en: 'Date and author' },
  colUndo: { fr: 'Annuler', en: 'Undo' },
  undo: { fr: 'Annuler', en: 'Undo' },
  undone: {
    fr: (day: string) => `annulée le ${day}`,
    en: (day: string) => `undone on ${day}`,
  },
  undoneWith: {
    fr: (number: string) => ` avec l’import n° ${number}`,
    en: (number: string) => ` with import no. ${number}`,
  },
  undoneNotice: {
    fr: 'Décision annulée : le SIREN de cette organisation est de nouveau à vérifier.',
    en: 'Decision undone: this organisation’s SIREN needs reviewing again.',
  },
  launched: { fr: (who: string) => `lancé par ${who}`, en: (who: string) => `started by ${who}` },
  linkedTo: {
    fr: (siren: string) => `lié au SIREN ${siren}`,
    en: (siren: string) => `linked to SIREN ${siren}`,
  },
  none_of_these: { fr: 'aucun des candidats', en: 'none of the candidates' },
  not_a_unit: { fr: 'n’est pas une unité légale', en: 'not a legal unit' },
  score: { fr: (score: string) => `score ${score}`, en: (score: string) => `score ${score}` },
} as const;

export const rankWords: Readonly<Record<RankReason, Said<(count: number) => string>>> = {
  SIREN_WANTED: {
    fr: (count) =>
      `SIREN aussi proposé pour ${counted(count, 'fr', 'autre organisation', 'autres organisations')}`,
    en: (count) => `SIREN also suggested for ${counted(count, 'en', 'other organisation')}`,
  },
  PUBLIC_OR_LARGE: {
    fr: () => 'acteur public ou grande entreprise',
    en: () => 'public body or large company',
  },
  RELATIONS: {
    fr: (count) =>
      count === 1 ? '1 lien avec une autre organisation' : `${count} liens avec d’autres organisations`,
    en: (count) =>
      count === 1 ? '1 link with another organisation' : `${count} links with other organisations`,
  },
  CLOSED: {
    fr: () => 'le premier organisme proposé a cessé son activité',
    en: () => 'the best match has closed',
  },
  NAMESAKES: {
    fr: () => 'deux candidats aux scores proches',
    en: () => 'two candidates with similar scores',
  },
};

export const methodWords: Readonly<Record<LinkMethod | 'answer', Said>> = {
  identifier: { fr: 'automatique, SIREN déjà renseigné', en: 'automatic, SIREN already provided' },
  rule: { fr: 'automatique, par le nom et le lieu', en: 'automatic, by name and location' },
  candidate: { fr: 'manuelle, parmi les unités proposées', en: 'manual, chosen from the suggestions' },
  typed: { fr: 'manuelle, SIREN saisi', en: 'manual, SIREN entered by hand' },
  online: {
    fr: 'manuelle, d’après le répertoire en ligne',
    en: 'manual, from the online register',
  },
  answer: { fr: 'manuelle', en: 'manual' },
};

export const matchingRefusals = {
  NO_REFERENCE: {
    fr: 'Aucune unité légale n’est importée. Importez d’abord le répertoire SIRENE.',
    en: 'No legal units have been imported. Import the SIRENE data first.',
  },
  REFERENCE_TOO_LARGE: {
    fr: 'Le répertoire importé dépasse la limite de 1,5 million d’unités. Remplacez-le par celui de votre territoire, sans perdre aucun lien : totem register import --replace --department 38 --legal-units FICHIER --establishments FICHIER.',
    en: 'The imported SIRENE data exceeds the limit of 1.5 million units. Replace it with the data for your territory (existing links will be kept): totem register import --replace --department 38 --legal-units FILE --establishments FILE.',
  },
  UNDER_WAY: {
    fr: 'Une recherche est déjà en cours. Attendez qu’elle se termine.',
    en: 'A search is already running. Wait for it to finish.',
  },
  ALREADY_UNDONE: {
    fr: 'Cette décision était déjà annulée.',
    en: 'This decision has already been undone.',
  },
} as const;
