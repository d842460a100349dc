import type { ComponentChildren } from 'preact';
import type { ChoiceColour } from '../base/colours.ts';
import type { Lang } from '../base/i18n.ts';
import type { Cents } from '../base/money.ts';
import type { Area } from '../context/areas.ts';
import type { MailAbout } from '../context/mail-topic.ts';
import type { PartialDate } from '../dates/partial-date.ts';
import type { ExportNames } from '../fields/export-names.ts';
import type { ExportName } from '../fields/field.ts';
import type { Sheet } from '../formats/xlsx.ts';
import type { Choice } from '../forms/fields.tsx';
import { listWords } from './messages.ts';

/** Between the labels of a cell that holds several. */
export const valueSeparator = ' ; ';

export interface ListChoice extends Choice {
  /** A filter on that choice keeps the rows that have this one too. */
  readonly parent?: string | null;
  /** An address or a saved view that names one of these means this choice. */
  readonly formerCodes?: readonly string[] | undefined;
  /** Shown without a colour, as a town is. */
  readonly plain?: boolean;
  /** In files. It comes before the one in `exportNames`. */
  readonly exportLabel?: string | undefined;
  /** Set by the list on a value that the address asks for and no row has. */
  readonly isAbsent?: boolean;
}

interface ColumnBase<Row> {
  /** Its name in the address: `?tri=<id>`, `?<id>=`, `?<id>-min=`. */
  readonly id: string;
  readonly head: string;
  /** For a column that several lists share. Otherwise see the list's `exportNames`. */
  readonly exportName?: ExportName | undefined;
  /** Replaces a text's value in files, where that value is made of a page's labels. For a choice, null keeps its value. */
  readonly exported?: (row: Row) => string | null;
  /** Replaces the formatted value on the page. */
  readonly cell?: (row: Row) => ComponentChildren;
  /** Its cells take several lines rather than widen the table. */
  readonly wraps?: boolean;
  /** Not in the table unless the reader chooses it, but exported, searched and filtered. */
  readonly exportOnly?: boolean;
  /** The page puts it after the other columns. It keeps its place in exports. */
  readonly isLast?: boolean;
  /** Exported only when the reader chooses it. */
  readonly pageOnly?: boolean;
  /** In every export and never on the page: it finds the row again when the file is imported. */
  readonly isId?: boolean;
  /** True by default. */
  readonly sortable?: boolean;
  /** True by default. Turn it off for a text that is costly to compute. */
  readonly searchable?: boolean;
  /** Comes first under « + Filtre », which offers every column. */
  readonly filter?: boolean;
}

/** « 10 à 19 ». The ends are included; they are null for words that give none, such as « env. 40 ». */
export interface NumberRange {
  readonly text: string;
  readonly ends: { readonly low: number; readonly high: number } | null;
}

/** Null is unknown: an empty cell, last in either order, and outside every range. */
export type DataColumn<Row> = ColumnBase<Row> &
  (
    | {
        readonly type: 'text';
        readonly value: (row: Row) => string | null;
        /** Makes the cell a `mailto:` or `tel:` link. */
        readonly link?: 'email' | 'phone';
      }
    | {
        readonly type: 'number';
        readonly value: (row: Row) => number | null;
        /** Whether a group adds it up. By default it does, unless the heading or the values show years or identifiers. */
        readonly summed?: boolean;
        /** For a row without an exact value. It is shown, exported, sorted and filtered, and is in no sum. */
        readonly range?: (row: Row) => NumberRange | null;
      }
    | { readonly type: 'money'; readonly value: (row: Row) => Cents | null }
    | { readonly type: 'date'; readonly value: (row: Row) => PartialDate | null }
    | {
        readonly type: 'choice';
        readonly value: (row: Row) => string | null;
        /** In their sort order. */
        readonly choices: readonly ListChoice[];
        /** See `ChoiceFilter`. */
        readonly choicesFromRows?: boolean;
      }
    | {
        readonly type: 'choices';
        /** Empty is unknown. */
        readonly value: (row: Row) => readonly string[];
        readonly choices: readonly ListChoice[];
      }
  );

/** Links to act on a row. It is not exported, and is left out of a table where it would be empty. */
interface LinksColumn<Row> {
  readonly type: 'links';
  readonly wraps?: boolean;
  readonly head: string;
  readonly cell: (row: Row) => ComponentChildren;
}

export type ListColumn<Row> = DataColumn<Row> | LinksColumn<Row>;

export interface ChoiceFilter<Row> {
  readonly id: string;
  readonly label: string;
  readonly choices: readonly ListChoice[];
  /** The choices are the values that the rows have. A filter on another value is then applied as it is, rather than refused. */
  readonly choicesFromRows?: boolean;
  /** The choices that the row has. */
  readonly values: (row: Row) => readonly string[];
  /** Comes first under « + Filtre ». */
  readonly filter?: boolean;
  /** A released value that stands for « is empty ». */
  readonly emptyValue?: string;
  /** True by default. */
  readonly groupable?: boolean;
}

export interface GroupSum {
  /** The column's id. */
  readonly column: string;
  /** How many of the group's rows have a value. */
  readonly known: number;
  /** The sum, written for the reader; empty when no row has a value. */
  readonly text: string;
  /** « 3 sur 5 », when only some rows have a value. */
  readonly coverage: string | null;
}

/** The rows that share a value, among all that the filters keep. */
export interface Group {
  /** Its value in `replie`. */
  readonly key: string;
  readonly label: string;
  readonly colour: ChoiceColour | null;
  /** Of its rows, in order. */
  readonly keys: readonly string[];
  readonly sums: readonly GroupSum[];
}

/** What the side panel shows of a row. */
export interface Panel {
  readonly title: string;
  /** The path of the row's own page. */
  readonly path?: string;
  /** Its headings start at h3. */
  readonly body: ComponentChildren;
}

export interface Sort {
  readonly id: string;
  readonly descending: boolean;
}

export interface Slice {
  readonly offset: number;
  readonly limit: number;
}

/** Searches, filters and sorts in the database, as the address asks. A null slice asks for every row. */
export type RowReader<Row> = (
  slice: Slice | null,
) => Promise<{ readonly rows: readonly Row[]; readonly total: number }>;

/** One of the parts in which a list shows its rows, unless the reader groups them. Each has its own pages. */
export interface Section {
  /** Also the query parameter that holds its page number. */
  readonly id: string;
  readonly caption: string;
  readonly note?: string;
}

/** A list gives `contacts`. The mailing tells the `prospects` among them: their organisation is not public. */
export const audienceGroups = ['subscribers', 'members', 'contacts', 'prospects'] as const;
export type AudienceGroup = (typeof audienceGroups)[number];

/** Whom a message to some rows goes to. */
export interface Recipient {
  readonly name: string;
  readonly addresses: readonly string[];
  /** Whether the sender may read the addresses. Otherwise only their number is shown. */
  readonly showAddresses?: boolean;
  /** The name of the person behind one of `addresses`, given in lower case. Never an address or a label in its place. */
  readonly personName?: (address: string) => string | null;
  readonly organisation?: string | null;
  /** The organisation of the territory's directory in whose history the message shows. */
  readonly actorId?: string | null;
  /** By column id: what a mail quotes, where the cell shows something else in place of a missing value. */
  readonly mergeValues?: Readonly<Record<string, string | null>>;
  /** They can be sent a dues reminder, from which nobody can unsubscribe. */
  readonly owesDues?: boolean;
  /** Where they can pay them. */
  readonly paymentUrl?: string | null;
  /** If every selected row has one, the mailing is about it: a row's message is dropped once it no longer holds. */
  readonly about?: MailAbout | undefined;
  /** Their language, if the row knows it. That of an account comes first. */
  readonly lang?: Lang;
  /** They only registered for an event, which is no consent to other mail. An invitation's page names them. */
  readonly hasNotAgreed?: boolean;
  /** The sender chooses groups, and one is enough to get the message. */
  readonly groups?: readonly AudienceGroup[];
  /** Why the sender may not write to this row. */
  readonly excluded?: string | undefined;
}

/** A value that a mailing can quote: a column, or a fact about the recipient. */
export interface MergeField {
  readonly id: string;
  readonly head: string;
  /** For the selected row of this rank. Null is unknown. */
  readonly value: (rank: number, lang: Lang, address: string) => string | null;
}

/** A button that opens `path` with the selection in its query; that page reads it with `selectedRows`. */
export interface BulkAction {
  readonly path: string;
  readonly label: string;
  /** Added to the query, where several actions share a path. */
  readonly act?: string;
  /** Folded under « Autres actions ». */
  readonly isRare?: true;
  /** Where its path does not tell. */
  readonly area?: Area;
}

/** One more sheet of the workbook, with several lines for each exported row. See `sheetOf`. */
export interface ListSheet<Row> {
  readonly title: string;
  /** The ids of the columns that it details. A reader who chooses columns gets it only with one of them. */
  readonly details: readonly string[];
  readonly read: (rows: readonly Row[]) => Promise<Omit<Sheet, 'name'>>;
}

interface KeptValue {
  readonly label: string;
  readonly accepts: (value: string) => boolean;
  readonly implied?: string;
}

/** A working list as one reader may see it. The page, the exports and the bulk actions all start from it. */
export interface List<Row> {
  readonly path: string;
  readonly title: string;
  /** Of the exported file: ASCII, without an extension. */
  readonly fileName: string;
  /** The headings and values of its files, for every column that users do not name. */
  readonly exportNames?: ExportNames;
  /** « 12 dossiers » */
  readonly count: (count: number) => string;
  /** Only those that the reader may see, in their default order. */
  readonly rows: readonly Row[] | RowReader<Row>;
  /** For a list too long to hold: the filtered rows, or those among them with these keys, a few at a time. */
  readonly batches?: (keys: ReadonlySet<string> | null) => AsyncIterable<readonly Row[]>;
  /** For rows that hold only their names: the same, in their order, with the values of these columns. */
  readonly withValues?: (rows: readonly Row[], columnIds: readonly string[]) => Promise<readonly Row[]>;
  /** With `batches`: the keys of the filtered rows, in order. */
  readonly keys?: () => Promise<readonly string[]>;
  /** With `batches`: the groups that the address asks for. The rows then come in their order. */
  readonly groups?: () => Promise<readonly Group[]>;
  /** Opens beside the rows for `?fiche=<key>`. With a `RowReader`, it must answer null for a key that the reader may not see. */
  readonly panel?: (key: string) => Promise<Panel | null>;
  readonly key: (row: Row) => string;
  /** Names a row's checkbox. */
  readonly name: (row: Row) => string;
  /** The first one names the row. `false` leaves a column out. */
  readonly columns: readonly (ListColumn<Row> | false)[];
  /** Filters that are not a column's, or that replace the one of the column with the same id. */
  readonly filters?: readonly ChoiceFilter<Row>[];
  /** Replaces the search through the text and choice columns. */
  readonly search?: (row: Row, text: string) => boolean;
  /** More text for that search, already passed through `foldedText`. For columns that are too many to fold at each request. */
  readonly alsoSearched?: (row: Row) => string;
  /** The id of the column by which `rows` are already sorted, ascending. */
  readonly sortedBy?: string;
  /** For rows given as an array. */
  readonly sections?: { readonly all: readonly Section[]; readonly of: (row: Row) => string };
  /** Its last view is not remembered: for a list whose menu entry counts its rows. */
  readonly opensWhole?: boolean;
  /** 50 by default. */
  readonly pageSize?: number;
  /** The page's own query parameters, which the list's links and forms carry along. */
  readonly keptParameters?: readonly string[];
  /** Each as `name=value`: parameters of an action's address that have a column's name, and are no filter. */
  readonly actionParameters?: readonly string[];
  /** For those of them that choose the rows. Another value gives none; without one, links and saved views carry the `implied` one. */
  readonly keptValues?: Readonly<Record<string, KeptValue>>;
  /** Matches the ids of the filters that may be gone. Without it, `?<id>=` looks like any other parameter of the page. */
  readonly removableFilters?: RegExp;
  /** The name that a column had, or with `value` one of its choices. */
  readonly formerName?: (id: string, value?: string) => string | undefined;
  /** For a column that moves on to later years: the id that always means today's year, as `{ turnover: 'turnover_2025' }`. Views keep that one. */
  readonly datedIds?: Readonly<Record<string, string>>;
  /** What belongs in the list, and how to add the first row. */
  readonly empty: { readonly title: string; readonly text: string; readonly action?: BulkAction | false };
  readonly actions?: readonly BulkAction[];
  readonly sheets?: readonly ListSheet<Row>[];
  /** Other files of what is filtered or selected, offered beside the exports. */
  readonly downloads?: readonly BulkAction[];
  /** The ids of the columns that a mailing does not offer as merge fields, because their heading would mislead. */
  readonly notMerged?: readonly string[];
  /** Offers « Écrire à la sélection »: one recipient for each row, in order. False for a reader who may not write. */
  readonly recipients?: ((rows: readonly Row[]) => Promise<readonly Recipient[]>) | false;
}

export function dataColumns<Row>(list: List<Row>): DataColumn<Row>[] {
  return list.columns.filter((one) => one !== false && one.type !== 'links');
}

/** Drafts, scheduled and past mailings. */
export const mailingsPath = '/envois';

/** An author's mail that has not left. */
export const ownMailPath = '/mon-espace/courriels';

export function mailPath(listPath: string): string {
  return `${listPath}/selection/courriel`;
}

/** The `act` of a message that invites to an event, and the parameter that holds the event's id. */
export const invitationAct = 'evenement';
export const eventParameter = 'evenement';

/** For a territory's list that has `recipients`. */
export function inviteAction(listPath: string, lang: Lang): BulkAction {
  return { path: mailPath(listPath), act: invitationAct, label: listWords.invite[lang], area: 'events' };
}

export function isInvitation(query: URLSearchParams): boolean {
  return query.get('act') === invitationAct;
}

/** Tells a list's `recipients` whether the sender chose a dues reminder: `oui` or `non`. */
export const reminderParameter = 'relance';

/** As the `modele` of a mailing, in place of a template's id: the month's posts and coming events. */
export const newsTemplate = 'actualites';
/** The `modele` of a message that thanks an event's attendees. */
export const thanksTemplate = 'merci';

/** The form that writes the month's news to a whole list. */
export function newsMailPath(listPath: string): string {
  return `${mailPath(listPath)}?selection=tout&modele=${newsTemplate}`;
}
