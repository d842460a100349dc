import type { Ctx } from '#kit/context/ctx.ts';
import { lastEdition } from '../../call/calls/queries.ts';
import { type Frozen, frozenPart } from '../../model/deposit-content.rules.ts';
import type { Plan } from '../../model/plan.rules.ts';
import type { AnswerBlock } from '../../model/rich-answer.rules.ts';
import { externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { championsId } from '../dossier/embeds/champions.queries.ts';
import { findBlock } from '../dossier/embeds/resolve.queries.ts';
import { readWrittenPart } from '../filing/queries.ts';
import { readSupporters } from '../letters/supporters/queries.ts';
import type { Supporters } from '../letters/supporters/rules.ts';

/** What a note and the talk take from the dossier each time that they are read. */
export interface DossierFacts {
  readonly candidature: Candidature;
  readonly organiser: string | null;
  /** The call's last day, while the dossier is not filed. */
  readonly closes: string | null;
  readonly draft: Frozen;
  /** It is private: see `councilPlan`. */
  readonly plan: Plan;
  /** A note is published with the agenda, so it names only those who agreed to be named. */
  readonly supporters: Supporters;
  readonly at: Date;
}

export interface NoteFacts extends DossierFacts {
  readonly directory: AnswerBlock | null;
  readonly champions: AnswerBlock | null;
}

/** The answers lack the blocks that are not `isNeeded`. */
export async function readDossierFacts(
  ctx: Ctx,
  candidature: Candidature,
  isNeeded?: (blockId: string) => boolean,
): Promise<DossierFacts> {
  const { toFreeze, draftPlan: plan } = await readWrittenPart(ctx, candidature, [], isNeeded);
  const external = candidature.isExternal ? await externalCall(ctx, candidature.id) : null;
  const call = external ? candidature.call : await lastEdition(ctx, candidature.call.slug);
  const isDue = candidature.state === 'draft' && !external?.filed_on && candidature.renews === null;
  return {
    candidature,
    closes: isDue ? (call?.closes ?? null) : null,
    organiser: external?.organiser ?? null,
    draft: frozenPart(toFreeze),
    plan,
    supporters: await readSupporters(ctx, candidature.id),
    at: ctx.now(),
  };
}

export async function readNoteFacts(ctx: Ctx, candidature: Candidature): Promise<NoteFacts> {
  return {
    ...(await readDossierFacts(ctx, candidature)),
    directory: await findBlock(ctx, candidature, [], 'figures'),
    champions: await findBlock(ctx, candidature, [], championsId),
  };
}
