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
import { readPlan } from '../plan/queries.ts';

/** What a note takes from the dossier and the directory each time that it is read. */
export interface NoteFacts {
  readonly candidature: Candidature;
  readonly organiser: string | null;
  /** The call's last day, while the dossier is not filed. */
  readonly closes: string | null;
  readonly draft: Frozen;
  /** It is private: see `councilPlan`. */
  readonly plan: Plan;
  readonly directory: AnswerBlock | null;
  readonly champions: AnswerBlock | null;
  /** A note is published with the agenda, so it names only those who agreed to be named. */
  readonly supporters: Supporters;
  readonly at: Date;
}

export async function readNoteFacts(ctx: Ctx, candidature: Candidature): Promise<NoteFacts> {
  const external = candidature.isExternal ? await externalCall(ctx, candidature.id) : null;
  const call = external ? candidature.call : await lastEdition(ctx, candidature.call.slug);
  const isDue = candidature.state === 'draft' && !external?.filed_on && candidature.renews === null;
  return {
    candidature,
    closes: isDue ? (call?.closes ?? null) : null,
    organiser: external?.organiser ?? null,
    draft: frozenPart((await readWrittenPart(ctx, candidature)).toFreeze),
    plan: await readPlan(ctx, candidature.id),
    directory: await findBlock(ctx, candidature, [], 'figures'),
    champions: await findBlock(ctx, candidature, [], championsId),
    supporters: await readSupporters(ctx, candidature.id),
    at: ctx.now(),
  };
}
