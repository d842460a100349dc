import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { documentExtensions } from '#kit/files/file-types.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { candidatureFor } from '../../../core/permissions.ts';
import { pieceLimits } from '../../../model/completeness.rules.ts';
import { type Candidature, findCandidature } from '../../candidatures/queries.ts';
import { attachPiece, explainPieceBlank, takePieceBack } from './actions.ts';
import { pieceRefusals, pieceWords } from './messages.ts';

const piecesPath = (slug: string): string => `/candidatures/${slug}/dossier/pieces`;

/** The candidature at this address, for who manages its documents. */
export async function managedCandidature({ ctx, viewer, params }: Visit): Promise<Candidature> {
  await candidatureFor(ctx, viewer, 'piece.manage', params['slug']);
  return found(await findCandidature(ctx, params['slug'] ?? ''));
}

interface Slot {
  readonly slug: string;
  readonly slot: string;
  readonly name: string;
}

function slotOf({ lang }: Visit, { slug, call }: Candidature, slot: string): Slot {
  const name = call.content.pieces.find((one) => one.slot === slot)?.name ?? pieceWords.annexes;
  return { slug, slot, name: name[lang] };
}

/** The slot is in the address, so that it is known before the body is read. Sent by the browser, which shows the upload's progress. */
export const pieceUpload = declareForm({
  load: async (visit) =>
    slotOf(visit, await managedCandidature(visit), visit.url.searchParams.get('emplacement') ?? ''),
  files: pieceLimits,
  fileField: 'file',
  form: ({ lang }, { slug, slot, name }) => {
    const w = inLang(pieceWords, lang);
    const accept = documentExtensions;
    return {
      path: `${piecesPath(slug)}?emplacement=${encodeURIComponent(slot)}`,
      questions: [{ kind: 'files', name: 'file', label: w.fileFor(name), hint: w.accepted, accept }],
      button: { label: w.upload, kind: 'secondary' },
      about: name,
      data: { turbo: 'false' },
    };
  },
  act: async ({ ctx, viewer }, { slug, slot }, { files: [file], once }) =>
    file
      ? attachPiece(ctx, viewer, { slug, slot, file, once })
      : refuse({ field: 'file', code: 'FILE_MISSING' } as const),
  refusals: pieceRefusals,
  back: (_, { slug, slot }) => `${piecesPath(slug)}#${slot}`,
});

/** Says why a slot stays empty. */
export const pieceBlank = declareForm({
  load: async (visit) => slotOf(visit, await managedCandidature(visit), (await visit.form()).text('slot')),
  form: ({ lang }, { slug, slot, name }) => {
    const w = inLang(pieceWords, lang);
    return {
      path: `${piecesPath(slug)}/absences`,
      hidden: { slot },
      folded: w.blankTitle,
      questions: [{ kind: 'long', name: `reason-${slot}`, label: w.blankReason(name), maxlength: 2000 }],
      button: { label: w.blankButton, kind: 'secondary' },
      about: name,
    };
  },
  act: async ({ ctx, viewer }, { slug, slot }, { form, once }) => {
    const field = `reason-${slot}`;
    const done = await explainPieceBlank(ctx, viewer, { slug, slot, reason: form.text(field), once });
    if (done.ok) return done;
    return refuse(
      ...done.refusals.map((code) =>
        code === 'REASON_REQUIRED' || code === 'REASON_TOO_LONG' ? { field, code } : code,
      ),
    );
  },
  refusals: pieceRefusals,
  back: (_, { slug, slot }) => `${piecesPath(slug)}#${slot}`,
});

/** Withdraws a document, which stays listed as withdrawn. */
export const pieceWithdrawal = declareForm({
  load: ({ params }) => ({ slug: params['slug'] ?? '', pieceId: params['id'] ?? '' }),
  form: ({ lang }, { slug, pieceId }) => ({
    path: `${piecesPath(slug)}/${pieceId}/retrait`,
    button: { label: pieceWords.withdraw[lang], kind: 'quiet' },
  }),
  act: async ({ ctx, viewer }, piece) => {
    const done = await takePieceBack(ctx, viewer, piece);
    return done.ok || done.refusals.includes('ALREADY_WITHDRAWN') ? ok(null) : refuse('FILE_CLOSED' as const);
  },
  refusals: pieceRefusals,
  back: (_, { slug }) => piecesPath(slug),
});
