// What a version of a dossier is rendered from.
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { DocumentSource, IssuedRef } from '#kit/context/issued-shape.ts';
import { inTimeZone } from '#kit/dates/instant.ts';
import { letterheadOf } from '#people/public.ts';
import { logoBytes } from '#register/public.ts';
import type { Frozen } from '../../model/deposit-content.rules.ts';
import { filesOf, type Look } from '../../model/rich-answer.rules.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { filedVersion } from '../filing/filed-version.queries.ts';
import { appendicesOf } from './appendices.component.ts';
import { dossierDocument } from './document.component.ts';
import {
  type DossierVersion,
  expertVersion,
  forExperts,
  type PrintedDossier,
  readPrintedDossier,
} from './queries.ts';

/** A version's look, with the pictures that were made for it and are not stored. */
export interface Pictures {
  readonly look: Look;
  readonly made: ReadonlyMap<string, Buffer>;
}

export type Edition = 'accessible' | 'complete';

export function filedPictures({ look }: Deposit): Pictures {
  return { look: look ?? { colour: null, logo: null, maps: [] }, made: new Map() };
}

export function pictureHashes(content: Frozen, { maps, logo }: Look): Set<string> {
  return new Set([...filesOf(content), ...maps, ...(logo ? [logo] : [])].map((one) => one.sha256));
}

/** It holds all the pictures in memory. `complete` is the jury's PDF, which ends with the attachments' pages. */
export async function dossierSource(
  ctx: Ctx,
  printed: PrintedDossier,
  { look, made }: Pictures,
  lang: Lang,
  edition: Edition = 'accessible',
): Promise<DocumentSource> {
  const { candidature, content, deposit, letters } = printed;
  const files = new Map<string, Buffer>();
  const hashes = pictureHashes(content, look);
  for (const hash of hashes) {
    const bytes = made.get(hash) ?? (await logoBytes(ctx, hash));
    if (bytes) files.set(hash, bytes);
  }
  const pictureBytes = [...files.values()].reduce((sum, file) => sum + file.length, 0);
  const appended = edition === 'complete' ? await appendicesOf(ctx.files, printed, pictureBytes, lang) : null;
  const head = await letterheadOf(ctx, candidature.organisationId, deposit?.at);
  const siteLogo = files.get(look.logo?.sha256 ?? '') ?? null;
  return {
    document: inTimeZone(deposit?.timeZone, () => ({
      ...dossierDocument(printed, { lang, look, files }),
      ...(appended && { appendices: appended.appendices }),
    })),
    head: { ...head, logo: head.logo ?? siteLogo },
    nameIds: letters.filter((one) => one.signatoryName !== null).map((one) => one.id),
    erasedAt: signatoryErasedAt(printed),
    isIncomplete: files.size < hashes.size || appended?.isIncomplete === true,
  };
}

/** When a signatory was last erased since the filing. */
function signatoryErasedAt({ deposit, letters }: PrintedDossier): Date | undefined {
  return letters
    .flatMap(({ erasedAt }) => (deposit && erasedAt && erasedAt >= deposit.at ? erasedAt : []))
    .sort((a, b) => a.getTime() - b.getTime())
    .at(-1);
}

/** SQL: the last version of the call, for a deposit that has a questionnaire. */
const lastCallVersion = `select max(version) from label.edition
  where slug = deposit.content -> 'call' ->> 'slug' and jsonb_typeof(deposit.content -> 'questionnaire') = 'object'`;

/** SQL: a hash of the date and the reference of an outside call's submission, which the team can correct. */
const outsideCover = `select md5(jsonb_build_array(
    case when outside.deposit = deposit.number then array[outside.filed_on, outside.reference] end)::text)
  from label.external_call as outside join label.candidature on candidature.id = outside.candidature_id
  where outside.candidature_id = deposit.candidature_id and known_from = 'never'`;

/** Without a steering body or a questionnaire, experts get the same files as the others. An outside dossier has no experts, and one variant at a time. */
export function variantOf({ candidature, expertVariant }: DossierVersion): { variant?: string } {
  if (expertVariant) return { variant: expertVariant };
  return candidature.isExternal ? {} : { variant: '' };
}

const stillNamed = 'select letter_id from label.letter_signatory where name is not null';

export const filedDossier: IssuedKind = {
  name: 'label.dossier',
  issued: `select id::text, coalesce((${outsideCover}), ''), at from label.deposit
    union all select id::text, concat_ws('-', '${forExperts}', (${lastCallVersion})),
      greatest(at, (select min(at) from label.assignment where candidature_id = deposit.candidature_id)) from label.deposit
    where 'object' in (jsonb_typeof(content -> 'governance'), jsonb_typeof(content -> 'questionnaire'))
      and exists (select from label.assignment where candidature_id = deposit.candidature_id)`,
  formats: ['pdf', 'docx'],
  isLarge: true,
  stillNamed,
  describe: (ctx, ref) => filedSource(ctx, ref, 'accessible'),
};

/** A version without any attachment has no such file: its accessible PDF is complete. */
export const completeDossier: IssuedKind = {
  name: 'label.complete-dossier',
  issued: `select * from (${filedDossier.issued}) as version (record, variant, at)
    where record in (select id::text from label.deposit where jsonb_array_length(pieces) > 0
      or exists (select from label.letter where letter.candidature_id = deposit.candidature_id and file_sha256 is not null
        and deposit.content -> 'letters' @> jsonb_build_array(jsonb_build_object('id', letter.id))))`,
  formats: ['pdf'],
  isLarge: true,
  isNewIn09: true,
  stillNamed,
  describe: (ctx, ref) => filedSource(ctx, ref, 'complete'),
};

async function filedSource(
  ctx: Ctx,
  { record, variant, lang }: IssuedRef,
  edition: Edition,
): Promise<DocumentSource | null> {
  const filed = await filedVersion(ctx, record);
  if (!filed) return null;
  const { candidature, deposit } = filed;
  const version = variant.startsWith(forExperts)
    ? await expertVersion(ctx, candidature, deposit)
    : { ...filed, content: deposit.content };
  return dossierSource(ctx, await readPrintedDossier(ctx, version), filedPictures(deposit), lang, edition);
}
