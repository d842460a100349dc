import { Mark, MarksKey } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { leverageSaid } from '../awards/effects.component.ts';
import { fundingWords } from '../core/messages.ts';
import { fundingPath } from '../model/paths.rules.ts';
import { factWords, topicNames } from './messages.ts';
import { type FactSheet, factCents, factsAbout, type PublishedFact } from './rules.ts';

export function factText(fact: PublishedFact, lang: Lang): string {
  const day = fact.day && formatPartialDate(fact.day, lang);
  const said = [
    fact.text?.[lang],
    // An investor who is named without an amount brought one all the same.
    (fact.euros || fact.about === 'private') && formatAmount(factCents(fact), lang),
    day && ['manager', 'window'].includes(fact.about) ? factWords.since[lang](day) : day,
  ].filter(Boolean);
  if (fact.about !== 'amount') return said.join(', ');
  const amount = [fact.euros && formatAmount(factCents(fact), lang), fact.text?.[lang]]
    .filter(Boolean)
    .join(' ');
  return [amount, day].filter(Boolean).join(', ');
}

function FactValue({ visit, fact }: { visit: Visit; fact: PublishedFact }) {
  const { lang } = visit;
  const text = factText(fact, lang);
  return (
    <>
      {text || <Unknown text={fundingWords.unknown[lang]} />} <Mark visit={visit} mark={fact.mark} />
    </>
  );
}

function FactSources({ lang, fact }: { lang: Lang; fact: PublishedFact }) {
  if (fact.sources.length === 0) return <Unknown text={factWords.noSource[lang]} />;
  return fact.sources.map(({ url, publisher, title, published }, rank) => {
    const text = [publisher, !url && title[lang], published && formatPartialDate(published, lang)]
      .filter(Boolean)
      .join(', ');
    return (
      <span key={url ?? text}>
        {rank > 0 && ' · '}
        {url ? (
          <a href={url} rel="external" title={title[lang]}>
            {text}
          </a>
        ) : (
          text
        )}
      </span>
    );
  });
}

/** A whole sheet, with what follows from it: who managed on that day (FND-05), the leverage of a deal (FND-23). */
export function SheetTable({ visit, sheet, day }: { visit: Visit; sheet: FactSheet; day: string }) {
  const { lang } = visit;
  const w = inLang(factWords, lang);
  const managers = factsAbout(sheet, 'manager').sort((a, b) => (a.day ?? '').localeCompare(b.day ?? ''));
  const manager = managers.findLast((one) => one.day && one.day <= day);
  const holder = manager?.text ? `${manager.text[lang]} [${manager.mark}]` : fundingWords.unknown[lang];
  const [publicCents] = factsAbout(sheet, 'public').map(factCents);
  const partners = factsAbout(sheet, 'private').map((one) => ({ name: '', cents: factCents(one) }));
  const notes = [
    managers.length > 0 && w.managerOn(formatPartialDate(day, lang), holder),
    publicCents && leverageSaid(publicCents, partners, lang),
  ];
  return (
    <div id={sheet.slug} class="even-columns">
      <DataTable
        caption={sheet.name[lang]}
        note={notes.filter(Boolean).join('. ')}
        rows={sheet.facts}
        columns={[
          { head: w.about, cell: (one) => topicNames[one.about][lang] },
          { head: w.value, cell: (one) => <FactValue visit={visit} fact={one} /> },
          { head: w.sources, cell: (one) => <FactSources lang={lang} fact={one} /> },
        ]}
      />
    </div>
  );
}

/** The programme's envelopes, in short; nothing until a fact is recorded. */
export function AnnouncedCards({ visit, sheets }: { visit: Visit; sheets: readonly FactSheet[] }) {
  const { lang } = visit;
  const w = inLang(factWords, lang);
  const path = visit.href(`${fundingPath}/faits`);
  if (sheets.every((one) => one.facts.length === 0)) return null;
  const card = (sheet: FactSheet) =>
    factsAbout(sheet, 'amount').map((amount) => (
      <li key={sheet.slug} class="figure">
        <p class="figure-label">
          <a href={`${path}#${sheet.slug}`}>{sheet.name[lang]}</a>
        </p>
        <p class="figure-value">
          <span class="figure-number">{formatAmount(factCents(amount), lang)}</span>{' '}
          <Mark visit={visit} mark={amount.mark} />
        </p>
        <p class="figure-perimeter">
          {[amount.text?.[lang], amount.day && formatPartialDate(amount.day, lang)]
            .filter(Boolean)
            .join(', ')}{' '}
          (<FactSources lang={lang} fact={amount} />)
        </p>
        <dl class="facts">
          {factsAbout(sheet, 'firstDecision', 'committed', 'paid').map((one) => (
            <Fact key={one.about} term={topicNames[one.about][lang]}>
              <FactValue visit={visit} fact={one} />
            </Fact>
          ))}
        </dl>
      </li>
    ));
  return (
    <section class="stack">
      <h2>{w.announced}</h2>
      <p>
        {w.lead} <a href={path}>{w.more}</a>
      </p>
      <ul class="figures" data-kind="amounts">
        {sheets.filter((one) => one.kind === 'envelope').map(card)}
      </ul>
      <MarksKey visit={visit} />
    </section>
  );
}
