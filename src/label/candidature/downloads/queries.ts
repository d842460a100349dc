import {
  type CitedDeliberation,
  type RecordedVotes,
  readPublishedExtract,
  recordedVotes,
} from '#council/public.ts';
import { findPiece } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { answeredCall, type Call, lastEdition } from '../../call/calls/queries.ts';
import type { RuleAnswer } from '../../model/call-content.rules.ts';
import type { DepositContent, Frozen } from '../../model/deposit-content.rules.ts';
import { labelRequestOf } from '../../model/label-request.rules.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { type ExternalRecord, externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { contentForJury } from '../dossier/questionnaire/queries.ts';
import { votesHeldBy } from '../filing/filed-version.queries.ts';
import { letterVersions, type SignedLetter } from '../letters/queries.ts';
import { bySupporter } from '../letters/supporters/queries.ts';

/** A version of an application, cut down to what its reader may see. */
export interface DossierVersion {
  readonly candidature: Candidature;
  readonly content: Frozen &
    Pick<DepositContent, 'title' | 'carrier' | 'call' | 'territory' | 'placeNames' | 'summary'>;
  /** Null for the draft. */
  readonly deposit: Deposit | null;
  /** The variant of the stored files, where experts have their own. */
  readonly expertVariant?: string;
}

export const forExperts = 'expert';

/** A filed version as an expert reads it: without the steering body, or the answers that are hidden from the jury. */
export async function expertVersion(
  ctx: Ctx,
  candidature: Candidature,
  deposit: Deposit,
): Promise<DossierVersion> {
  const { governance, ...content } = await contentForJury(ctx, deposit.content);
  const version = { candidature, content, deposit };
  // A later version of the call may hide another answer.
  const last = content.questionnaire && (await lastEdition(ctx, content.call.slug));
  if (last) return { ...version, expertVariant: `${forExperts}-${last.version}` };
  return governance ? { ...version, expertVariant: forExperts } : version;
}

export interface PrintedDossier extends DossierVersion {
  readonly call: Call;
  readonly external: ExternalRecord | null;
  readonly letters: readonly SignedLetter[];
  /** The same letters, by organisation. */
  readonly supporters: readonly (readonly SignedLetter[])[];
  /** By the hash of a vote's signed copy or published extract, the name of its council. */
  readonly resolutionFiles: ReadonlyMap<string, string>;
  readonly deliberations: readonly CitedDeliberation[];
  readonly votes: RecordedVotes;
  readonly at: Date;
  /** Empty for an outside call, and for a version that was filed before release 0.9. */
  readonly rules: readonly RuleAnswer[];
}

/** Adds what the version only refers to: its questions, the texts of its letters, and the council votes recorded by then. */
export async function readPrintedDossier(ctx: Ctx, version: DossierVersion): Promise<PrintedDossier> {
  const { candidature, content, deposit } = version;
  const at = deposit?.at ?? ctx.now();
  const letters: SignedLetter[] = [];
  for (const { id } of content.letters)
    letters.push(...(await letterVersions(ctx, id)).filter((one) => one.id === id));
  const votes = await recordedVotes(ctx, `label/candidature/${candidature.id}`, deposit?.at);
  const call = await answeredCall(ctx, content.call);
  // An expert's version has no steering body, but has the rules' results.
  const { label, governance } = deposit?.content ?? content;
  const omitsRules = candidature.isExternal || (deposit !== null && (await issuedBefore09(ctx, deposit.at)));
  return {
    ...version,
    call,
    rules: omitsRules ? [] : labelRequestOf(call.content, label?.key, governance).rules,
    external: candidature.isExternal ? await externalCall(ctx, candidature.id) : null,
    letters,
    supporters: await bySupporter(ctx, candidature.id, letters),
    resolutionFiles: await resolutionFiles(ctx, votes),
    deliberations: votesHeldBy(votes, at, deposit?.timeZone),
    votes,
    at,
  };
}

async function resolutionFiles(ctx: Ctx, { held, outside }: RecordedVotes): Promise<Map<string, string>> {
  const councils = new Map<string, string>();
  for (const { pieceId, content } of outside) {
    const copy = pieceId === null ? null : await findPiece(ctx, pieceId);
    if (copy) councils.set(copy.sha256, content.assembly);
  }
  for (const { id, assembly, corrections = [] } of held)
    for (const correction of [0, ...corrections.map((one) => one.number)]) {
      const extract = await readPublishedExtract(ctx, id, 'fr', correction);
      if (extract) councils.set(extract.sha256, assembly.name);
    }
  return councils;
}
