import { sha256 } from '#kit/base/ids.ts';

/** Stored in place of an address that was corrected, which may be a stranger's. */
export function correctedHash(contactId: string, email: string): string {
  return sha256(`${contactId} ${email}`);
}
