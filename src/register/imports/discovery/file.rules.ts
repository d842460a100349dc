// Reads a downloaded file as a stream: the file of ratios has millions of lines, of which a territory keeps a few.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { CsvQuoteOpen, type CsvRecord, CsvRecords } from '#kit/formats/csv-records.ts';
import { detectSeparator } from '#kit/tables/separator.ts';
import type { Finding, Service } from './finding.rules.ts';
import { fieldsOf, type Interest, recordReaders, serviceOf } from './records.rules.ts';

/** Gives the records that end in each piece of a text. Null marks the end of the text. */
type Splitter = (piece: string | null) => unknown[] | Promise<unknown[]>;

function csvSplitter(): Splitter {
  const csv = new CsvRecords(detectSeparator);
  let headings: readonly string[] | null = null;
  const recordOf = ({ cells }: CsvRecord): unknown[] => {
    if (headings === null) {
      headings = cells.map((cell) =>
        cell
          .trim()
          .toLowerCase()
          .replace(/^siege[._]/, ''),
      );
      return [];
    }
    const record: Record<string, string | undefined> = {};
    for (const [place, heading] of headings.entries()) record[heading] = cells[place];
    return [cells.length === headings.length ? record : null];
  };
  return async (piece) => (await csv.read(piece)).flatMap(recordOf);
}

const objectMax = 20_000_000;

/** For an array of objects, one object a line, or a saved reply with its `results`. */
function jsonSplitter(): Splitter {
  let held = '';
  let depth = 0;
  let isInText = false;
  let isEscaped = false;
  let openArrays = 0;
  return (piece) => {
    if (piece === null ? depth > 0 || openArrays !== 0 : held.length > objectMax)
      throw new SyntaxError('unclosed JSON');
    const text = piece ?? '';
    const records: unknown[] = [];
    let start = 0;
    for (let at = 0; at < text.length; at += 1) {
      const sign = text[at];
      if (isEscaped) isEscaped = false;
      else if (sign === '"') isInText = !isInText;
      else if (isInText) isEscaped = sign === '\\';
      else if (sign === '{') {
        if (depth === 0) start = at;
        depth += 1;
      } else if (depth === 0) openArrays += Number(sign === '[') - Number(sign === ']');
      else if (sign === '}') {
        depth -= 1;
        if (depth > 0) continue;
        const object = fieldsOf(
          parseBoundedJson(held + text.slice(start, at + 1), { valuesMax: jsonLimits.largeValues }),
        );
        records.push(Array.isArray(object['results']) ? object['results'] : [object]);
        held = '';
      }
    }
    if (depth > 0) held += text.slice(start);
    return records.flat();
  };
}

async function* batchesOf(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<unknown[]> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let split: Splitter | null = null;
  for await (const chunk of bytes) {
    const piece = decoder.decode(chunk, { stream: true });
    if (split === null && piece.trim() === '') continue;
    split ??= /^\s*[[{]/.test(piece) ? jsonSplitter() : csvSplitter();
    yield split(piece);
  }
  yield split?.(null) ?? [];
}

export interface FileReading {
  readonly findings: readonly Finding[];
  readonly records: number;
  readonly unreadable: number;
}

export type FileFault = 'FILE_UNKNOWN' | 'FILE_DAMAGED';

export async function readFindings(
  bytes: AsyncIterable<Uint8Array>,
  interest: Interest,
): Promise<Result<FileReading, FileFault>> {
  const findings: Finding[] = [];
  let service: Service | null = null;
  let records = 0;
  let unreadable = 0;
  try {
    for await (const batch of batchesOf(bytes))
      for (const record of batch) {
        service ??= serviceOf(fieldsOf(record));
        if (service === null && records >= 100) return refuse('FILE_UNKNOWN');
        const read = service && recordReaders[service](fieldsOf(record), interest);
        records += 1;
        if (read === null) unreadable += 1;
        else findings.push(...read);
      }
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof CsvQuoteOpen) return refuse('FILE_DAMAGED');
    if (fieldsOf(error)['code'] === 'ERR_ENCODING_INVALID_ENCODED_DATA') return refuse('FILE_UNKNOWN');
    throw error;
  }
  return service === null ? refuse('FILE_UNKNOWN') : ok({ findings, records, unreadable });
}
