// Prints one line per file's worth of success (a dot each) and every failure whole.
import { endMark, loadingMark } from './current-test.ts';
import { withSourceLines } from './source-lines.ts';

interface TestEvent {
  readonly type: string;
  readonly data: {
    readonly name?: string;
    readonly message?: string;
    readonly skip?: unknown;
    readonly details?: {
      readonly type?: string;
      readonly error?: { readonly cause?: unknown; readonly message?: string };
    };
  };
}

export default async function* quietReporter(source: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  let file = '';
  let counts = { passed: 0, failed: 0 };
  for await (const { type, data } of source) {
    if (data?.details?.type === 'suite') continue;
    if (type === 'test:pass' && data.name === endMark) {
      yield `\n${counts.passed} passed, ${counts.failed} failed\n`;
      counts = { passed: 0, failed: 0 };
    }
    const isLoading = data?.name?.startsWith(loadingMark);
    if (type === 'test:start' && isLoading) file = data.name?.slice(loadingMark.length) ?? '';
    if (type === 'test:pass' && isLoading) continue;
    if (type === 'test:pass' && data.skip === undefined) counts.passed += 1;
    if (type === 'test:pass')
      yield data.skip === undefined ? '.' : `\nskipped: ${data.name} (${String(data.skip)})\n`;
    else if (type === 'test:fail') {
      counts.failed += 1;
      const cause = data.details?.error?.cause ?? data.details?.error;
      const text = cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
      yield `\n✖ ${data.name} — ${file}\n${withSourceLines(text)}\n`;
    } else if (type === 'test:stderr' && data.message) yield data.message;
    else if (type === 'test:diagnostic' && data.message?.startsWith('Error')) yield `\n✖ ${data.message}\n`;
  }
  yield '\n';
}
