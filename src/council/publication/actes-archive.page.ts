import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { spreadsheetText, toCsv } from '#kit/formats/csv.ts';
import { download } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { recordPermissions } from '../core/permissions.ts';
import { actesWords } from './actes.messages.ts';
import {
  type ActesMessage,
  actesRefusalWords,
  actesXml,
  askedTransmission,
  isUsualAnnex,
} from './actes.rules.ts';
import { summaryHeadings } from './export-names.rules.ts';
import { extractBytes } from './extract.page.tsx';
import type { HeldRecord } from './extract.queries.ts';
import { readPublishedExtract } from './queries.ts';
import { loadExtracts, type Outgoing } from './sitting-acts.page.ts';

/** A file of the archive, and what the summary says of it. */
type Described = ZipEntry & { readonly about: string };

/** GET …/extraits.zip?format=actes: a folder for each deliberation, or for those named by `acte`, and a summary. */
export async function downloadActesArchive(visit: Visit): Promise<Response> {
  const { sitting, held, outgoing, settings } = await loadExtracts(visit);
  if (!may(visit.viewer, recordPermissions, 'act.transmit', sitting.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  const asked = new Set(visit.url.searchParams.getAll('acte'));
  const given = askedTransmission(visit.url.searchParams, settings);
  const acts = outgoing
    .filter(({ act }) => asked.size === 0 || asked.has(act.slug))
    .map((one) => ({ one, message: actesXml(one.content, given) }));
  if (!acts.some(({ message }) => message.ok)) throw new Stop('NOT_FOUND');
  const w = inLang(actesWords, visit.lang);
  async function* entries(): AsyncGenerator<ZipEntry> {
    const lines: (string | null)[][] = [];
    for (const { one, message } of acts) {
      const { number, object, matter } = one.content;
      const start = [number, object, matter?.code ?? null];
      if (!message.ok) {
        const reasons = message.refusals.map((code) => actesRefusalWords[code][visit.lang]);
        lines.push([...start, null, w.notReady(reasons.join(', '))]);
        continue;
      }
      for await (const file of filesOf(visit, one, message.value, held)) {
        lines.push([...start, file.path.join('/'), file.about]);
        yield file;
      }
    }
    const summary = toCsv(summaryHeadings[visit.lang], lines);
    yield { path: ['sommaire.csv'], content: spreadsheetText(summary) };
  }
  return download(zipStream(entries()), `actes-${sitting.slug}.zip`, 'application/zip');
}

async function* filesOf(
  visit: Visit,
  { act, details, content }: Outgoing,
  message: ActesMessage,
  held: HeldRecord,
): AsyncGenerator<Described> {
  const { ctx } = visit;
  const w = inLang(actesWords, visit.lang);
  yield { path: [message.id, message.name], content: message.bytes, about: w.message };
  // Only the French text has legal effect.
  const correction = act.corrections?.at(-1)?.number;
  const corrected = correction ? await readPublishedExtract(ctx, act.id, 'fr', correction) : null;
  yield {
    path: [message.id, message.documentName],
    content: corrected
      ? ((await pieceStream(ctx, corrected))?.body ?? null)
      : await extractBytes({ ...visit, lang: 'fr' }, act, held),
    about: details.item.closedSession ? `${w.extract}. ${w.closedSession}` : w.extract,
  };
  for (const [index, piece] of content.attachments.entries()) {
    const name = message.annexNames[content.annexes.indexOf(piece)];
    if (name === undefined && isUsualAnnex(piece)) continue;
    yield {
      path: name ? [message.id, name] : ['a-convertir', message.id, `${index + 1}-${piece.filename}`],
      content: (await pieceStream(ctx, piece))?.body ?? null,
      about: name ? w.annex(piece.filename) : w.toConvert(piece.filename),
    };
  }
}
