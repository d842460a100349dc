import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import type { DepositStub } from '../candidatures/deposits.queries.ts';
import { comparisonWords, filingWords, receiptWords } from './messages.ts';

/** Where the receipt of a deposit is drawn, for its team and for those who examine it. */
export function ReceiptLink({ visit, slug, number }: { visit: Visit; slug: string; number: number }) {
  const w = inLang(receiptWords, visit.lang);
  const path = `/candidatures/${slug}/depots/${number}/recepisse.pdf`;
  return (
    <a href={visit.href(path)} download={`recepisse-${slug}-${number}.pdf`} data-turbo="false">
      {w.link}
      <span class="visually-hidden">{w.linkFor(number)}</span>
    </a>
  );
}

type Props = { readonly visit: Visit; readonly slug: string; readonly deposits: readonly DepositStub[] };

/** The filed versions, each linked to its frozen page: for the team. */
export function DepositList({ visit, slug, deposits }: Props) {
  const w = inLang(filingWords, visit.lang);
  return (
    <section aria-labelledby="deposit-list">
      <h2 id="deposit-list">{w.deposits}</h2>
      {deposits.length === 0 && <p>{w.noDeposit}</p>}
      <dl class="facts">
        {deposits.map((one) => (
          <div key={one.number}>
            <dt>
              <a href={visit.href(`/candidatures/${slug}/depots/${one.number}`)}>{w.version(one.number)}</a>
            </dt>
            <dd class="stack" data-gap="small">
              <time datetime={one.at.toISOString()}>{formatInstant(one.at, visit.lang)}</time>
              <Fingerprint lang={visit.lang} sha256={one.sha256} />
              <p>
                <ReceiptLink visit={visit} slug={slug} number={one.number} />
              </p>
            </dd>
          </div>
        ))}
      </dl>
      {deposits.length > 0 && (
        <p class="no-print">
          <a href={visit.href(`/candidatures/${slug}/depots/comparaison`)}>
            {comparisonWords.link[visit.lang]}
          </a>
        </p>
      )}
    </section>
  );
}
