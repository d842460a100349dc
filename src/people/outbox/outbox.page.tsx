import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { isDemoAddress } from '../core/demo.rules.ts';
import { signInWords } from '../core/messages.ts';
import { attachmentBytes } from './attachment.queries.ts';
import { listMessages } from './queries.ts';

/** A message's text, its paragraphs kept; addresses of this instance become links, any other stays text. */
export function MessageText({ body, publicUrl }: { body: string; publicUrl: string }) {
  return (
    <div class="prose">
      {body.split(/\n{2,}/).map((paragraph) => (
        <p key={paragraph}>
          {isOwnAddress(paragraph, publicUrl) ? ownLink(paragraph, publicUrl) : paragraph}
        </p>
      ))}
    </div>
  );
}

function isOwnAddress(paragraph: string, publicUrl: string): boolean {
  return paragraph.startsWith(`${publicUrl}/`) && !/\s/.test(paragraph);
}

/** Local, so that it opens whatever name the reader gave this machine. */
function ownLink(address: string, publicUrl: string) {
  return <a href={address.slice(publicUrl.length)}>{address}</a>;
}

const shownMax = 50;

/** GET /boite-locale: in a demonstration no mail leaves, so its messages are read here, newest first. `?piece=` downloads one's attachment. */
export const showOutbox: Screen = async (visit) => {
  if (!visit.site.demo) throw new Stop('NOT_FOUND');
  const w = inLang(signInWords, visit.lang);
  // Strangers read a public demo: no real address appears there, with or without an account.
  const messages = (await listMessages(visit.ctx, shownMax)).filter(
    (one) => !visit.site.publicDemo || isDemoAddress(one.recipient),
  );
  const asked = visit.url.searchParams.get('piece');
  if (asked) {
    const attachment = found(messages.find((one) => one.id === asked)?.attachment);
    const type = attachment.name.endsWith('.ics') ? 'text/calendar; charset=utf-8' : mediaTypes.pdf;
    return download(found(await attachmentBytes(visit.ctx, attachment)), attachment.name, type);
  }
  return page(visit, {
    title: w.outboxTitle,
    headers: { 'cache-control': 'no-store' },
    heading: { lead: w.outboxLead },
    body: (
      <>
        <p>
          {w.realAccountLink} <code>totem sign-in-link {w.addressArgument}</code>
        </p>
        {messages.length === 0 ? (
          <div class="empty">
            <h2>{w.outboxEmpty}</h2>
            <p>{w.outboxEmptyHint}</p>
            <p>
              <a class="button" href={visit.href('/connexion')}>
                {w.askNew}
              </a>
            </p>
          </div>
        ) : (
          <ol class="stack">
            {messages.map((message) => (
              <li key={message.id}>
                <article class="panel">
                  <h2 class="panel-title">{message.subject}</h2>
                  <dl class="facts">
                    <Fact term={w.to}>{message.recipient}</Fact>
                    <Fact term={w.writtenAt}>
                      <time datetime={message.createdAt.toISOString()}>
                        {formatInstant(message.createdAt, visit.lang)}
                      </time>
                    </Fact>
                    {message.attachment && (
                      <Fact term={w.attachment}>
                        <a href={visit.href(`/boite-locale?piece=${message.id}`)} data-turbo="false">
                          {message.attachment.name}
                        </a>
                      </Fact>
                    )}
                  </dl>
                  <MessageText body={message.body} publicUrl={visit.site.publicUrl} />
                </article>
              </li>
            ))}
          </ol>
        )}
      </>
    ),
  });
};
