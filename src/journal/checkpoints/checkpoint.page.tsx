import { readFile } from 'node:fs/promises';
import type { JSX } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { readUpload } from '#kit/files/multipart.ts';
import { Asked } from '#kit/forms/questions.tsx';
import { download, json } from '#kit/http/answers.ts';
import { formOf } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { journalPosition } from '../changes.queries.ts';
import { journalWords } from '../messages.ts';
import { verifyCheckpoint } from './checkpoint.queries.ts';
import {
  type CheckpointVerdict,
  checkpointBytesMax,
  checkpointFile,
  checkpointLine,
  signCheckpoint,
  verdictOf,
} from './checkpoint.rules.ts';
import { keyRing } from './keys.queries.ts';
import type { PublicKey } from './keys.rules.ts';
import { ProofLimits } from './limits.component.tsx';
import { checkpointWords } from './messages.ts';
import { findTimestampToken, latestTimestamps, type Timestamp } from './timestamps.queries.ts';
import { sayCheckpointVerdict } from './verdict.messages.ts';

/** GET /journal/point-de-controle.json: the head, signed. 503 while this process has no key. */
export const downloadCheckpoint: Screen = async ({ ctx, lang }) => {
  const { signer, problem } = await keyRing(ctx);
  if (!signer) return json({ error: problem, message: checkpointWords.noKey[lang] }, 503);
  const checkpoint = signCheckpoint(signer, await journalPosition(ctx));
  const response = json(checkpointFile(checkpoint, signer.key));
  response.headers.set('content-disposition', `attachment; filename="checkpoint-${checkpoint.seq}.json"`);
  response.headers.set('cache-control', 'no-store');
  return response;
};

/** GET /journal/cles.json */
export const showKeys: Screen = async ({ ctx }) => json({ keys: (await keyRing(ctx)).keys });

/** GET /journal/horodatages/:number: the authority's answer for that row, as it was received. */
export const downloadTimestamp: Screen = async ({ ctx, params }) => {
  const seq = params['number'] ?? '';
  const token = found(await findTimestampToken(ctx, seq));
  return download(token, `journal-${seq}.tsr`, 'application/timestamp-reply');
};

/** GET /journal/point-de-controle */
export const showCheckpoints: Screen = (visit) => draw(visit, null, '');

type Submitted = { readonly line: string; readonly saved: Uint8Array | CheckpointVerdict };

/**
 * POST /journal/point-de-controle: stores nothing. `?format=json` answers the verdict as data. The form is read before the request
 * joins `queue`, so that a slow sender holds nobody up.
 */
export function checkSubmitted(queue: (screen: Screen) => Screen): Screen {
  return async (visit) => {
    const { line, saved } = await readSubmitted(visit);
    return queue(async () => {
      const verdict = saved instanceof Uint8Array ? await verifyCheckpoint(visit.ctx, saved) : saved;
      if (visit.url.searchParams.get('format') !== 'json') return draw(visit, verdict, line);
      return json(verdict, statusOf(verdict));
    })(visit);
  };
}

async function readSubmitted({ request }: Visit): Promise<Submitted> {
  const texts = new URLSearchParams();
  const limits = { maxBytes: checkpointBytesMax, allowed: [], anyType: true } as const;
  const read = await readUpload(request, { file: limits }, texts);
  const line = formOf(texts).text('line');
  if (!read.ok) {
    const isLarge = read.refusals.some(({ code }) => code === 'FILE_TOO_LARGE');
    return { line, saved: verdictOf(isLarge ? 'TOO_LARGE' : 'NOT_A_CHECKPOINT') };
  }
  const [file] = read.value.files('file');
  return { line, saved: file ? await readFile(file.path).finally(read.value.discard) : Buffer.from(line) };
}

function statusOf(verdict: CheckpointVerdict | null): number {
  return verdict && verdict.result !== 'valid' ? 422 : 200;
}

async function draw(visit: Visit, verdict: CheckpointVerdict | null, line: string): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(checkpointWords, lang);
  const { keys, signer } = await keyRing(ctx);
  const current = signer && signCheckpoint(signer, await journalPosition(ctx));
  const timestamps = await latestTimestamps(ctx, 31);
  return page(visit, {
    title: w.title,
    description: w.lead,
    status: statusOf(verdict),
    crumbs: [{ path: '/journal', label: journalWords.title[lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        {verdict && <Verdict lang={lang} verdict={verdict} />}
        <section>
          <h2>{w.current}</h2>
          {current ? (
            <>
              <p>
                <code class="hash">{checkpointLine(current)}</code>
              </p>
              <p>
                <a class="button" data-kind="secondary" href="/journal/point-de-controle.json" download>
                  {w.download}
                </a>
              </p>
            </>
          ) : (
            <div class="notice" data-kind="warning">
              <p>{w.noKey}</p>
            </div>
          )}
        </section>
        <CheckForm visit={visit} line={line} />
        <ProofLimits lang={lang} />
        <Keys lang={lang} keys={keys} />
        <Timestamps lang={lang} timestamps={timestamps} />
      </>
    ),
  });
}

const noticeKinds = { valid: 'success', invalid: 'error', unverifiable: 'warning' } as const;

function Verdict({ lang, verdict }: { lang: Lang; verdict: CheckpointVerdict }): JSX.Element {
  const [result, reason] = sayCheckpointVerdict(verdict, lang);
  return (
    <div class="notice" data-kind={noticeKinds[verdict.result]} role="alert">
      <p>
        <strong>{result}</strong> {reason}
      </p>
    </div>
  );
}

function CheckForm({ visit, line }: { visit: Visit; line: string }): JSX.Element {
  const w = inLang(checkpointWords, visit.lang);
  const asked = { lang: visit.lang, state: { values: { line }, faults: [] } };
  const file = { name: 'file', label: w.file, hint: w.fileHint, accept: '.json,.txt' };
  return (
    <section>
      <h2>{w.check}</h2>
      {/* Turbo shows no answer to a POST that succeeds without a redirection. */}
      <form
        class="form"
        method="post"
        action={visit.href(visit.path)}
        enctype="multipart/form-data"
        data-turbo="false"
      >
        <Asked
          {...asked}
          question={{ kind: 'long', name: 'line', label: w.line, hint: w.lineHint, optional: true }}
        />
        <Asked {...asked} question={{ kind: 'files', ...file, optional: true }} />
        <div class="form-actions">
          <button type="submit" class="button">
            {w.submit}
          </button>
        </div>
      </form>
    </section>
  );
}

function Keys({ lang, keys }: { lang: Lang; keys: readonly PublicKey[] }): JSX.Element {
  const w = inLang(checkpointWords, lang);
  const when = (at: string | null): string => (at === null ? '' : formatInstant(new Date(at), lang));
  return (
    <section>
      <h2>{w.keys}</h2>
      <DataTable
        caption={w.keys}
        hideCaption
        rows={keys}
        columns={[
          { head: w.key, cell: (key) => <code>{key.id}</code> },
          { head: w.created, cell: (key) => when(key.createdAt) },
          { head: w.state, cell: (key) => w[key.state](when(key.since)) },
        ]}
      />
      <p>
        <a href="/journal/cles.json">{w.keysFile}</a>
      </p>
    </section>
  );
}

function Timestamps({ lang, timestamps }: { lang: Lang; timestamps: readonly Timestamp[] }): JSX.Element {
  const w = inLang(checkpointWords, lang);
  const [last] = timestamps;
  return (
    <section>
      <h2>{w.timestamps}</h2>
      <p>{last ? `${w.unstamped(last.seq)} ${w.timestampsNote}` : w.noTimestamps}</p>
      <DataTable
        caption={w.timestamps}
        hideCaption
        rows={timestamps}
        columns={[
          { head: w.when, cell: (one) => formatInstant(new Date(one.time), lang) },
          { head: w.authority, cell: (one) => one.authority },
          { head: w.hash, cell: (one) => <code class="hash">{one.hash}</code> },
          { head: w.token, cell: (one) => <a href={`/journal/horodatages/${one.seq}`}>{w.row(one.seq)}</a> },
        ]}
      />
    </section>
  );
}
