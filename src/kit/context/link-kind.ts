// A kind of personal link: see docs/reference/extending.md#a-personal-link.
import type { ColumnPath } from '../db/refers-to.ts';

export interface Lifetime {
  readonly days?: number;
  readonly hours?: number;
  readonly minutes?: number;
}

export interface LinkKind {
  readonly name: string;
  /** Has one row for each link. */
  readonly table: string;
  /** The column that holds the hash of the secret, if it has not the usual name. */
  readonly hash?: string;
  /** The table then has `expires_at`. Without one, a link works as long as its record. */
  readonly lifetime?: Lifetime;
  /**
   * `delete` removes the row, and `expire` brings `expires_at` forward. `close` lists the hash in `people.closed_link`, for a
   * row that is append-only or sealed.
   */
  readonly revoke: 'delete' | 'expire' | 'close';
  /** Where the id of the account that was sent the link is. */
  readonly account?: ColumnPath;
  /** Where the address that was sent the link is. */
  readonly address?: ColumnPath;
  /** It is revoked when its recipient's account moves to another address. */
  readonly endsWithAddress?: true;
  /** It is revoked when its `email` leaves a company, found by this column: a team's mail to it, or its applicant account. */
  readonly companyBy?: 'message_id' | 'organisation_id';
}
