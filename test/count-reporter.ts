// A reporter of node's test runner that writes one JSON line of real counts and failures: leaves only, suites not counted.
import { loadingMark } from './current-test.ts';

interface TestEvent {
  readonly type: string;
  readonly data: {
    readonly skip?: unknown;
    readonly todo?: unknown;
    readonly details?: { readonly type?: string; readonly error?: { readonly cause?: unknown } };
    readonly name?: string;
  };
}

export interface Reported {
  passed: number;
  skipped: number;
  readonly failures: { readonly name: string; readonly file: string; readonly reason: string }[];
}

export default async function* countReporter(source: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  const reported: Reported = { passed: 0, skipped: 0, failures: [] };
  let file = '';
  for await (const { type, data } of source) {
    if (data?.details?.type === 'suite' || !['test:fail', 'test:pass'].includes(type)) continue;
    const { name = '' } = data;
    if (name.startsWith(loadingMark)) file = name.slice(loadingMark.length);
    if (type === 'test:fail')
      reported.failures.push({ name, file, reason: shortReason(data.details?.error?.cause) });
    else if (data.skip !== undefined || data.todo !== undefined) reported.skipped += 1;
    else if (!name.startsWith(loadingMark)) reported.passed += 1;
  }
  yield JSON.stringify(reported);
}

const longestReason = 400;

/** The start of the error on one line, for logs of which only the end is kept. */
function shortReason(cause: unknown): string {
  const message = cause instanceof Error ? cause.message : String(cause ?? '');
  return message.replace(/\s+/g, ' ').trim().slice(0, longestReason);
}
