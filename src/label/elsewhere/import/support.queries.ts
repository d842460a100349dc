// The letters, commitments and votes that an import would add, change or withdraw. Those that were entered here stay.

import { isDeepStrictEqual } from 'node:util';
import { type OutsideVote, outsideVotes } from '#council/public.ts';
import { commitmentsOf, findPiece, type Piece } from '#evidence/public.ts';
import { nameBasedId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import type { CommitmentDraft } from '../../candidature/commitments/commitment-form.rules.ts';
import { homeCommitmentIds, importedKey } from '../../candidature/commitments/origin.queries.ts';
import { draftOf, isUnchangedBy } from '../../candidature/commitments/revision.rules.ts';
import { comparePledges } from '../../candidature/commitments/sameness.rules.ts';
import type { DossierFile, FileLetter } from '../../candidature/downloads/dossier-file.rules.ts';
import type { StoredLetter } from '../../candidature/letters/letter.rules.ts';
import { pledgeId } from '../../candidature/letters/pledge.rules.ts';
import { lettersInForce, type SignedLetter } from '../../candidature/letters/queries.ts';
import { storedRequests } from '../../candidature/letters/requests/queries.ts';
import { attachmentKey } from './archive.queries.ts';
import type { Fit } from './fit.rules.ts';
import type { Upload } from './queries.ts';
import { centsOf, homeLetter } from './signed-file.rules.ts';
import type { Target } from './target.queries.ts';

interface CommitmentChange {
  readonly id: string;
  readonly key?: string;
  /** Null withdraws it. */
  readonly draft: CommitmentDraft | null;
  readonly before: CommitmentDraft | undefined;
}

interface VoteChange {
  readonly vote: OutsideVote;
  /** Its signed PDF, if that is new. */
  readonly file: Piece | undefined;
  readonly before: OutsideVote | undefined;
}

export interface SupportChanges {
  /** `before` is the letter's earlier version, whose invitation it shares. */
  readonly addedLetters: readonly {
    readonly letter: StoredLetter;
    readonly before: SignedLetter | undefined;
  }[];
  readonly removedLetters: readonly SignedLetter[];
  /** The invitations of the letters that were hidden on the territory's site, and are not yet here. */
  readonly hiddenLetters: readonly string[];
  readonly commitments: readonly CommitmentChange[];
  readonly votes: readonly VoteChange[];
}

type Refused = { readonly refusedLetters: FileLetter[] };

/** This site's id for each commitment of the file that is imported. */
type LocalIds = { readonly importedIds: ReadonlyMap<string, string> };

export async function readSupportChanges(
  ctx: Ctx,
  upload: Upload,
  target: Target,
  fit: Fit,
): Promise<SupportChanges & Refused & LocalIds> {
  const { file } = upload;
  const letters = await letterChanges(ctx, upload, target);
  const refused = new Set(letters.refusedLetters.map((one) => pledgeId(homeLetter(file, one))));
  const commitments = file.commitments.filter(({ id }) => !refused.has(id));
  return {
    ...letters,
    ...(await commitmentChanges(ctx, { ...file, commitments }, target.id, fit)),
    votes: await voteChanges(ctx, upload, target.id),
  };
}

async function letterChanges(
  ctx: Ctx,
  { file, record }: Upload,
  { id: candidatureId, call }: Target,
): Promise<Pick<SupportChanges, 'addedLetters' | 'removedLetters' | 'hiddenLetters'> & Refused> {
  const inForce = await lettersInForce(ctx, candidatureId);
  const unmatched = new Map(
    inForce.flatMap((one) => (one.origin ? [[one.origin.invitationId, one] as const] : [])),
  );
  const structures = inForce.filter((one) => !one.origin).map((one) => one.structureName);
  const addedLetters: SupportChanges['addedLetters'][number][] = [];
  const refusedLetters: FileLetter[] = [];
  for (const given of file.letters) {
    const held = unmatched.get(given.invitationId);
    // An earlier release's rule may have taken two letters that are now one organisation's.
    const isRepeated =
      held?.structureName !== given.structureName &&
      structures.some((name) => isSameOrganisation(name, given.structureName));
    if (call.content.parameters.oneSignatoryPerStructure === 'yes' && isRepeated) {
      refusedLetters.push(given);
      continue;
    }
    structures.push(given.structureName);
    // A signatory's correction is never undone by an older file.
    unmatched.delete(given.invitationId);
    if (held && held.version >= given.version) continue;
    const letter = {
      ...homeLetter(file, given),
      id: nameBasedId(`${record.id}/letter/${given.invitationId}`),
      candidatureId,
      invitationId: held?.invitationId ?? nameBasedId(`${record.id}/invitation/${given.invitationId}`),
      origin: {
        site: record.site_url,
        id: given.id,
        candidatureId: file.id,
        invitationId: given.invitationId,
      },
    };
    addedLetters.push({ letter, before: held });
  }
  const alreadyHidden = (await storedRequests(ctx, candidatureId)).filter((one) => one.teamLists === false);
  const hiddenLetters = [...inForce, ...addedLetters.map((one) => one.letter)]
    .filter(({ origin }) => origin && file.hiddenLetters?.includes(origin.invitationId))
    .map((one) => one.invitationId)
    .filter((id) => !alreadyHidden.some((one) => one.invitationId === id));
  return { addedLetters, hiddenLetters, removedLetters: [...unmatched.values()], refusedLetters };
}

async function commitmentChanges(
  ctx: Ctx,
  file: DossierFile,
  candidatureId: string,
  fit: Fit,
): Promise<Pick<SupportChanges, 'commitments'> & LocalIds> {
  const homeIds = await homeCommitmentIds(ctx, candidatureId);
  const localIds = new Map<string, string>([
    ...file.letters.map(
      ({ invitationId }) =>
        [
          pledgeId({ candidatureId: file.id, invitationId }),
          pledgeId({ candidatureId, invitationId }),
        ] as const,
    ),
    ...[...homeIds].map(([id, homeId]) => [homeId, id] as const),
  ]);
  const inForce = await commitmentsOf(ctx, `label/candidature/${candidatureId}`);
  const unmatched = new Map(inForce.map((one) => [one.id, draftOf(one)]));
  const indicators = new Map(fit.figures.placed.map(({ given, place }) => [given.key, place.key]));
  const changes: CommitmentChange[] = [];
  const inFile: CommitmentDraft[] = [];
  const importedIds = new Map<string, string>();
  for (const { id: homeId, amountCents, target, isProposed = false, ...given } of file.commitments) {
    const key = importedKey(candidatureId, homeId);
    const id = localIds.get(homeId) ?? nameBasedId(key);
    const before = unmatched.get(id);
    const draft = {
      ...given,
      amountCents: centsOf(amountCents),
      target: target && { ...target, indicator: indicators.get(target.indicator) ?? target.indicator },
      ...((isProposed || before?.importedAsProposed) && { importedAsProposed: isProposed }),
    };
    unmatched.delete(id);
    inFile.push(draft);
    importedIds.set(homeId, id);
    if (!before || !isUnchangedBy(before, draft)) changes.push({ id, key, draft, before });
  }
  // One that was typed on both sites gives way to the file's, so that it counts once.
  for (const [id, before] of unmatched)
    if (homeIds.has(id) || inFile.some((one) => comparePledges(one, before) === 'same'))
      changes.push({ id, draft: null, before });
  return { commitments: changes, importedIds };
}

async function voteChanges(
  ctx: Ctx,
  { file, record, stored }: Upload,
  candidatureId: string,
): Promise<VoteChange[]> {
  const subject = `label/candidature/${candidatureId}`;
  const unmatched = new Map((await outsideVotes(ctx, 'subject', subject)).map((one) => [one.id, one]));
  const changes: VoteChange[] = [];
  for (const { id: homeId, file: attachment, page, ...given } of file.votes) {
    const id = nameBasedId(`${candidatureId}/vote/${homeId}`);
    const before = unmatched.get(id);
    unmatched.delete(id);
    const content = { ...given, origin: { site: record.site_url, page } };
    const signed = attachment ? stored.get(attachmentKey(attachment)) : undefined;
    const held = before?.pieceId ? await findPiece(ctx, before.pieceId) : null;
    const newFile = signed?.sha256 === held?.sha256 ? undefined : signed;
    if (before?.state === 'in_force' && !newFile && isDeepStrictEqual(before.content, content)) continue;
    const version = (before?.version ?? 0) + 1;
    changes.push({
      vote: { id, version, subject, state: 'in_force', content, pieceId: held?.id ?? null },
      file: newFile,
      before,
    });
  }
  for (const before of unmatched.values()) {
    const { origin, number, date } = before.content;
    const isTypedTwice = file.votes.some((one) => one.number === number && one.date === date);
    if (before.state === 'in_force' && (origin || isTypedTwice))
      changes.push({
        vote: { ...before, version: before.version + 1, state: 'withdrawn' },
        file: undefined,
        before,
      });
  }
  return changes;
}
