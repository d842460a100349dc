// Whether the terms on which an award is paid were signed.
import { approvedAmendments } from './amendment.rules.ts';
import { type Application, isImported } from './application.rules.ts';
import { copySlot, copyState } from './signed-copy.rules.ts';

/**
 * `unreviewed`: its copy came before copies were reviewed, or with a grant's amendment. `not_required`: a grant that was accepted
 * without a copy, which is only possible under the call's threshold. `imported`: it was signed outside Totem.
 */
export type Signature =
  | 'checked'
  | 'waiting'
  | 'rejected'
  | 'missing'
  | 'amendment_missing'
  | 'unreviewed'
  | 'not_required'
  | 'imported';

/** A copy that was sent after an amendment is expected to include it. An imported award's amendments may be imported too. */
function hasUnsignedAmendment(award: Application): boolean {
  const lastCopy = award.signedCopies.at(-1);
  return approvedAmendments(award).some(
    ({ terms, decision, parties }) =>
      !(isImported(award) && parties === null) &&
      !award.signedSlots.includes(terms.id) &&
      !(lastCopy && new Date(lastCopy.at) >= new Date(decision.at)),
  );
}

/** A grant needs none until one of its texts was signed: its agreement, or the amendment that took it over the threshold. */
export function needsSignedTexts(award: Application): boolean {
  return award.instrument !== 'grant' || award.signedCopies.length > 0 || award.signedSlots.length > 0;
}

/** Of an accepted award. */
export function signatureOf(award: Application): Signature {
  const copy = copyState(award.signedCopies);
  if (copy === 'waiting' || copy === 'rejected') return copy;
  if (!needsSignedTexts(award)) return isImported(award) ? 'imported' : 'not_required';
  const hasCopy =
    copy === 'accepted' || award.instrument === 'grant' || award.signedSlots.includes(copySlot(1));
  if (!hasCopy && !isImported(award)) return 'missing';
  if (hasUnsignedAmendment(award)) return 'amendment_missing';
  if (copy === 'accepted') return 'checked';
  return hasCopy ? 'unreviewed' : 'imported';
}

/** The beneficiary has a signed text to send. */
export function awaitsCopy(award: Application): boolean {
  return award.agreedOn !== null && ['missing', 'amendment_missing', 'rejected'].includes(signatureOf(award));
}

/** Whoever approves a payment must then confirm that they know it. */
export function lacksSignature(award: Application): boolean {
  return awaitsCopy(award) || signatureOf(award) === 'waiting';
}
