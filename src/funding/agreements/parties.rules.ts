import type { Application } from '../model/application.rules.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { DocumentContent } from '../model/document.rules.ts';
import {
  isComplete,
  type Parties,
  type Party,
  type Side,
  sides,
  type TypedParties,
  unknownParties,
  unknownParty,
} from '../model/parties.rules.ts';
import { copyState } from '../model/signed-copy.rules.ts';

/** Details are reused within one set of books, for one establishment, and by the organisation that gave or received them. */
export function partyKey(application: Application, side: Side): string {
  const { standing, funder, managements } = application.call.envelope;
  return side === 'funder'
    ? [standing, managements.at(-1)?.organisationId, funder.siret].join('/')
    : [standing, application.organisationId, application.siret ?? legalUnitOf(application)].join('/');
}

/** What was typed, or else what is known. */
export function partiesWith(
  application: Application,
  typed: TypedParties,
  known: Parties = application.known?.parties ?? unknownParties,
): Parties {
  const party = (side: Side): Party => {
    const address = typed[side].address ?? known[side].address;
    const { representative, capacity } = typed[side].representative ? typed[side] : known[side];
    if (address === null && representative === null) return unknownParty;
    return { key: partyKey(application, side), address, representative, capacity };
  };
  return { funder: party('funder'), beneficiary: party('beneficiary') };
}

/** The last agreement of an award. */
export interface Agreement {
  readonly id: string;
  readonly content: DocumentContent;
  /** An amendment was issued after it. */
  readonly isAmended: boolean;
}

/** It is in force or waits for its acceptance, and no signed copy stands. */
export function isUnsigned(application: Application): boolean {
  const copy = copyState(application.signedCopies);
  return ['awarded', 'running'].includes(stateOf(application)) && (copy === null || copy === 'rejected');
}

/** An agreement that was accepted before agreements named their parties stays as it is. */
export function takesParties(application: Application, { content, isAmended }: Agreement): boolean {
  return (
    isUnsigned(application) && !isAmended && (application.agreedOn === null || content.parties !== undefined)
  );
}

export function incompleteSides({ parties }: DocumentContent): Side[] {
  return sides.filter(
    (side) => !parties || !isComplete(parties[side], side === 'funder' ? parties.signatory : null),
  );
}
