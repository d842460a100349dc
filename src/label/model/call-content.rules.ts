import type { Lang, Said } from '#kit/base/i18n.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { plainWords } from '#kit/base/text.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { ambiguityIn } from '#kit/tables/ambiguity.ts';

/** How well something is established: S read in the source, P press, I deduced, ? not established. */
export type Mark = 'S' | 'P' | 'I' | '?';

/** Where something was read. `url` is null when the page is not recorded. */
export interface SourceRef {
  readonly name: string;
  readonly url: string | null;
  readonly mark: Mark;
}

/** What a rule of a call looks at in the governance and the means of a candidate. `share` is in hundredths, `people` and `time` may be halves. */
export const measures = {
  entrepreneurShare: measure(
    'share',
    'Part d’entrepreneurs de start-up dans les instances',
    'Share of startup entrepreneurs in steering bodies',
  ),
  boardMembers: measure('count', 'Membres du board', 'Members of the board'),
  boardEntrepreneurs: measure('count', 'Entrepreneurs au board', 'Entrepreneurs on the board'),
  passLaureates: measure(
    'count',
    'Lauréats du programme dans la gouvernance',
    'Programme laureates in the governance',
  ),
  presidentIsEntrepreneur: measure(
    'yes',
    'Présidence tenue par un entrepreneur de start-up',
    'A startup entrepreneur presides',
  ),
  publicPartnersByRight: measure(
    'yes',
    'Partenaires publics membres de droit',
    'Public partners are members by right',
  ),
  legalPerson: measure('yes', 'Personne morale dédiée', 'A dedicated legal person'),
  fullTimeStaff: measure('people', 'Salariés, en équivalents temps plein', 'Staff, in full-time equivalents'),
  startups: measure('count', 'Start-up à fédérer', 'Startups to federate'),
  champions: measure(
    'count',
    'Entreprises en hypercroissance sur le territoire',
    'High-growth companies on the territory',
  ),
  memberHours: measure(
    'time',
    'Heures bénévoles par mois, chaque membre du board',
    'Volunteer hours a month, each board member',
  ),
  presidentHours: measure(
    'time',
    'Heures bénévoles par mois, présidence',
    'Volunteer hours a month, the president',
  ),
  totemBuilding: measure('yes', 'Bâtiment totem', 'Totem building'),
} as const;

export type Measure = keyof typeof measures;
export const measureKeys = Object.keys(measures) as Measure[];

/** A measure counted among another: there cannot be more of the first. */
export const within: readonly (readonly [Measure, Measure])[] = [
  ['boardEntrepreneurs', 'boardMembers'],
  ['champions', 'startups'],
];

/** One value that a source gives to a rule; the edition applies one of them (LBL-17). `yes` is 1 and `no` is 0. */
export interface RuleValue {
  readonly value: number;
  readonly active: boolean;
  readonly sources: readonly SourceRef[];
}

export interface CallRule {
  readonly key: string;
  /** The variants of the label that it binds; every one when empty. */
  readonly variants: readonly string[];
  readonly measure: Measure;
  readonly needs: 'at_least' | 'at_most' | 'is';
  readonly values: readonly RuleValue[];
  readonly says: Said;
}

/** What a candidate declares. A measure that is absent is not known, which is not zero. */
export type Declared = Readonly<Partial<Record<Measure, number>>>;

/** A worked case that a jurist can read, run each time the call is read: which rules are broken, which cannot be told. */
export interface CallCase {
  readonly key: string;
  readonly says: Said;
  readonly variant: string;
  readonly declared: Declared;
  readonly broken: readonly string[];
  readonly unknown: readonly string[];
}

export type Verdict = 'kept' | 'broken' | 'unknown';

export interface RuleAnswer {
  readonly rule: CallRule;
  readonly declared: number | null;
  /** Under the value that the edition applies. */
  readonly verdict: Verdict;
  /** Other values that sources give and that would answer otherwise. */
  readonly otherwise: readonly RuleValue[];
}

/** The rules of a variant, each with what it says of a declaration (LBL-16). */
export function judgeDeclared(rules: readonly CallRule[], variant: string, declared: Declared): RuleAnswer[] {
  return rulesOf(rules, variant).map((rule) => {
    const given = declared[rule.measure] ?? null;
    const verdict = verdictOf(rule, activeValue(rule), given);
    return {
      ...{ rule, declared: given, verdict },
      otherwise: rule.values.filter((one) => !one.active && verdictOf(rule, one.value, given) !== verdict),
    };
  });
}

export function rulesOf(rules: readonly CallRule[], variant: string): CallRule[] {
  return rules.filter((rule) => rule.variants.length === 0 || rule.variants.includes(variant));
}

/** The value that the edition applies. */
export function activeValue(rule: CallRule): number {
  return rule.values.find((one) => one.active)?.value ?? Number.NaN;
}

function verdictOf(rule: CallRule, value: number, given: number | null): Verdict {
  if (given === null) return 'unknown';
  const kept = { at_least: given >= value, at_most: given <= value, is: given === value }[rule.needs];
  return kept ? 'kept' : 'broken';
}

function measure(unit: 'share' | 'count' | 'people' | 'time' | 'yes', fr: string, en: string) {
  return { unit, name: { fr, en } };
}

/** What a question may be about, with the start of the ids of the data blocks that suit it. */
export const blockTopics = {
  strengths: [
    'finding-rank',
    'finding-speciality',
    'finding-champions',
    'finding-laureates-',
    'finding-chain',
    'figures',
  ],
  weaknesses: ['finding-weak-'],
  ecosystem: ['finding-speciality-', 'finding-chain', 'finding-cooperation-', 'landscape', 'map', 'links'],
  growth: [
    'finding-growth-',
    'finding-champions-',
    'finding-laureates-',
    'champions',
    'origins',
    'outcomes-',
    'funding',
  ],
  community: ['community'],
  project: ['plan-timeline', 'plan-actions', 'plan-targets'],
  team: ['plan-team', 'plan-board'],
  budget: ['plan-budget', 'plan-funders', 'plan-team'],
  building: ['plan-place'],
} as const;
export type BlockTopic = keyof typeof blockTopics;

/** One thing the team writes. `key` is its address: `/candidatures/:slug/dossier/questions/:key`. */
export interface CallQuestion {
  readonly key: string;
  readonly ask: Said;
  readonly why: Said;
  readonly blocks?: BlockTopic | null | undefined;
  readonly sources: readonly SourceRef[];
}

export interface CallCriterion {
  /** C1 … C5. */
  readonly key: string;
  readonly name: Said;
  readonly looksAt: Said;
  /** Its part of the whole, in per cent (1 to 100); null: not weighted, which is not zero. */
  readonly weight: number | null;
  /** The score below which it is not met, on the scale of the edition; null: none. */
  readonly threshold: number | null;
  /** What is looked at to give each score. */
  readonly guidance: Said | null;
  readonly sources: readonly SourceRef[];
  readonly questions: readonly CallQuestion[];
}

/** Whether its only question says no more than its name, as in the templates that have no questions of their own. */
export function repeatsItsName({ name, questions: [question, other] }: CallCriterion): boolean {
  if (!question || other) return false;
  const repeats = [name.fr, `Comment répondez-vous au critère ${name.fr}`];
  return repeats.some((text) => plainWords(text) === plainWords(question.ask.fr));
}

/** The scores that an expert may give: from `min` to `max`, both included, by `step`. */
export interface CallScale {
  readonly min: number;
  readonly max: number;
  readonly step: number;
}

/** A number the call asks for. `evidence` names the indicator of the evidence module, null where none exists yet. */
export interface CallIndicator {
  readonly key: string;
  readonly criterion: string;
  readonly evidence: string | null;
  readonly name: Said;
  readonly definition: Said;
  readonly unit: Said;
  readonly sources: readonly SourceRef[];
}

/** A place for a piece. `slot` is the same word as in evidence's pieces. */
export interface CallPiece {
  readonly slot: string;
  readonly name: Said;
  readonly why: Said;
  readonly sources: readonly SourceRef[];
}

/** What changes from one edition to the next and must be data; null is « non connu », not code (label.md, « Evolutions »). */
export interface CallParameters {
  /** LBL-15: one letter per structure, or several. */
  readonly oneSignatoryPerStructure: 'yes' | 'no' | null;
  /** From deposit to the completeness check, in months (F1.11). */
  readonly completenessMonths: number | null;
  /** The first label, in years, and its planned confirmation (F1.14). */
  readonly validityYears: number | null;
  readonly confirmationYears: number | null;
  /** The day, month or year when every label of the edition ends, where it is one for all (2023–2025: F2.10). */
  readonly validUntil: PartialDate | null;
  /** False where it is not known whether the number of labels is limited: `numerusClausus` null then says nothing. */
  readonly ceilingKnown: boolean;
  /** How many days a candidate has to answer an intended refusal, or an audit (JRY-25); null where the edition does not say (`usualReplyDays`). */
  readonly replyDays?: number | null;
  /** A « document de synthèse » comes before a full file, as in 2015 (T1, F1.15). */
  readonly summaryFirst?: boolean;
  /** The committee may meet outside Totem; the office then records its advice. */
  readonly outsideAdvice?: boolean | null | undefined;
  /** A territory without an account may create one while the call is open. */
  readonly selfSignUp?: boolean | null | undefined;
  /** The territory and the office meet every month while the label is held. */
  readonly monthlyMeetings?: boolean | null | undefined;
  /** For how many days an audit’s report may be replaced (JRY-24); see `auditDelays`. */
  readonly auditReportDays?: number | null;
  /** How long a team may answer the draft report of a site visit, in days; absent where the edition says nothing. */
  readonly visitReplyDays?: number | null;
}

/** A kind of recognition that the edition gives: a métropole, a thematic network, a Capitale, a Communauté, a hub abroad. */
export interface CallVariant {
  readonly key: string;
  readonly name: Said;
  /** A thematic network was « officially not a label » (LBL-18, F2.4): it never receives one. */
  readonly isLabel: boolean;
  /** Given outside France (F4.4): who asks for it names a city and a country instead of communes. */
  readonly abroad?: boolean;
  readonly given: number | null;
  readonly sources: readonly SourceRef[];
}

/** A statement about the call with its source: a text published, a number announced, a contradiction. */
export interface CallFact {
  readonly key: string;
  readonly said: Said;
  readonly date: PartialDate | null;
  readonly sources: readonly SourceRef[];
}

/** A line of a call's blank Word form: a question, or a title. The first has no text, and stands for what precedes them. */
export interface FormLabel {
  readonly text: string;
  /** The key of the question that it asks, if any. */
  readonly question: string | null;
  /** How many tables are around it. */
  readonly depth: number;
  /** The hashes of what the blank form has between it and the next. */
  readonly hashes: readonly string[];
}

/** The content of one edition, as `label.edition.content` keeps it. */
export interface CallContent {
  /** The closing hour on its last day. Absent from an edition that has none. */
  readonly closesAt?: string;
  readonly territory: Said;
  /** The text of the regulation, paragraphs apart by an empty line; null where it is not known. */
  readonly regulation: Said | null;
  /** Null where the edition scores nothing, or nobody knows how. */
  readonly scale: CallScale | null;
  /** The mean (weighted when the criteria are) below which the whole is not met, on the same scale. */
  readonly threshold: number | null;
  /** What a candidature needs among those who examine it (« finance », « territoire »): at least one expert of each (J6.7). */
  readonly expertises: readonly string[];
  readonly criteria: readonly CallCriterion[];
  readonly indicators: readonly CallIndicator[];
  readonly pieces: readonly CallPiece[];
  /** Typed questions, beside the long answers to the criteria. Absent from an edition that has none. */
  readonly questionnaire?: Questionnaire;
  /** The blank Word form that gave an outside call its questions. */
  readonly wordForm?: readonly FormLabel[];
  readonly parameters: CallParameters;
  readonly variants: readonly CallVariant[];
  readonly rules: readonly CallRule[];
  readonly cases: readonly CallCase[];
  /** What this version changes in the one before, and for whom; null for a first one. */
  readonly effect: Said | null;
  readonly facts: readonly CallFact[];
  readonly conflicts: readonly CallFact[];
  readonly unknowns: readonly CallFact[];
}

/** An edition keeps its bytes: what it was published without is absent, and reads here as not known. */
export function wholeContent(kept: CallContent): CallContent {
  const { variants = [], rules = [], cases = [], effect = null, parameters } = kept;
  const { regulation = null, scale = null, threshold = null, expertises = [] } = kept;
  const { validUntil = null, ceilingKnown = true, summaryFirst = false } = parameters;
  return {
    ...kept,
    variants: variants.map((one) => ({ abroad: false, ...one })),
    ...{ rules, cases, effect, regulation, scale, threshold, expertises },
    criteria: kept.criteria.map(wholeCriterion),
    parameters: { ...parameters, validUntil, ceilingKnown, summaryFirst },
  };
}

function wholeCriterion(kept: CallCriterion): CallCriterion {
  const { weight = null, threshold = null, guidance = null } = kept;
  return { ...kept, weight, threshold, guidance };
}

/** A typed value of a measure; NaN if it is unreadable or, with `isChecked`, reads two ways. */
export function measureIn(text: string, measure: Measure, lang?: Lang): number {
  const { unit } = measures[measure];
  if (lang && unit !== 'share' && ambiguityIn('number', text, lang)) return Number.NaN;
  const kind = unit === 'share' || lang !== 'en' ? 'percent' : 'number';
  return numberIn(text, unit === 'count' ? unit : kind, lang, 4);
}
