import type { SiteMode } from '#kit/context/site-mode.ts';

export const restorePath = '/site/etat/restauration';

export type ChosenMode = Extract<SiteMode, 'live' | 'copy'>;

/** The columns of `totem.site_state`. */
export interface RestoreState {
  readonly mode: SiteMode;
  readonly address: string | null;
  readonly since: Date | null;
  readonly heldSince: Date | null;
  readonly backupAt: Date | null;
  readonly obligationsAt: Date | null;
  readonly needsReview: boolean;
  readonly recordedNumbers: Readonly<Record<string, readonly string[]>>;
  readonly typedNumbers: Readonly<Record<string, string>>;
}

export const neverRestored: RestoreState = {
  mode: 'live',
  address: null,
  since: null,
  heldSince: null,
  backupAt: null,
  obligationsAt: null,
  needsReview: false,
  recordedNumbers: {},
  typedNumbers: {},
};

/** An unknown address, as in a backup of an earlier release, counts as the same: recovery scripts must end with a working site. */
export function isSameAddress({ address }: RestoreState, current: string): boolean {
  return address === null || address.toLowerCase() === current.toLowerCase();
}
