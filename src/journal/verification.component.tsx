import type { JSX } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { journalWords } from './messages.ts';
import { sayFindings, verificationWords } from './verification.messages.ts';
import {
  type FullVerdict,
  isIntact,
  type SharedVerification,
  type Verification,
} from './verification.queries.ts';

/** A page shows the last verification. Its button and `?format=json` get a new one. */
export function verificationFor<Verdict>(
  { ctx, url }: Visit,
  shared: SharedVerification<Verdict>,
): Promise<Verification<Verdict>> {
  const isNew = url.searchParams.has('maintenant') || url.searchParams.get('format') === 'json';
  return isNew ? shared.run(ctx) : shared.last(ctx);
}

/** When a verification ran and what it covers, and the button that runs another. A form, which crawlers do not follow. */
export function VerificationDate(props: {
  visit: Visit;
  verification: Verification<unknown>;
  path: string;
}): JSX.Element {
  const { visit, verification, path } = props;
  const w = inLang(verificationWords, visit.lang);
  return (
    <form method="get" action={visit.href(path)}>
      <p>
        {w.checkedAt(formatInstant(verification.at, visit.lang), String(verification.upTo))} {w.since}
      </p>
      <input type="hidden" name="maintenant" value="1" />
      <p>
        <button type="submit" class="button" data-kind="secondary">
          {w.again}
        </button>
      </p>
    </form>
  );
}

/** The verdict on the chain, the records and the files, with its date. */
export function VerificationResult(props: {
  visit: Visit;
  verification: Verification<FullVerdict>;
}): JSX.Element {
  const { visit, verification } = props;
  const { chain, records, definitions } = verification.verdict;
  const w = inLang(journalWords, visit.lang);
  const intact = isIntact(verification.verdict);
  // An alert leaves out the checks that passed.
  const findings = sayFindings(records, definitions, visit.lang).filter(
    (one) => intact || one.faults.length > 0,
  );
  const summary = findings.flatMap((one) => one.summary);
  const faults = findings.flatMap((one) => one.faults);
  const chainLines = chain.intact
    ? [w.intact(formatNumber(chain.rows, visit.lang))]
    : [w.broken(String(chain.firstBroken)), w[chain.fault]];
  return (
    <>
      <div class="notice" data-kind={intact ? 'success' : 'error'} role={intact ? 'status' : 'alert'}>
        {(intact ? [...chainLines, ...summary] : [...summary, ...chainLines]).map((line) => (
          <p key={line}>{line}</p>
        ))}
        {faults.length > 0 && (
          <ul class="journal-faults">
            {faults.map((fault) => (
              <li key={fault}>{fault}</li>
            ))}
          </ul>
        )}
        {chain.intact && (
          <p>
            {w.head} : <code class="hash">{chain.head}</code>
          </p>
        )}
        {intact && (
          <p>
            <a href={visit.href('/journal/point-de-controle')}>{w.keepIt}</a>
          </p>
        )}
      </div>
      <VerificationDate visit={visit} verification={verification} path="/journal/verification" />
    </>
  );
}
