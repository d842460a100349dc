import { civilDay } from '#kit/dates/instant.ts';
import { csvDownload, download, json } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { openToAll } from '#kit/http/open-route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DesignedDocument } from '#kit/pdf/designed-document.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import { resultWords } from './messages.ts';
import { type Period, periodAsked } from './period.rules.ts';

export interface Files {
  readonly name: string;
  /** The organisation whose letterhead the PDF has. */
  readonly issuerId: string | null;
  pdf(): DesignedDocument;
  csv(): string;
  json(): object;
}

const queued = createQueue();

/** One of a page's three files, for the year that the address asks for. */
export async function downloadResults(
  visit: Visit,
  format: string,
  read: (period: Period) => Promise<Files>,
): Promise<Response> {
  const period = periodAsked(visit.url.searchParams, civilDay(visit.ctx.now()));
  if (!period) return json({ code: 'YEAR_INVALID', why: resultWords.badYear }, 400);
  const files = await read(period);
  const name = `${files.name}-${period.year}.${format}`;
  if (format === 'json') return json(files.json());
  if (format === 'csv') return openToAll(csvDownload(files.csv(), name));
  if (format !== 'pdf') return json({ code: 'FORMAT_INVALID', why: resultWords.badFormat }, 400);
  const letterhead = await letterheadOf(visit.ctx, files.issuerId);
  return queued(async () => download(await renderPdf(files.pdf(), letterhead), name, 'application/pdf'))(
    visit,
  );
}
