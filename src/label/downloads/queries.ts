import { type CitedDeliberation, type RecordedVotes, recordedVotes } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDayIn } from '#kit/dates/instant.ts';
import { answeredCall, type Call } from '../calls/queries.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { type ExternalRecord, externalCall } from '../candidatures/external.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { letterVersions, type SignedLetter } from '../letters/queries.ts';
import type { DepositContent, Frozen } from '../model/deposit-content.rules.ts';

/** A version of an application, cut down to what its reader may see. */
export interface DossierVersion {
  readonly candidature: Candidature;
  readonly content: Frozen & Pick<DepositContent, 'title' | 'carrier' | 'call'>;
  /** Null for the draft. */
  readonly deposit: Deposit | null;
}

/** A filed version as an expert reads it: without the steering body. */
export function expertVersion(candidature: Candidature, deposit: Deposit): DossierVersion {
  const { governance: _governance, ...content } = deposit.content;
  return { candidature, content, deposit };
}

export interface PrintedDossier extends DossierVersion {
  readonly call: Call;
  readonly external: ExternalRecord | null;
  readonly letters: readonly SignedLetter[];
  readonly deliberations: readonly CitedDeliberation[];
  readonly votes: RecordedVotes;
  readonly at: Date;
}

/** Adds what the version only refers to: its questions, the texts of its letters, and the council votes recorded by then. */
export async function readPrintedDossier(ctx: Ctx, version: DossierVersion): Promise<PrintedDossier> {
  const { candidature, content, deposit } = version;
  const at = deposit?.at ?? ctx.now();
  const letters: SignedLetter[] = [];
  for (const { id } of content.letters)
    letters.push(...(await letterVersions(ctx, id)).filter((one) => one.id === id));
  const votes = await recordedVotes(ctx, `label/candidature/${candidature.id}`, deposit?.at);
  const day = civilDayIn(at, deposit?.timeZone);
  return {
    ...version,
    call: await answeredCall(ctx, content.call),
    external: candidature.isExternal ? await externalCall(ctx, candidature.id) : null,
    letters,
    deliberations: votes.cited.filter(({ date }) => date === null || date <= day),
    votes,
    at,
  };
}
