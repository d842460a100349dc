import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { cardsAndTexts, type MailCard } from '#kit/formats/mail-cards.ts';
import { splitSignature } from '#kit/formats/mail-markdown.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { mailingWords } from './mailing.messages.ts';
import type { Mailing } from './mailing.rules.ts';
import { type Merged, type MergedMessage, samplesOf } from './merge.rules.ts';

const namesShown = 10;
const namesListedMax = 2000;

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
      {[...samples].map((one, rank) => (
        <article key={rank} class="panel">
          <p class="muted">
            {w.previewFor} <bdi>{one.name}</bdi>
          </p>
          <h3 class="panel-title">{one.subject || w.subject}</h3>
          <MessageBody body={one.body()} format={one.format} lang={one.lang} cards={cards} />
        </article>
      ))}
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

interface BodyProps extends Pick<MergedMessage, 'format' | 'lang'> {
  readonly body: string;
  readonly cards: readonly MailCard[];
}

export function MessageBody({ body, format, lang, cards }: BodyProps): VNode {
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
  const rest = items.slice(namesShown, namesListedMax);
  const unlisted = items.length - namesListedMax;
  return (
    <>
      <ul class="list-recipients">{items.slice(0, namesShown)}</ul>
      {rest.length > 0 && (
        <details class="question-more">
          <summary>{mailingWords.showRest[lang](items.length - namesShown)}</summary>
          <ul class="list-recipients">{rest}</ul>
          {unlisted > 0 && <p>{mailingWords.unlisted[lang](unlisted)}</p>}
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
        <Card id="recipients" title={w.recipients(addresses.length)}>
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
        </Card>
      )}
      {missed.length > 0 && (
        <Notice kind="warning" title={w.missed}>
          <p>{[...reasons].map(([reason, rows]) => w.missedFor(reason, rows.length)).join(' · ')}</p>
          <FoldedList
            lang={lang}
            items={missed.map((one, rank) => (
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
