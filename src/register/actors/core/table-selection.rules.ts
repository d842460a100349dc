/** The rows that were ticked in the team's table. `app/` gives their reader to the actions of higher modules. */
export interface TableSelection {
  readonly rows: readonly { readonly id: string; readonly name: string }[];
  /** The table to return to. */
  readonly back: string;
}

export const championPickPath = '/territoire/acteurs/selection/champions';
export const delegatePickPath = '/territoire/acteurs/selection/mission';
export const invitationPickPath = '/territoire/acteurs/selection/invitation';

export const completionPath = '/territoire/pages-a-completer';
