import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addressesOf, addressesOfRole, listOrganisations } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { teamMemberIds } from '../../candidature/candidatures/membership.queries.ts';
import type { MailSaid } from '../../candidature/candidatures/notifications.queries.ts';
import { stepWaited } from '../../model/approval-chain.rules.ts';
import { type Decision, presentText } from './queries.ts';

export interface SignerNotice {
  readonly mail: MailSaid;
  /** The addresses already written to. The rows of a selection share it, so that each person gets one mail. */
  readonly sentTo: Set<string>;
}

/** Mails those who can answer the next step. `draft` is as it was before the viewer approved it. */
export async function tellNextSigner(
  tx: Tx,
  at: Date,
  viewer: Viewer,
  { candidatureId, draft }: { readonly candidatureId: string; readonly draft: Decision },
  { mail, sentTo }: SignerNotice,
): Promise<void> {
  const ctx = { db: readOnly(tx), now: () => at };
  const { version } = presentText(draft);
  const signers = draft.signatures.filter((one) => one.version === version).map((one) => one.personId);
  const step = stepWaited(draft.steps, signers.length + 1);
  if (step === null) return;
  const slug = step.organisation?.slug;
  const organisation = slug ? (await listOrganisations(ctx)).find((one) => one.slug === slug) : undefined;
  if (slug && !organisation) return;
  // Nobody approves one text twice, and the candidate's team must not learn of the draft.
  const people = [...signers, ...(await teamMemberIds(ctx, candidatureId))];
  if (viewer.personId !== null) people.push(viewer.personId);
  const leftOut = new Set((await addressesOf(ctx, people)).values());
  for (const recipient of await addressesOfRole(ctx, step.role, organisation?.id)) {
    if (leftOut.has(recipient) || sentTo.has(recipient)) continue;
    sentTo.add(recipient);
    await addMessage(tx, { recipient, ...mail }, at);
  }
}
