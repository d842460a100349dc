import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { cardsAndTexts, type MailCard } from '#kit/formats/mail-cards.ts';
import { splitSignature } from '#kit/formats/mail-markdown.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { mailingWords } from './mailing.messages.ts';
import { type Mailing, recipientsMax } from './mailing.rules.ts';
import { type Merged, type MergedMessage, samplesOf } from './merge.rules.ts';

const namesShown = 10;

export function Preview({
  lang,
  merged: { messages },
  cards,
}: {
  lang: Lang;
  merged: Merged;
  cards: readonly MailCard[];
}): VNode {
  const w = inLang(mailingWords, lang);
  const french = messages.filter((one) => one.lang === 'fr').length;
  const unnamed = messages.filter((one) => one.lacksFirstName);
  const named = messages.filter((one) => !one.lacksFirstName);
  // Both greetings are shown, whichever comes first.
  const samples = new Set([
    ...samplesOf(messages),
    ...(unnamed[0] ? [...named.slice(0, 1), unnamed[0]] : []),
  ]);
  const names = [...new Set(unnamed.map((one) => one.name))];
  return (
    <section class="stack" aria-labelledby="preview">
      <h2 id="preview">{w.preview}</h2>
      <p>
        {w.wouldSend(messages.length)} {w.versions(french, messages.length - french)}
      </p>
      {unnamed.length > 0 && (
        <Notice kind="info" text={w.noFirstName(unnamed.length)}>
          <FoldedList
            lang={lang}
            items={names.map((name) => (
              <li key={name}>
                <bdi>{name}</bdi>
              </li>
            ))}
          />
        </Notice>
      )}
      {[...samples].map((one, rank) => (
        <article key={rank} class="panel">
          <p class="muted">
            {w.previewFor} <bdi>{one.name}</bdi>
          </p>
          <h3 class="panel-title">{one.subject}</h3>
          <MessageBody {...one} cards={cards} />
        </article>
      ))}
    </section>
  );
}

function CardPreview({
  card: { title, when, summary, picture },
  lang,
}: {
  card: MailCard;
  lang: Lang;
}): VNode {
  return (
    <div class="card mail-card">
      {picture && <img src={picture.path} alt={picture.alt[lang]} />}
      <strong>{title[lang]}</strong>
      <p class="muted">{when[lang]}</p>
      {summary[lang] && <p>{summary[lang]}</p>}
    </div>
  );
}

function MessageBody({ body, format, lang, cards }: MergedMessage & { cards: readonly MailCard[] }): VNode {
  const [markdown, plain] = format === 'markdown' ? splitSignature(body) : ['', body];
  return (
    <>
      {cardsAndTexts(markdown, cards).map((part, rank) =>
        typeof part === 'string' ? (
          part.trim() && (
            <div
              key={rank}
              class="prose"
              dangerouslySetInnerHTML={{ __html: markdownHtml(part, { topHeading: 4 }) }}
            />
          )
        ) : (
          <CardPreview key={rank} card={part} lang={lang} />
        ),
      )}
      <div class="prose">
        <TypedText text={plain.trim()} />
      </div>
    </>
  );
}

/** The first items, then the others behind a line that counts them. */
export function FoldedList({ lang, items }: { lang: Lang; items: readonly VNode[] }): VNode {
  const rest = items.slice(namesShown);
  return (
    <>
      <ul class="list-recipients">{items.slice(0, namesShown)}</ul>
      {rest.length > 0 && (
        <details class="question-more">
          <summary>{mailingWords.showRest[lang](rest.length)}</summary>
          <ul class="list-recipients">{rest}</ul>
        </details>
      )}
    </>
  );
}

export function Recipients({ lang, mailing }: { lang: Lang; mailing: Mailing }): VNode {
  const w = inLang(mailingWords, lang);
  const { missed, addresses } = mailing;
  const reasons = Map.groupBy(missed, (one) => one.excluded ?? w.noAddress);
  // Somebody with two roles has two rows, and gets one mail.
  const reached = [...new Map(mailing.reached.map((one) => [`${one.name} ${one.addresses}`, one])).values()];
  return (
    <>
      {reached.length > 0 && (
        <section aria-labelledby="recipients">
          <h2 id="recipients">{w.recipients(addresses.length)}</h2>
          <FoldedList
            lang={lang}
            items={reached.map((one, rank) => (
              <li key={rank}>
                <bdi>{one.name}</bdi>{' '}
                <span class="muted">
                  ({one.showAddresses ? one.addresses.join(', ') : w.addresses(one.addresses.length)})
                </span>
              </li>
            ))}
          />
        </section>
      )}
      {missed.length > 0 && (
        <Notice kind="warning" title={w.missed}>
          <p>{[...reasons].map(([reason, rows]) => w.missedFor(reason, rows.length)).join(' · ')}</p>
          <FoldedList
            lang={lang}
            items={missed.slice(0, recipientsMax).map((one, rank) => (
              <li key={rank}>
                <bdi>{one.name}</bdi> ({one.excluded ?? w.noAddress})
              </li>
            ))}
          />
        </Notice>
      )}
    </>
  );
}
