// What a list of members may leave open. The rules raise a doubt; the page words it as a question.

/** Somebody who has an account and has sat or substituted here. */
export interface KnownPerson {
  readonly personId: string;
  readonly name: string | null;
  readonly email: string | null;
  readonly commune: string | null;
  /** The secretariat may still change the account's address. */
  readonly mayReaddress: boolean;
}

export interface Named {
  readonly line: number;
  readonly name: string;
  readonly email: string;
}

export const roleAnswers = ['member', 'president', 'vice', 'substitute', 'none'] as const;

/** Each kind lists its answers. */
export type Doubt =
  /** `include`, `leave` */
  | { readonly kind: 'hidden'; readonly row: Named }
  /** One of `roleAnswers`. `isWarning`: its words say that the person may have no seat. */
  | { readonly kind: 'role'; readonly row: Named; readonly text: string; readonly isWarning: boolean }
  /** `same`, `other` */
  | { readonly kind: 'repeat'; readonly row: Named; readonly first: Named }
  /** A person's id, the same after `readdress-`, or `other`. */
  | {
      readonly kind: 'person';
      readonly row: Named;
      readonly candidates: readonly KnownPerson[];
      readonly isAddressFree: boolean;
    }
  /** `same`, `other` */
  | { readonly kind: 'address'; readonly row: Named; readonly owner: KnownPerson }
  /** A row's line, or `none`. */
  | { readonly kind: 'office'; readonly rank: number; readonly rows: readonly Named[] }
  /** A day. */
  | { readonly kind: 'start'; readonly row: Named }
  /** `include`, `leave` */
  | { readonly kind: 'return'; readonly row: Named; readonly leftOn: string }
  /** `keep`, `file` */
  | { readonly kind: 'commune'; readonly row: Named; readonly recorded: string; readonly listed: string }
  /** `same`, `other` */
  | { readonly kind: 'group'; readonly listed: string; readonly recorded: string };

/** Gives the answer, or undefined while it is open: the plan is then not shown. */
export type Decide = (doubt: Doubt) => string | undefined;
