import type { ActionContext } from '#kit/context/action-context.ts';
import { among } from '#kit/db/parameters.ts';
import { type HandoverFile, type HandoverSource, type MandateHeld, mandatesInForce } from '#people/public.ts';
import type { Application } from '../model/application.rules.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { isInterested } from '../model/rights.rules.ts';
import { readApplications } from './rows.queries.ts';

async function inProgress({ ctx, today }: ActionContext, from: MandateHeld): Promise<Application[]> {
  const all = await readApplications(ctx, (calls) => {
    const managed = calls.filter(
      (one) => managerOn(one.envelope, today)?.organisationId === from.organisationId,
    );
    return among(
      'call_id',
      managed.map((one) => one.id),
    );
  });
  return all.filter((one) => ['filed', 'proposed', 'awarded', 'running'].includes(stateOf(one)));
}

function fileOf({ id, beneficiary, title }: Application): HandoverFile {
  const name = `${beneficiary}, ${title}`;
  return { id, title: { fr: name, en: name }, path: applicationPath(id) };
}

/** An application belongs to the whole managing organisation, so no row changes: the successor gets the list of those in progress. */
export const fundingHandover: HandoverSource = {
  role: 'fund_manager',
  files: async (hand, from) =>
    (await inProgress(hand, from)).map((one) => ({ ...fileOf(one), isOwn: isInterested(hand, one) })),
  handOver: async (_, hand, from, { personId }) => {
    const viewer = { ...hand.viewer, personId, mandates: await mandatesInForce(hand.ctx, personId) };
    return (await inProgress(hand, from))
      .filter((one) => !isInterested({ ...hand, viewer }, one))
      .map(fileOf);
  },
};
