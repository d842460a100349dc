import type { Fault } from '#kit/http/form.ts';
import type { ProfileName, Statutes } from '../law/profile.rules.ts';
import type { NamedSource } from '../model/deliberation.rules.ts';

export interface NewAssembly {
  readonly name: string;
  readonly seats: number;
  readonly profile: ProfileName;
  /** Null: not an association, or nothing was declared from its statutes. */
  readonly statutes: Statutes | null;
  /** What says the number of seats: the order composing the assembly. */
  readonly source: NamedSource;
}

export type LegalProfile = Omit<NewAssembly, 'name'>;

export type AssemblyFault = Fault<'ASSEMBLY_EXISTS' | 'ALREADY_DONE'>;

/** The greatest assembly a hall screen draws; a city of Paris has 163 seats. */
export const seatsMax = 500;

export function isWebAddress(text: string): boolean {
  return /^https?:\/\//.test(text) && URL.canParse(text);
}
