import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import { actsMatterOf } from '../../law/acts-matter.rules.ts';
import type { BallotMode } from '../../law/ballot-mode.rules.ts';
import { profiles } from '../../law/profiles.rules.ts';
import type { Deliberation } from '../../model/deliberation.rules.ts';
import { type ScdlFault, type ScdlRow, scdlFaults } from './row.rules.ts';

/** What each fault of a row means to its reader (SCDL délibérations 2.1.5). */
export const scdlFaultWords: Readonly<Record<ScdlFault, Said>> = {
  COLL_NOM_REQUIRED: { fr: 'le nom de l’assemblée manque', en: 'the name of the assembly is missing' },
  COLL_SIRET_REQUIRED: {
    fr: 'le SIRET de l’assemblée n’est pas connu',
    en: 'the SIRET of the assembly is not known',
  },
  DELIB_ID_REQUIRED: {
    fr: 'le numéro de la délibération n’est pas connu',
    en: 'the number of the deliberation is not known',
  },
  DELIB_DATE_REQUIRED: {
    fr: 'la date de la délibération n’est pas connue',
    en: 'the date of the deliberation is not known',
  },
  DELIB_MATIERE_CODE_REQUIRED: {
    fr: 'le code de matière n’a pas été choisi',
    en: 'the matter code has not been chosen',
  },
  DELIB_MATIERE_NOM_REQUIRED: {
    fr: 'le nom de matière n’a pas été choisi',
    en: 'the matter name has not been chosen',
  },
  DELIB_OBJET_REQUIRED: { fr: 'l’objet manque', en: 'the subject is missing' },
  COLL_SIRET_PATTERN: { fr: 'le SIRET n’a pas quatorze chiffres', en: 'the SIRET is not fourteen digits' },
  COLL_SIRET_LUHN: {
    fr: 'le SIRET est erroné : sa clé de contrôle ne convient pas',
    en: 'the SIRET is not valid: its check digit is wrong',
  },
  DELIB_DATE_FORMAT: {
    fr: 'la date de la délibération n’est pas connue au jour près',
    en: 'the date of the deliberation is not known to the day',
  },
  PREF_DATE_FORMAT: {
    fr: 'la date de réception en préfecture n’est pas connue au jour près',
    en: 'the date of receipt by the préfecture is not known to the day',
  },
  DELIB_MATIERE_CODE_PATTERN: {
    fr: 'le code de matière ne s’écrit pas comme « 8.9 »',
    en: 'the matter code is not written like "8.9"',
  },
  DELIB_MATIERE_NOM_NOMENCLATURE: {
    fr: 'le nom de matière n’est pas de la nomenclature ACTES, « niveau 1/niveau 2 »',
    en: 'the matter name is not from the ACTES nomenclature, "level 1/level 2"',
  },
  BUDGET_ANNEE_PATTERN: {
    fr: 'l’année du budget ne s’écrit pas 2027 ou 2027/2028',
    en: 'the budget year is not written 2027 or 2027/2028',
  },
  BUDGET_ANNEE_INTERVAL: {
    fr: 'la seconde année du budget ne suit pas la première',
    en: 'the second budget year does not follow the first',
  },
  BUDGET_COHESION: {
    fr: 'l’année et le nom du budget vont ensemble',
    en: 'the year and the name of the budget go together',
  },
  PREF_BEFORE_DELIB: {
    fr: 'la réception en préfecture précède la délibération',
    en: 'the préfecture’s receipt comes before the deliberation',
  },
  VOTE_COHESION: {
    fr: 'les cinq nombres du vote vont ensemble ou manquent ensemble',
    en: 'the five vote counts are given together or not at all',
  },
  VOTE_INTEGER: {
    fr: 'un nombre du vote n’est pas un entier',
    en: 'a vote count is not a whole number',
  },
  VOTE_REEL_OVER_EFFECTIF: {
    fr: 'plus de votants que de membres en exercice',
    en: 'more voters than members in office',
  },
  VOTE_POUR_OVER_REEL: { fr: 'plus de voix pour que de votants', en: 'more votes for than voters' },
  VOTE_CONTRE_OVER_REEL: { fr: 'plus de voix contre que de votants', en: 'more votes against than voters' },
  VOTE_ABSTENTION_OVER_REEL: { fr: 'plus d’abstentions que de votants', en: 'more abstentions than voters' },
  VOTE_SUM: {
    fr: 'pour, contre et abstentions ne font pas le nombre de votants',
    en: 'for, against and abstentions do not add up to the voters',
  },
  DELIB_URL_FORMAT: {
    fr: 'le lien vers le document n’est pas valide',
    en: 'the link to the document is not valid',
  },
  UNKNOWN_FIELD: { fr: 'un champ n’est pas du schéma', en: 'a field is not in the schema' },
};

/** Voices of a deliberation, proxies included; null is unknown. */
export interface VoteCounts {
  readonly inOffice: number | null;
  readonly for: number | null;
  readonly against: number | null;
  readonly abstain: number | null;
  /** Blank and null papers of a secret ballot; absent when there are none to count. */
  readonly blankAndNull?: number | null;
}

export type ScdlNoteCode =
  | 'NO_VOTE_TAKEN'
  | 'NOMINATION_WITHOUT_SIDES'
  | 'VOTES_PARTLY_UNKNOWN'
  | 'BLANKS_LEFT_OUT'
  | 'BLANKS_AS_ABSTENTIONS'
  | 'BLANKS_UNKNOWN';

export interface ScdlNote {
  readonly code: ScdlNoteCode;
  readonly note: Said;
}

export interface VoteCells {
  readonly cells: Pick<
    ScdlRow,
    'VOTE_EFFECTIF' | 'VOTE_REEL' | 'VOTE_POUR' | 'VOTE_CONTRE' | 'VOTE_ABSTENTION'
  >;
  readonly notes: readonly ScdlNote[];
}

const notes: Readonly<Record<ScdlNoteCode, Said>> = {
  NO_VOTE_TAKEN: {
    fr: 'le conseil a pris acte, sans vote : les cinq nombres du vote restent vides',
    en: 'the council took note without voting: the five vote counts stay empty',
  },
  NOMINATION_WITHOUT_SIDES: {
    fr: 'une nomination ne se vote ni pour ni contre : les cinq nombres du vote restent vides',
    en: 'a nomination is not voted for or against: the five vote counts stay empty',
  },
  VOTES_PARTLY_UNKNOWN: {
    fr: 'un nombre du vote au moins n’est pas connu : le schéma les veut tous ou aucun, les cinq restent vides',
    en: 'at least one vote count is not known: the schema wants all or none, so the five stay empty',
  },
  BLANKS_LEFT_OUT: {
    fr: 'les bulletins blancs et nuls, sans colonne dans le schéma, ne sont pas dans VOTE_REEL',
    en: 'blank and null papers, which have no column in the schema, are left out of VOTE_REEL',
  },
  BLANKS_AS_ABSTENTIONS: {
    fr: 'les bulletins blancs et nuls sont déclarés dans VOTE_ABSTENTION',
    en: 'blank and null papers are declared in VOTE_ABSTENTION',
  },
  BLANKS_UNKNOWN: {
    fr: 'le nombre de bulletins blancs et nuls n’est pas connu',
    en: 'the number of blank and null papers is not known',
  },
};

const emptyCells: VoteCells['cells'] = {
  VOTE_EFFECTIF: '',
  VOTE_REEL: '',
  VOTE_POUR: '',
  VOTE_CONTRE: '',
  VOTE_ABSTENTION: '',
};

/**
 * Fills the five vote counts of SCDL délibérations 2.1.5, all or none: VOTE_EFFECTIF is the members in office,
 * VOTE_REEL is for + against + abstentions, proxies included, members not taking part excluded. Where to put blank
 * and null papers is not settled: out of VOTE_REEL by default, in VOTE_ABSTENTION by option.
 */
export function voteCells(
  votes: VoteCounts,
  mode: BallotMode | 'noted' | 'nomination' | null,
  blanks: 'left_out' | 'as_abstentions',
): VoteCells {
  if (mode === 'noted') return { cells: emptyCells, notes: [noteOf('NO_VOTE_TAKEN')] };
  if (mode === 'nomination') return { cells: emptyCells, notes: [noteOf('NOMINATION_WITHOUT_SIDES')] };
  const { inOffice, for: inFavour, against, abstain } = votes;
  const papers = votes.blankAndNull === undefined ? 0 : votes.blankAndNull;
  const counting = blanks === 'as_abstentions';
  if (inOffice === null || inFavour === null || against === null || abstain === null) {
    return { cells: emptyCells, notes: [noteOf('VOTES_PARTLY_UNKNOWN')] };
  }
  // Declared as abstentions, an unknown number of papers makes the abstentions unknown too.
  if (papers === null && counting) {
    return { cells: emptyCells, notes: [noteOf('BLANKS_UNKNOWN'), noteOf('VOTES_PARTLY_UNKNOWN')] };
  }
  const abstentions = abstain + (counting ? (papers ?? 0) : 0);
  return {
    cells: {
      VOTE_EFFECTIF: `${inOffice}`,
      VOTE_REEL: `${inFavour + against + abstentions}`,
      VOTE_POUR: `${inFavour}`,
      VOTE_CONTRE: `${against}`,
      VOTE_ABSTENTION: `${abstentions}`,
    },
    notes: papers === 0 ? [] : [noteOf(paperNote(papers, counting))],
  };
}

function paperNote(papers: number | null, counting: boolean): ScdlNoteCode {
  if (papers === null) return 'BLANKS_UNKNOWN';
  return counting ? 'BLANKS_AS_ABSTENTIONS' : 'BLANKS_LEFT_OUT';
}

function noteOf(code: ScdlNoteCode): ScdlNote {
  return { code, note: notes[code] };
}

/** A deliberation as it is known. Null is unknown, and is never written as zero. */
export interface DeliberationRecord {
  readonly bodyName: string;
  readonly siret: string | null;
  readonly id: string | null;
  readonly date: PartialDate | null;
  /** When the date is unknown, the days it lies between. */
  readonly dateBounds?: { readonly after: PartialDate; readonly before: PartialDate };
  readonly matterCode: string | null;
  /** « level 1/level 2 »; when null, the nomenclature names the code. */
  readonly matterName: string | null;
  readonly object: string;
  readonly budget?: { readonly years: string; readonly name: string };
  readonly prefecture?: { readonly id: string | null; readonly date: PartialDate | null };
  readonly votes: VoteCounts;
  /** How it was voted; 'noted' when the council took note without voting, null when not known; a nomination has no sides. */
  readonly mode: BallotMode | 'noted' | 'nomination' | null;
  readonly url: string | null;
}

export interface ScdlExport {
  readonly row: ScdlRow;
  /** What the row leaves out, and why. */
  readonly notes: readonly ScdlNote[];
}

export interface ScdlRefusal {
  readonly code: ScdlFault | 'NOT_A_PUBLIC_BODY';
  readonly reason: Said;
}

/**
 * Maps a deliberation to a row of SCDL délibérations 2.1.5, or says every reason why it cannot be one: a required
 * field that is unknown is not made up (no date, no row). Vote counts are all given or all empty.
 */
export function scdlFromDeliberation(
  record: DeliberationRecord,
  options: { readonly blanks?: 'left_out' | 'as_abstentions' } = {},
): Result<ScdlExport, ScdlRefusal> {
  const votes = voteCells(record.votes, record.mode, options.blanks ?? 'left_out');
  const row = rowOf(record, votes);
  const faults = scdlFaults(row);
  if (faults.length > 0) return refuse(...faults.map((code) => ({ code, reason: reasonOf(code, record) })));
  return ok({ row, notes: votes.notes });
}

function rowOf(record: DeliberationRecord, votes: VoteCells): ScdlRow {
  const named = record.matterCode === null ? null : actsMatterOf(record.matterCode);
  return {
    COLL_NOM: record.bodyName,
    COLL_SIRET: record.siret ?? '',
    DELIB_ID: record.id ?? '',
    DELIB_DATE: record.date ?? '',
    DELIB_MATIERE_CODE: record.matterCode ?? '',
    DELIB_MATIERE_NOM: record.matterName ?? named?.name.fr ?? '',
    DELIB_OBJET: record.object,
    BUDGET_ANNEE: record.budget?.years ?? '',
    BUDGET_NOM: record.budget?.name ?? '',
    PREF_ID: record.prefecture?.id ?? '',
    PREF_DATE: record.prefecture?.date ?? '',
    ...votes.cells,
    DELIB_URL: record.url ?? '',
  };
}

function reasonOf(code: ScdlFault, { dateBounds }: DeliberationRecord): Said {
  const words = scdlFaultWords[code];
  if (code !== 'DELIB_DATE_REQUIRED' || !dateBounds) return words;
  const { after, before } = dateBounds;
  return {
    fr: `${words.fr} (entre le ${formatPartialDate(after, 'fr')} et le ${formatPartialDate(before, 'fr')})`,
    en: `${words.en} (between ${formatPartialDate(after, 'en')} and ${formatPartialDate(before, 'en')})`,
  };
}

/** What SCDL délibérations 2.1.5 makes of a deliberation: its row, or every reason why there is none. */
export interface DeliberationScdl {
  readonly row: ScdlRow | null;
  readonly refusals: readonly ScdlRefusal[];
  /** What the row leaves out, or would leave out, and why. */
  readonly notes: readonly ScdlNote[];
}

/** Where blank and null papers go: not settled, so declared by whoever asks for the file (« blancs=abstentions »). */
export type BlankOption = 'left_out' | 'as_abstentions';

/** The address of the extract of a deliberation on this instance. */
export function extractPath(slug: string): string {
  return `/conseil/deliberations/${slug}/extrait.pdf`;
}

/**
 * The row of a deliberation, by what its assembly's profile says of SCDL (none for an association) and by `scdlFromDeliberation`. The object of a rehearsal says that it is one: the standard has
 * no field for it, and a row travels without its page. `publicUrl` comes without a final slash.
 */
export function deliberationScdl(
  deliberation: Deliberation,
  publicUrl: string,
  blanks?: BlankOption,
): DeliberationScdl {
  const record = recordOf(deliberation, publicUrl);
  const { blanksInScdl } = profiles[deliberation.assembly.profile].rules;
  if (blanksInScdl.value === 'not_published')
    return { row: null, refusals: [{ code: 'NOT_A_PUBLIC_BODY', reason: blanksInScdl.says }], notes: [] };
  // Whoever asks for the file may declare blanks as abstentions; else the assembly's own rule holds.
  const asked = blanks ?? blanksInScdl.value;
  const exported = scdlFromDeliberation(record, { blanks: asked });
  if (exported.ok) return { row: exported.value.row, refusals: [], notes: exported.value.notes };
  const { notes } = voteCells(record.votes, record.mode, asked);
  return { row: null, refusals: exported.refusals, notes };
}

/** The object as every file carries it: that of a rehearsal says what it is, since a file travels without its page. */
export function exportedObject({ standing, object }: Pick<Deliberation, 'standing' | 'object'>): string {
  return standing === 'rehearsal' ? `Répétition, sans valeur juridique : ${object}` : object;
}

/** Blank and null papers together; null when one of the two is not known. */
function papersOf({ others }: Deliberation): number | null {
  return others.blank === null || others.null === null ? null : others.blank + others.null;
}

function recordOf(deliberation: Deliberation, publicUrl: string): DeliberationRecord {
  const { assembly, counts, bounds, mode, outcome } = deliberation;
  return {
    bodyName: assembly.name,
    siret: assembly.siret,
    id: deliberation.number?.text ?? null,
    date: deliberation.date,
    ...(bounds === null ? {} : { dateBounds: bounds }),
    matterCode: deliberation.matter?.code ?? null,
    matterName: null,
    object: exportedObject(deliberation),
    votes: {
      inOffice: counts.inOffice.value,
      for: counts.for.value,
      against: counts.against.value,
      abstain: counts.abstain.value,
      ...(deliberation.mode === 'secret' && { blankAndNull: papersOf(deliberation) }),
    },
    mode:
      outcome === 'noted' ? 'noted' : outcome === 'appointed' || mode === 'no_ballot' ? 'nomination' : mode,
    url: publicUrl + extractPath(deliberation.slug),
  };
}
