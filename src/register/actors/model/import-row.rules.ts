import type { Said } from '#kit/base/i18n.ts';
import type { RelationType } from '../core/vocabulary.rules.ts';
import type { ActorField, ValueContent } from './actor-fields.rules.ts';
import type { MatchReason } from './identity.rules.ts';
import type { ImportField } from './import-fields.rules.ts';

/** Why a row is refused: it comes back in a file, to be corrected and sent again. */
export type RowFaultCode =
  | 'NAME_MISSING'
  | 'NAME_TOO_LONG'
  | 'GARBLED'
  | 'KIND_MISSING'
  | 'CELLS_BEYOND'
  | 'SLUG_UNKNOWN'
  | 'SLUG_REPEATED'
  | 'ACTOR_AMBIGUOUS';

/** The team chose to leave out the rows that are not known to be in its territory. */
export const notLocalCodes = ['OUTSIDE_PERIMETER', 'NO_LOCAL_TOWN'] as const;
export type NotLocalCode = (typeof notLocalCodes)[number];

export function isNotLocal(code: string): code is NotLocalCode {
  return notLocalCodes.some((one) => one === code);
}

/** Why a row is set aside until somebody says what it is. */
export type RowAlertCode =
  | NotLocalCode
  | 'NOT_AN_ACTOR'
  | 'ROW_HIDDEN'
  | 'HAS_CLOSED'
  | 'LISTED_HAS_CLOSED'
  | 'NAME_IS_URL'
  | 'NAME_IS_SENTENCE'
  | 'NOT_A_NAME'
  | 'NAME_IS_PERSON'
  | 'NATURAL_PERSON'
  | 'MAY_BE_REMOVED'
  | 'LEFT_ON_REQUEST'
  | 'ARCHIVED';

/** What was noticed, or repaired, in a row that is imported even so. */
export type RowNoteCode =
  | 'HEADER_REPEATED'
  | 'HIDDEN_MARKS'
  | 'NOT_CALCULATED'
  | 'SIREN_KEY_WRONG'
  | 'SIREN_LENGTH'
  | 'SIREN_NOT_A_NUMBER'
  | 'SIREN_ROUNDED'
  | 'SIREN_IS_RNA'
  | 'SIREN_FROM_SIRET'
  | 'SIREN_DIFFERS_FROM_SIRET'
  | 'SIRET_KEY_WRONG'
  | 'TWO_IDENTIFIERS'
  | 'POSTCODE_ZERO_ADDED'
  | 'POSTCODE_IS_DEPARTMENT'
  | 'POSTCODE_UNREAD'
  | 'COMMUNE_UNRESOLVED'
  | 'COMMUNE_AMBIGUOUS'
  | 'COMMUNE_IN_PERIMETER'
  | 'COMMUNE_CODE_DIFFERS'
  | 'COMMUNE_FROM_POSTCODE'
  | 'COMMUNE_MERGED'
  | 'COMMUNE_READ_AS'
  | 'COMMUNE_LARGEST'
  | 'COMMUNE_FIRST'
  | 'CITY_ABROAD'
  | 'CITY_AMBIGUOUS'
  | 'COUNTRY_UNKNOWN'
  | 'OUTSIDE_KEPT'
  | 'MOVES_OUTSIDE'
  | 'LOCAL_TOWN_KEPT'
  | 'FIGURE_YEAR_UNKNOWN'
  | 'COUNTS_BY_TOWN'
  | 'TEAM_WITHOUT_TOWN'
  | 'LOCAL_SITE'
  | 'DATE_PLACEHOLDER'
  | 'DATE_UNREAD'
  | 'DATE_AMBIGUOUS'
  | 'DATE_SHORT_YEAR'
  | 'DATE_ORDER_ASSUMED'
  | 'DATE_FROM_NUMBER'
  | 'WEBSITE_UNREAD'
  | 'WEBSITE_OF_LISTING'
  | 'POSITION_UNREAD'
  | 'KIND_UNKNOWN'
  | 'LAYER_UNKNOWN'
  | 'DOMAIN_UNKNOWN'
  // Only in the rows that earlier releases stored.
  | 'SUMMARY_TOO_LONG'
  | 'SUMMARY_SHORTENED'
  | 'SUMMARY_HAS_CONTACT'
  | 'ADDRESS_SHARED'
  | 'LINK_UNKNOWN'
  | 'LINK_AMBIGUOUS'
  | 'LINK_TO_ITSELF'
  | 'LINK_REMOVED'
  | 'LINK_DATE_UNPLACED'
  | 'LINK_DATES_REVERSED'
  | 'SOURCE_UNREAD'
  | 'INCLUSION_UNREAD'
  | 'MARK_UNKNOWN'
  | 'SIREN_SHARED'
  | 'NAME_DIFFERS'
  | 'HOMONYM'
  | 'SAME_AS_LINE'
  | 'LISTED_AGAIN'
  | 'CELL_EDITED'
  | 'CELL_KEPT'
  | 'TYPED_KEPT'
  | 'CONFIDENTIAL_KEPT'
  | 'FIGURE_CONFIDENTIAL'
  | 'TEAM_ONLY'
  | 'STAYS_PUBLIC'
  | 'CELL_CONFLICT'
  | 'CELL_UNREAD'
  | 'RAISED_UNREAD'
  | 'RAISED_ZERO'
  | 'RAISED_REPEATED'
  | 'CELL_READ_ONLY'
  | 'VERSION_MISSING'
  | 'PROFILE_MERGED'
  | 'FOUND_AGAIN'
  | 'SUPERSEDED'
  | 'MAY_BE_KNOWN'
  | 'MATCHED'
  | 'KEPT_APART'
  | 'NOTHING_SHOWN'
  | 'CONTACT'
  | 'MAIL_REFUSED'
  | 'EMAIL_UNREAD'
  | 'CONTACT_REPLACED'
  | 'MAIN_CONTACT_CHANGED'
  | 'MAIN_CONTACT_KEPT'
  | 'CONTACT_ERASED'
  | 'OWN_VALUE'
  | 'OWN_VALUE_UNREAD'
  | 'FIGURE_ADDED'
  | 'FIGURE_BESIDE'
  | 'FIGURE_REMOVED'
  | 'FIGURE_CONFIRMS'
  | 'FIGURE_IN_WORDS'
  | 'HEADCOUNT_BRACKET'
  | 'FIGURE_AMBIGUOUS'
  | 'FIGURE_TOO_FINE'
  | 'FIGURE_UNREAD';

export type RowCode = RowFaultCode | RowAlertCode | RowNoteCode;

type OwnValue = string | readonly string[] | null;

export interface RowRemark<Code extends RowCode = RowCode> {
  readonly code: Code;
  readonly field?: ImportField;
  /** The cell as written, or what it was read as. */
  readonly text?: string;
  /** The index of a figure's column. Rows read by release 0.11 or earlier have none. */
  readonly column?: number;
  /** An own value's column name, then the old and new values. Those rows lack it too. */
  readonly shown?: readonly [string, string, string];
  /** The figure as it will be stored. */
  readonly stored?: { readonly cents: string } | { readonly number: string };
  /** The figure that was shown before. */
  readonly replaced?: RowRemark['stored'] | { readonly words: string };
  /** The value that the row gives to an own column or as an own kind, from this column of the file. */
  readonly own?: { readonly column: number; readonly value: OwnValue; readonly before: OwnValue };
  /** A cell that is written as an edit of the team's table. `shown` is its column's name, then the old and new values. */
  readonly edit?: {
    readonly key: string;
    readonly before: OwnValue;
    readonly value: OwnValue;
    readonly shown: Said<readonly [string, string, string]>;
  };
  readonly contact?: Readonly<Record<'name' | 'jobTitle' | 'email' | 'phone', string | null>> & {
    readonly firstName?: string | null;
    /** The id of the contact whose corrected address it replaces. */
    readonly replaces?: string;
    /** The id of the main contact whose place it takes. */
    readonly succeeds?: string;
  };
  /** What the list's earlier versions gave and this row does not. `gone`: the contents that will no longer be shown, nor replaced. */
  readonly superseded?: {
    readonly table: 'value' | 'figure' | 'relation';
    readonly linkType?: RelationType;
    readonly ids: readonly string[];
    readonly gone?: readonly (readonly [ActorField, ValueContent])[];
    /** For a figure that is no longer shown: the index of its column. */
    readonly column?: number;
  };
  /** The listed actor that the row is, or may be. */
  readonly slug?: string;
  readonly reason?: MatchReason;
  /** The listed actors among which the team must choose, by slug. */
  readonly candidates?: readonly string[];
  /** Other lines of the file. */
  readonly lines?: readonly number[];
  /** Names of actors of the register. */
  readonly actors?: readonly string[];
}

const held: readonly RowCode[] = [
  ...notLocalCodes,
  'NOT_AN_ACTOR',
  'ROW_HIDDEN',
  'HAS_CLOSED',
  'LISTED_HAS_CLOSED',
  'NAME_IS_URL',
  'NAME_IS_SENTENCE',
  'NOT_A_NAME',
  'NAME_IS_PERSON',
  'NATURAL_PERSON',
  'MAY_BE_REMOVED',
  'LEFT_ON_REQUEST',
  'ARCHIVED',
] satisfies RowAlertCode[];
const refused: readonly RowCode[] = [
  'NAME_MISSING',
  'NAME_TOO_LONG',
  'GARBLED',
  'KIND_MISSING',
  'CELLS_BEYOND',
  'SLUG_UNKNOWN',
  'SLUG_REPEATED',
  'ACTOR_AMBIGUOUS',
] satisfies RowFaultCode[];

/** The only remarks that matter on a row which is not imported. */
export const leftOutCodes: readonly RowCode[] = [...refused, ...held, 'MAY_BE_KNOWN', 'MAIL_REFUSED'];

export function isFault(remark: RowRemark): boolean {
  return refused.includes(remark.code);
}

export function isAlert(remark: RowRemark): boolean {
  return held.includes(remark.code);
}

/** Neither a person in their own name nor who asked to leave enters because a list says so. */
const never: readonly RowCode[] = ['NATURAL_PERSON', 'LEFT_ON_REQUEST', 'ARCHIVED', ...notLocalCodes];

/** The reasons to set a row aside that a tick overrules. */
export const acceptableCodes: readonly RowCode[] = held.filter((code) => !never.includes(code));

/**
 * May the team import this row as it is, once it looked? A person in their own name enters only with a reason and their
 * consent (CADA 20232868): not by a list.
 */
export function isAcceptable(remarks: readonly RowRemark[]): boolean {
  const alerts = remarks.filter(isAlert);
  return alerts.length > 0 && !remarks.some(isFault) && alerts.every((alert) => !never.includes(alert.code));
}

/** An import is prepared, applied once, and may be undone; a draft may be given up. Nothing comes back. */
export type ImportState = 'draft' | 'applied' | 'undone' | 'abandoned';

const steps = {
  draft: ['judge', 'apply', 'abandon'],
  applied: ['undo'],
  undone: [],
  abandoned: [],
} as const satisfies Record<ImportState, readonly string[]>;
export type ImportStep = 'judge' | 'apply' | 'abandon' | 'undo';

/** May this step be taken from this state? Pages draw their buttons from the same table as acts decide by. */
export function mayImport(state: ImportState, step: ImportStep): boolean {
  return (steps[state] as readonly ImportStep[]).includes(step);
}
