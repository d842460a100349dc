import type { Lang, Said } from '../base/i18n.ts';

/** A mission, as the mail about a request for a meeting needs it. */
export interface TradeShow {
  /** After a merge, that of the mission that was kept. */
  readonly slug: string;
  readonly name: Said;
  readonly whereAndWhen: Said;
  /** Of its public page. */
  readonly path: string;
  readonly startsOn: string;
  readonly endsOn: string;
  /** It was withdrawn before it ended. */
  readonly isCancelled: boolean;
  /** By slug, each member of the delegation, with its stand if it is known. */
  readonly stands: ReadonlyMap<string, string | null>;
  /** The territory whose members get their requests without its team's approval. */
  readonly directIn: string | null;
  /** A team is mailed about each request that waits for it. */
  readonly alertsTeam: boolean;
  /** The organisation that runs it. Null for the programme. */
  readonly teamId: string | null;
}

/** A change to a mission, for those who have asked for a meeting there. */
export interface MeetingNews {
  readonly mission: string;
  /** The slugs of the companies that it concerns. Null for the whole mission. */
  readonly companies: readonly string[] | null;
  /** Addresses that were told already. */
  readonly except: ReadonlySet<string>;
  readonly publicUrl: string;
  readonly subject: Said;
  text(company: string, lang: Lang): string;
}

/** A mission, as the award that funds it shows it. */
export interface FundedMission {
  readonly name: Said;
  readonly whereAndWhen: Said;
  readonly path: string;
  /** Its public results, and `spent`. Amounts are cents, and what is absent is not known. */
  readonly results: Readonly<Partial<Record<string, number>>>;
  /** Its public counts for which no report has a field. */
  readonly otherResults: readonly { readonly name: Said; readonly count: number }[];
}
