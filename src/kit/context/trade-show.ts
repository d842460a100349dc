import type { Said } from '../base/i18n.ts';

/** A mission, as the mail about a request for a meeting needs it. */
export interface TradeShow {
  readonly name: Said;
  readonly whereAndWhen: Said;
  /** By slug, each member of the delegation, with its stand if it is known. */
  readonly stands: ReadonlyMap<string, string | null>;
  /** The territory whose members get their requests without its team's approval. */
  readonly directIn: string | null;
  /** A team is mailed about each request that waits for it. */
  readonly alertsTeam: boolean;
}
