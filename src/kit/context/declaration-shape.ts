// What a feature says about its tables, in its `data.ts`: see docs/reference/extending.md#data-declarations.

import type { RawBuilder } from 'kysely';
import type { Lang, Said } from '../base/i18n.ts';
import type { Clock } from '../dates/clock.ts';
import type { ReadDb, Tx } from '../db/database.ts';
import type { ColumnPath } from '../db/refers-to.ts';
import type { IssuedShape } from './issued-shape.ts';
import type { LinkKind } from './link-kind.ts';
import type { MailTopic } from './mail-topic.ts';
import type { Purpose } from './purposes.ts';
import type { FundedMission, MeetingNews, TradeShow } from './trade-show.ts';

/** What an erasure removes. */
export const erasedKinds = ['account', 'sign_in', 'mail', 'public_role', 'outside', 'contact'] as const;
/** What an erasure keeps, under the person's id. Each has its reason in `people/privacy/kinds.messages.ts`. */
export const keptKinds = [
  'mandates',
  'council',
  'jury',
  'label',
  'funding',
  'publishing',
  'unsubscription',
  'journal',
] as const;
export type ErasedKind = (typeof erasedKinds)[number];
export type KeptKind = (typeof keptKinds)[number];

/** Why a name survives an erasure. */
export const nameGrounds = ['minutes', 'decision', 'accounts'] as const;
export type NameGround = (typeof nameGrounds)[number];

/** Column names, separated by spaces. */
export type Columns = string;

/**
 * What an export holds. `rows`: the records. `own_rows`: the records when the person asks, their number when an administrator
 * does, who has no right to read them. `count`: their number, because they are an organisation's or about somebody else.
 * `withheld`: nothing, because even their number is confidential.
 */
type Exported = 'rows' | 'own_rows' | 'count' | 'withheld';

/** Deletes the row, or sets some of its columns to null. */
export type Removal = 'delete' | { readonly clear: Columns };

/** A column that holds the id of a person or of one of their mandates or seats, `person/<id>`, their address, or their mailbox's hash. */
export type PersonColumn = {
  readonly through?: NonNullable<ColumnPath['through']>;
  readonly exported: Exported;
  /** Left out of the export, besides secrets and the other people that a row names. */
  readonly omit?: Columns;
} & (
  | { readonly kind: KeptKind; readonly erase: 'keep' }
  /** `action`: code of the feature erases it. */
  | { readonly kind: ErasedKind; readonly erase: Removal | 'action' }
);

/** Stored files that a table's rows own. All but `name` is SQL on the table. */
interface OwnedFiles {
  /** Names a row in the verdict of `totem verify`; `id` by default. */
  readonly key?: string;
  readonly hashes: readonly string[];
  readonly where?: string;
  /** The rows whose file the retention task may be deleting. */
  readonly withdrawn?: string;
  /** A backup without one of them is incomplete, even after `totem files accept`. */
  readonly isRequired?: true;
  /** Singular and plural. */
  readonly name: Readonly<Record<Lang, readonly [string, string]>>;
}

/** The file or folder of the territory's download that holds the rows, or why none does. */
type DownloadPlace = string | { readonly none: string };

/** A table's own CSV file in the territory's download. A column of `merge` gives the company's identifier and name. */
export interface DownloadedCsv {
  readonly file: `${string}.csv`;
  /** Its line in the archive's README. */
  readonly about: Said;
  readonly columns: Columns;
  /** A column, or SQL on the table: the id of the row's territory. The table needs a uuid `id`. */
  readonly territory: string;
  readonly where?: string;
}

/** A fixed retention period, counted from a date column. */
export interface Expiry {
  readonly from: string;
  readonly days: number;
  readonly erase: Removal;
  /** Names the records on the privacy page, which gives the period. */
  readonly about: Said;
}

/** Finds a person who has no account. Each is a column, or SQL on the table. `id` is a uuid, `id` by default. */
interface Address {
  readonly email: string;
  readonly name?: string;
  readonly id?: string;
}

/** A territory's list of people, with the columns `id`, `name` and `email`. Its writers call `recordAddresses`. */
export interface PeopleList {
  readonly kind: 'contact' | 'member' | 'registrant' | 'subscriber';
  /** A column, or SQL on the table: the id of the row's territory. */
  readonly territory: string;
  readonly where?: string;
}

/** Each text or JSON column is named in `plain`, `text`, `erasedText`, `personal`, `people` or `authors`. */
export interface TableData {
  /** Hold nothing about a person: codes, hashes, ids of things. */
  readonly plain?: Columns;
  /** Typed or imported, so they may name anybody. An erasure searches them, and says where the name stays. */
  readonly text?: Columns;
  /** The same, but the feature's `erase` removes what names the person. */
  readonly erasedText?: Columns;
  /** About the person whom `people` finds: exported with the row, and erased or kept with it. */
  readonly personal?: Columns;
  readonly people?: Readonly<Record<string, PersonColumn>>;
  /** Who wrote the row, by the reason for keeping that. Short for `people` that are kept, and counted in an export. */
  readonly authors?: Readonly<Partial<Record<KeptKind, Columns>>>;
  readonly address?: Address | readonly Address[];
  /**
   * Required with `address`. Outside a list, an address is typed by its `owner`, is a `copy` of a stored one, or is `appointed`:
   * entered for one role, and never used for mailings.
   */
  readonly addressFrom?: PeopleList | 'owner' | 'copy' | 'appointed';
  readonly expires?: Expiry;
  /** For jurors and applicants, whose period the administrator sets. `from` is SQL on the table and on `call_end`: when its call ended. */
  readonly expiresAfterCall?: Pick<Expiry, 'from' | 'erase'>;
  /** SQL on the table: the path of a row's page. The erasure page links a mention to its row's page, or to that of a row that it names. */
  readonly page?: string;
  readonly files?: OwnedFiles;
  /**
   * For each column that holds a company. A merge moves no row: it is read on the `survivor`, on the `holder` (the survivor
   * unless it bought the company), or `stays` with the merged profile.
   */
  readonly merge?: Readonly<Record<string, 'survivor' | 'holder' | 'stays'>>;
  /** Where it differs from the feature's. */
  readonly download?: DownloadPlace | DownloadedCsv;
  /** Other tables name the row's `person_id` by the row's `id`, as for a mandate. */
  readonly standsForPerson?: true;
  /** The column of an organisation's name, which an erasure never takes for a person's. */
  readonly organisationName?: string;
  /** The column of a message that the law requires: it leaves even if it names an erased person. */
  readonly requiredMail?: string;
  /** A row that names a withdrawn document does not keep its bytes from being deleted. */
  readonly onlyDescribesFiles?: true;
}

export interface RetentionOptions {
  /** Waits long enough for an upload under way to be recorded. */
  readonly pause: () => Promise<void>;
  readonly signal?: AbortSignal;
}

/** Runs daily, as the task `retention.<name>`. */
export interface Step<Ctx> {
  readonly name: string;
  run(ctx: Ctx, options: RetentionOptions): Promise<unknown>;
}

export type ObligationKind = 'erasures' | 'refusals' | 'access' | 'hidden' | 'numbers';

/** What restoring an older backup must not undo. Its rows are kept beside the backups, so they hold no name or address. */
export interface ObligationShape<Ctx> {
  /** Stored in the record, like the rows' columns: never change them. */
  readonly name: string;
  readonly kind: ObligationKind;
  /** What the restore calls one of its things, when it lists those that it took off the public site. */
  readonly label?: Said;
  /** The rows are what is still in force, and `apply` ends the others. */
  readonly listsWhatRemains?: true;
  rows(ctx: Ctx): RawBuilder<unknown>;
  /** `rows` is a jsonb array. It only ever restricts, and answers how many records it changed, or their names, which may be blank. */
  apply(tx: Tx, rows: RawBuilder<unknown>, ctx: Ctx): Promise<number | readonly string[]>;
}

/** Numbers that must not be issued twice. The code that issues one also reads `lostNumbers` or `lastLostNumber`. */
export interface NumberSeries {
  /** Stored: never change it. */
  readonly name: string;
  readonly label: Said;
  readonly isText?: true;
  /** A query of each owner's id, its name, and its latest numbers as a text array, the last one first. */
  readonly owners: string;
}

/** A person's new address. Both are in lower case. */
export interface AddressMove {
  readonly from: string;
  readonly to: string;
  /** The territory whose team changed it. Null when the person confirmed it, for the whole site. */
  readonly territoryId: string | null;
  /** The person's names, if any is known. A record under another name does not move. */
  readonly names?: readonly string[];
  /** Somebody else is listed under the former address, so what names nobody stays there. */
  readonly isShared?: boolean;
}

export interface ErasedPerson {
  /** Their address, then the former ones that were theirs alone. */
  readonly addresses: readonly string[];
  /** Former addresses of one of their records, under the same name. That record was theirs, but others there may not be. */
  readonly likelyAddresses: readonly string[];
  /** Every other address that one of their records had before or after. They include the likely ones. */
  readonly doubtfulAddresses: readonly string[];
  /** Their full names, in lower case. */
  readonly names: readonly string[];
  /** Their addresses and names, to look for in texts. */
  readonly terms: readonly string[];
  /** The addresses of the other people who bear one of their names. */
  readonly namesakes: readonly string[];
}

/** A document that an erasure removes, or may remove. */
export interface SignedDocument {
  readonly id: string;
  /** Names it, and says what goes and whether it was filed. */
  readonly description: Said;
  /** Its signatory's, if it is known. */
  readonly email: string | null;
  /** False if it may be somebody else's: it then stays, unless the administrator ticks it. */
  readonly isTheirs: boolean;
}

interface SignedDocuments<Ctx> {
  find(ctx: Ctx, person: ErasedPerson): Promise<SignedDocument[]>;
  /** Runs before the declared rows are erased. `ticked` holds the ids of the doubtful documents that go too. */
  erase(tx: Tx, person: ErasedPerson, ticked: readonly string[], ctx: Ctx): Promise<void>;
}

type PersonTest = (
  ctx: { readonly db: ReadDb; readonly now: Clock },
  personId: string | null,
) => Promise<boolean>;

/** `Ctx` is a parameter because the context holds the declarations. Features use `DataDeclaration`. */
export interface Declaration<Ctx> {
  /** Why its personal data is kept, for the privacy notice and the record of processing. Required if a table has any. */
  readonly purpose?: Purpose;
  readonly tables: Readonly<Record<string, TableData>>;
  /** For the tables that give none. */
  readonly download?: DownloadPlace;
  /** The personal links that its tables hold. An erasure revokes them. */
  readonly links?: readonly LinkKind[];
  /** The documents that it issues, which are stored once and never change. */
  readonly documents?: readonly IssuedShape<Ctx>[];
  /** The kinds of its mail that are checked again when they leave. */
  readonly mail?: readonly MailTopic[];
  /** Reads the mission that a lower module's row names by its slug. */
  readonly findTradeShow?: (ctx: Ctx, slug: string) => Promise<TradeShow | null>;
  /** Reads the public members of the territory's latest published selection. */
  readonly findChampions?: (ctx: Ctx) => Promise<{ title: Said; slugs: readonly string[] } | null>;
  /** Reads the missions that an award funds. */
  readonly findFundedMissions?: (ctx: Ctx, awardId: string) => Promise<FundedMission[]>;
  /** Counts a definition in the directory of a label, or of its applicant, within these places. */
  readonly countForLabel?: (
    ctx: Ctx,
    label: { readonly slug: string; readonly organisationId: string },
    count: { readonly code: string; readonly places: readonly string[]; readonly day: string },
  ) => Promise<number | null>;
  /** Reads the awards that went to a label's team or territory. */
  readonly findLabelAwards?: (
    ctx: Ctx,
    label: { readonly slug: string; readonly organisationId: string; readonly standing: string },
  ) => Promise<{ readonly id: string; readonly name: string }[]>;
  /** Reads what an award has paid up to a day, less what was paid back: cents by year. Null once all its entries are reversed. */
  readonly findAwardPayments?: (
    ctx: { readonly db: ReadDb },
    id: string,
    day: string,
  ) => Promise<Map<number, number> | null>;
  /** Mails those who asked for a meeting at a mission, in the transaction that changes it. */
  readonly tellMeetings?: (tx: Tx, ctx: Ctx, news: MeetingNews) => Promise<void>;
  readonly obligations?: readonly ObligationShape<Ctx>[];
  readonly numbers?: readonly NumberSeries[];
  /** What a table's `expires` cannot say. */
  readonly retention?: readonly Step<Ctx>[];
  /** First in the erasure's transaction, while the person's links and rows are still there. */
  readonly beforeErasure?: (tx: Tx, person: ErasedPerson) => Promise<void>;
  /** What `people` cannot say. It runs in the erasure's transaction, after the declared rows are erased. */
  readonly erase?: (tx: Tx, person: ErasedPerson, ctx: Ctx) => Promise<void>;
  /** What a person signed. The erasure page lists each one before it goes. */
  readonly signedDocuments?: SignedDocuments<Ctx>;
  /** Moves its rows to these people's new addresses. */
  readonly followAddresses?: (tx: Tx, moves: readonly AddressMove[], at: Date) => Promise<void>;
  /** Selects the applicant organisations that it still needed after this time, whose accounts must not expire. */
  readonly activeApplicants?: (since: Date) => RawBuilder<unknown>;
  /** SQL that selects the journal subject of each of its calls and when it ended: the rows of `call_end (subject, at)`. */
  readonly callEnds?: string;
  /** After the commit of an erasure that began at this time: removes stored files. */
  readonly afterErasure?: (ctx: Ctx, at: Date) => Promise<void>;
  /** In a transaction that erased messages, on request or by age. */
  readonly afterMailErased?: (tx: Tx) => Promise<void>;
  /** When the law keeps a person's name after their erasure. */
  readonly keepsName?: Readonly<Partial<Record<NameGround, PersonTest>>>;
  /** Such a person cannot be erased yet. */
  readonly isInOffice?: PersonTest;
}
