import { VerificationDate, verificationFor } from '#journal/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { checkWords, proofWords, sayFault } from './messages.ts';
import { booksVerification } from './verification.queries.ts';

/** GET /financements/verification: the last verification of the books. `?format=json` runs one and answers its verdict as data. */
export const showBooksVerification: Screen = async (visit) => {
  const verification = await verificationFor(visit, booksVerification);
  const { verdict } = verification;
  if (visit.url.searchParams.get('format') === 'json') return json(verdict, verdict.intact ? 200 : 409);
  const { lang } = visit;
  const w = inLang(proofWords, lang);
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: [fundingCrumb(lang)],
    body: (
      <>
        {verdict.intact ? (
          <Notice kind="success" text={w.intact(verdict.entries)} />
        ) : (
          <Notice kind="error">
            <p>{sayFault(verdict, lang)}</p>
            <p>{w.advice}</p>
          </Notice>
        )}
        <VerificationDate visit={visit} verification={verification} path="/financements/verification" />
        <section>
          <h2>{w.checked}</h2>
          <ul>
            {checkWords.map((one) => (
              <li key={one.en}>{one[lang]}</li>
            ))}
          </ul>
          <p>
            <a href={visit.href('/journal/verification')}>{w.journal}</a>
          </p>
        </section>
      </>
    ),
  });
};
