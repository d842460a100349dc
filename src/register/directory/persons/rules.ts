import { peopleImportPath, personsPath } from '#register/community/contacts/paths.rules.ts';

export const personPaths = {
  add: `${personsPath}/nouvelle`,
  import: peopleImportPath,
  tags: `${personsPath}/selection/etiquettes`,
  status: `${personsPath}/selection/envois`,
  removal: `${personsPath}/selection/retrait`,
} as const;

/** A contact, a membership, a registration or a subscriber. Those of one address are one person's. */
export interface PersonRow {
  readonly id: string;
  readonly kind: 'contact' | 'member' | 'registrant' | 'subscriber';
  readonly email: string | null;
  readonly name: string | null;
  readonly organisation: string | null;
}

export interface FoundPerson extends Omit<PersonRow, 'kind'> {
  readonly kinds: readonly PersonRow['kind'][];
}

/** What the team says of an address. `allowed` takes back what it said before. */
export interface StatusChange {
  readonly status: 'objected' | 'dead' | 'allowed';
  /** Null for today. */
  readonly since: string | null;
}
