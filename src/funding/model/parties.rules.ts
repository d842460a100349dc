import type { FormReader } from '#kit/forms/form-reader.ts';

export const sides = ['funder', 'beneficiary'] as const;
export type Side = (typeof sides)[number];

/** What an agreement says of a party, beside its name and number. Null: nobody has given it. */
export interface PartyDetails {
  readonly address: string | null;
  readonly representative: string | null;
  readonly capacity: string | null;
}

export interface Party extends PartyDetails {
  /** Whose details they are, as `partyKey` gives it. Null when there are none. */
  readonly key: string | null;
}

export type Parties = Readonly<Record<Side, Party>>;
export type TypedParties = Readonly<Record<Side, PartyDetails>>;

export const unknownParty: Party = { key: null, address: null, representative: null, capacity: null };
export const unknownParties: Parties = { funder: unknownParty, beneficiary: unknownParty };

/** `signatory` is a name with its capacity, typed for one decision. */
export function representedBy(
  { representative, capacity }: PartyDetails,
  signatory: string | null = null,
): string | null {
  return signatory ?? (representative && `${representative}, ${capacity}`);
}

export function isComplete(party: PartyDetails, signatory: string | null = null): boolean {
  return party.address !== null && representedBy(party, signatory) !== null;
}

export function partyFields(side: Side): Readonly<Record<keyof PartyDetails, string>> {
  return { address: `${side}Address`, representative: `${side}Representative`, capacity: `${side}Capacity` };
}

/** A representative's name and capacity come together. The fields are otherwise optional, except those of `required`. */
export function readParties(read: Pick<FormReader, 'has' | 'text'>, required?: Side): TypedParties {
  const readSide = (side: Side): PartyDetails => {
    const { address, representative, capacity } = partyFields(side);
    const isRepresented = side === required || read.has(representative) || read.has(capacity);
    return {
      address: side === required || read.has(address) ? read.text(address, 300) : null,
      representative: isRepresented ? read.text(representative, 140) : null,
      capacity: isRepresented ? read.text(capacity, 140) : null,
    };
  };
  return { funder: readSide('funder'), beneficiary: readSide('beneficiary') };
}

/** The parties as a letter states them. `signatory` replaces the funder's representative. */
export type LetterParties = Parties & { readonly signatory: string | null };
