// The label of a fictitious territory, stored like a past label but as a rehearsal, so that no list of facts has it.
import {
  addCommitment,
  addCommitmentEvent,
  type NewCommitment,
  publishCommitments,
} from '#evidence/writes.ts';
import { record } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { exampleId, newId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { enterOrganisation } from '#people/writes.ts';
import { editionFor } from '../elsewhere/past/actions.ts';
import type { PastStep } from '../model/past-step.rules.ts';
import { addPastExample } from './example.ts';

export interface FictitiousCommitment
  extends Pick<NewCommitment, 'wording' | 'kind' | 'amountCents' | 'target' | 'due'> {
  readonly keptOn: string | null;
}

interface FictitiousLabel {
  readonly slug: string;
  readonly name: string;
  readonly since: string;
  readonly until: string;
  readonly commitments: readonly FictitiousCommitment[];
}

const addedBy = 'system/example';
const about: Said = {
  fr: 'Ce territoire, son label et ses engagements sont fictifs.',
  en: 'This territory, its label and its commitments are fictitious.',
};
const finding: Said = {
  fr: 'Constaté au bilan annuel (fictif).',
  en: 'Checked at the annual review (fictitious).',
};

function decisionOf({ since, until }: FictitiousLabel): PastStep {
  return {
    from: 'advised',
    event: 'labelled',
    to: 'labelled_trial',
    actor: 'state',
    knownDate: since,
    dateWords: null,
    basis: { fr: 'Décision fictive.', en: 'Fictitious decision.' },
    sources: [],
    details: { until },
  };
}

async function storeCommitments(tx: Tx, at: Date, subject: string, label: FictitiousLabel): Promise<void> {
  const shared = { subject, at, addedBy, owner: label.name, asOf: label.since };
  for (const [index, { keptOn, ...commitment }] of label.commitments.entries()) {
    const id = newId(at);
    await addCommitment(tx, { ...shared, ...commitment, id, rank: index + 1 });
    if (keptOn === null) continue;
    await addCommitmentEvent(tx, {
      id: newId(at),
      commitmentId: id,
      kind: 'fulfilled',
      at: keptOn,
      words: finding,
      recordedAt: at,
      addedBy,
    });
  }
  await publishCommitments(tx, { subject, at, by: addedBy });
}

export async function addFictitiousLabel(ctx: Ctx, label: FictitiousLabel): Promise<void> {
  const { slug, name } = label;
  const at = ctx.now();
  const subject = `label/candidature/${exampleId(`candidature/${slug}`)}`;
  await record(ctx, { event: 'past_candidature.recorded', subject }, async (tx) => {
    const candidature = {
      slug,
      about,
      title: { fr: name, en: name },
      carrier: name,
      standing: 'rehearsal',
      departments: [],
      editionId: await editionFor(tx, at, null),
      // A territory's organisation would get public pages and an empty directory on this site.
      organisationId: await enterOrganisation(tx, { slug, name, kind: 'applicant' }, at),
    } as const;
    await addPastExample(tx, at, candidature, [decisionOf(label)]);
    await storeCommitments(tx, at, subject, label);
    return ok(null);
  });
}
