import {
  type CitedDeliberation,
  citedDeliberations,
  type WithdrawnDeliberation,
  withdrawnDeliberations,
} from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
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

export interface PrintedDossier extends DossierVersion {
  readonly call: Call;
  readonly external: ExternalRecord | null;
  readonly letters: readonly SignedLetter[];
  readonly deliberations: readonly CitedDeliberation[];
  /** Resolutions that this version cited when it was submitted, and that the council's clerk has withdrawn since. */
  readonly withdrawn: readonly WithdrawnDeliberation[];
  readonly at: Date;
}

/** Adds what the version only refers to: its questions, the texts of its letters, and the council votes held by then. */
export async function readPrintedDossier(ctx: Ctx, version: DossierVersion): Promise<PrintedDossier> {
  const { candidature, content, deposit } = version;
  const at = deposit?.at ?? ctx.now();
  const letters: SignedLetter[] = [];
  for (const { id } of content.letters)
    letters.push(...(await letterVersions(ctx, id)).filter((one) => one.id === id));
  const subject = `label/candidature/${candidature.id}`;
  const deliberations = await citedDeliberations(ctx, subject);
  const withdrawn = deposit ? await withdrawnDeliberations(ctx, 'subject', subject) : [];
  return {
    ...version,
    call: await answeredCall(ctx, content.call),
    external: candidature.isExternal ? await externalCall(ctx, candidature.id) : null,
    letters,
    deliberations: deliberations.filter(({ date }) => date === null || date <= civilDay(at)),
    withdrawn: withdrawn.filter(
      ({ deliberation, withdrawal }) =>
        withdrawal.at > at && deliberation.versions.some((one) => one.at <= at),
    ),
    at,
  };
}
