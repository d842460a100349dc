import type { Said } from '../base/i18n.ts';

/** A cohort of champions, or a mission's delegation. */
export interface CompanyGroup {
  readonly slug: string;
  readonly name: Said;
  /** Its members in the territory that is read, by their rank in the register. */
  readonly ranks: readonly number[];
}

/** By column of the team's table, the latest first. */
export type CompanyGroups = Readonly<Record<'champion' | 'delegation', readonly CompanyGroup[]>>;
