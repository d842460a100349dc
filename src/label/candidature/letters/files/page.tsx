import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { paperField } from '#kit/fields/image-fields.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { FileLimits, IncomingFile } from '#kit/files/incoming-file.ts';
import { download } from '#kit/http/answers.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { issuedBytes } from '#people/documents/actions.ts';
import { pieceLimits } from '../../../model/completeness.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { filedLetters } from '../../candidatures/locks.queries.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { letterCrumbs, linkPath, openLink, supportedCandidature } from '../access.page.ts';
import { letterCopy } from '../copies/document.component.ts';
import { copyWords } from '../copies/messages.ts';
import { copyUrl, toLinkHolder } from '../copies/page.ts';
import { deadlineText } from '../deadline/messages.ts';
import { lineField, listingField, promiseFieldFor, signerFields } from '../fields.component.ts';
import { DataUse } from '../letter.component.tsx';
import type { StoredLetter } from '../letter.rules.ts';
import { requestedLine } from '../line.queries.ts';
import { type AskedLine, askedPromise } from '../line.rules.ts';
import type { OpenLetterLink } from '../link.queries.ts';
import { listingWords } from '../listing.messages.ts';
import { letterWords } from '../messages.ts';
import { modelWords } from '../model/messages.ts';
import { privateHeaders } from '../paths.rules.ts';
import { letterVersions } from '../queries.ts';
import { visibleLetters } from '../requests/queries.ts';
import type { TeamLetter } from '../requests/rules.ts';
import { letterSigningWords } from '../signing.messages.ts';
import { addSignedPdf, sendSignedPdf } from './actions.ts';
import { fileRefusals, fileWords, teamFileRefusals } from './messages.ts';
import { letterFile, letterFileName, teamMayReplace } from './rules.ts';

const pdfLimits: FileLimits = { maxBytes: pieceLimits.maxBytes, allowed: ['pdf'] };
const missingFile = { field: 'files', code: 'FILE_MISSING' } as const;

function keptHash(current: StoredLetter | undefined): string | undefined {
  return current && letterFile(current)?.sha256;
}

function pdfField(current: StoredLetter | undefined): FormField<IncomingFile | null> {
  const hint = keptHash(current) ? fileWords.keepHint : fileWords.fileHint;
  const field = paperField(fileWords.file, hint);
  return keptHash(current) ? field.optional() : field.ifBlank(null);
}

export function pdfResponse(bytes: Parameters<typeof download>[0], filename: string): Response {
  const response = download(bytes, filename, mediaTypes.pdf);
  for (const [name, value] of Object.entries(privateHeaders)) response.headers.set(name, value);
  return response;
}

/** The caller has checked that the reader may read this version. */
export async function letterPdf({ ctx }: Visit, letter: StoredLetter | undefined): Promise<Response> {
  const { sha256, filename } = found(letter && letterFile(letter));
  return pdfResponse(found(await ctx.files.get(sha256)), filename);
}

export const downloadOwnPdf: Screen = async (visit) => {
  const letter = found((await openLink(visit)).letters[0]);
  if (letter.fileSha256) return letterPdf(visit, letter);
  const bytes = await issuedBytes(visit.ctx, letterCopy, {
    record: letter.id,
    lang: letter.lang,
    format: 'pdf',
  });
  return pdfResponse(bytes, `${letterFileName(letter.structureName)}.pdf`);
};

/** /lettres/:token/pdf */
export const signatoryUpload: ActScreens = fieldScreens({
  load: openLink,
  files: pdfLimits,
  fields: (_: Visit, { invitation, letters }: OpenLetterLink) => ({
    ...signerFields,
    isListed: listingField,
    promise: promiseFieldFor(invitation.line),
    version: ask.version(),
    files: pdfField(letters[0]),
  }),
  page: (visit, { candidature, invitation, letters: [current], window, deadline }) => {
    const { lang } = visit;
    const w = inLang(letterSigningWords, lang);
    return {
      title: fileWords.send[lang],
      lead: `${deadlineText(deadline, lang)} ${fileWords.lead[lang]}`.trim(),
      crumbs: [{ path: linkPath(visit), label: w.askTitle(candidature.title[lang]) }],
      headers: privateHeaders,
      closed: window === 'frozen' ? w.frozen : null,
      before: (
        <p>
          <a href={visit.href(`${linkPath(visit)}/modele.docx`)} download>
            {modelWords.download[lang]}
          </a>
        </p>
      ),
      after: <DataUse visit={visit} isExternal={candidature.isExternal} />,
      values: { ...invitation, promise: invitation.line && askedPromise(invitation.line), ...current },
      hidden: { version: String(current?.version ?? 0) },
      button: fileWords.save[lang],
    };
  },
  mails: toLinkHolder,
  act: async (visit, { letters, window }, { values, once }) => {
    const { ctx, lang, params } = visit;
    const fileSha256 = values.files?.sha256 ?? keptHash(letters[0]);
    if (window === 'frozen') return refuse('FILE_CLOSED');
    if (!fileSha256) return refuse(missingFile);
    return sendSignedPdf(ctx, params['token'] ?? '', {
      ...values,
      fileSha256,
      lang,
      once,
      copyUrl: copyUrl(visit),
    });
  },
  refusals: fileRefusals,
  faultFields: { STRUCTURE_ALREADY_SIGNED: 'structure' },
});

interface Target {
  readonly candidature: Candidature;
  readonly request?: TeamLetter;
  readonly current?: StoredLetter | undefined;
  readonly isFiled?: boolean;
  readonly line?: AskedLine | null;
}

async function loadTarget(visit: Visit): Promise<Target> {
  const { ctx, params } = visit;
  const candidature = await supportedCandidature(visit);
  if (params['id'] === undefined) return { candidature };
  const request = found(
    (await visibleLetters(visit, candidature.id)).find((one) => one.invitationId === params['id']),
  );
  const [current] = await letterVersions(ctx, request.invitationId);
  const isFiled = (await filedLetters(ctx.db, candidature.id)).has(current?.id ?? '');
  return { candidature, request, current, isFiled, line: await requestedLine(ctx, request.invitationId) };
}

function whyClosed({ lang }: Visit, { candidature, current, isFiled }: Target): string | undefined {
  if (!mayStillChange(candidature.state)) return letterWords.closedTeam[lang];
  if (isFiled) return letterSigningWords.frozen[lang];
  return teamMayReplace(current) ? undefined : teamFileRefusals['SIGNED_BY_OTHER']?.[lang];
}

/** The team adds a letter, answers a request with one, or corrects one that it added. */
export const teamUpload: ActScreens = fieldScreens({
  load: loadTarget,
  files: pdfLimits,
  fields: ({ site }: Visit, { current, line }: Target) => ({
    structureName: signerFields.structureName,
    signatoryName: lineField(fileWords.name, 'REQUIRED', { autocomplete: 'off' }).named('name'),
    capacity: lineField(fileWords.capacity, 'REQUIRED', { autocomplete: 'off' }),
    email: ask.email(letterWords.email, { hint: fileWords.emailHint, autocomplete: 'off' }).optional(),
    copy: ask.tick(copyWords.withUpload).askedIf(site.mail !== 'none'),
    isListed: ask.tick(listingWords.agreed).named('listed'),
    promise: promiseFieldFor(line),
    version: ask.version(),
    files: pdfField(current),
  }),
  page: (visit, target) => {
    const w = inLang(fileWords, visit.lang);
    const { candidature, request, current, line } = target;
    return {
      title: current ? w.correct : w.add,
      lead: w.lead,
      crumbs: letterCrumbs(visit, candidature),
      headers: privateHeaders,
      closed: whyClosed(visit, target) ?? null,
      values: {
        ...request,
        promise: line && askedPromise(line),
        ...current,
        email: request?.signatoryEmail ?? null,
        isListed: request?.consent === 'listed',
      },
      hidden: { version: String(current?.version ?? 0) },
      button: w.save,
    };
  },
  mails: ({ site }) => (site.mail === 'none' ? null : { to: 1, when: copyWords.ifThanked }),
  act: async (visit, { candidature, request, current }, { values, key }) => {
    const { ctx, viewer, lang } = visit;
    const fileSha256 = values.files?.sha256 ?? keptHash(current);
    if (!fileSha256) return refuse(missingFile);
    const target = {
      candidatureId: candidature.id,
      invitationId: request?.invitationId ?? null,
      hidesIfUnticked: request?.teamLists === false || request?.signatoryLists === true,
      copyUrl: copyUrl(visit, values.copy),
    };
    return addSignedPdf(ctx, viewer, { ...values, ...target, fileSha256, lang, once: key });
  },
  refusals: teamFileRefusals,
  faultFields: { STRUCTURE_ALREADY_SIGNED: 'structure', SAME_FILE: 'files', NO_SIGNATORY_ADDRESS: 'email' },
});
