import type { Piece } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { extractPath } from '../deliberations/scdl/mapping.rules.ts';
import { deadlineWords, extractWords } from './messages.ts';
import { type ActPublicity, executoryOf } from './publicity.rules.ts';

/** The stamp that acts bear: sent, received, published, identifier; then whether the act is executory (L2131-1 CGCT). */
export function PublicityStamp({ visit, publicity }: { visit: Visit; publicity: ActPublicity }) {
  const { lang } = visit;
  const w = inLang(deadlineWords, lang);
  const { sentOn, receivedOn, receipt, publishedAt, author } = publicity;
  const publishedOn = publishedAt === null ? null : civilDay(publishedAt);
  const executory = executoryOf({ sentOn, receivedOn, publishedOn });
  return (
    <>
      <ul>
        <li>{sentOn === null ? w.notSent : w.stampSent(formatPartialDate(sentOn, lang))}</li>
        <li>{receivedOn === null ? w.notReceived : w.stampReceived(formatPartialDate(receivedOn, lang))}</li>
        <li>{publishedAt === null ? w.notPublished : w.stampPublished(formatDay(publishedAt, lang))}</li>
        {receipt !== null && (
          <li>
            <span class="hash">{w.stampId(receipt)}</span>
          </li>
        )}
      </ul>
      {author !== null && <p>{w.byAuthor(author.name, author.capacity)}</p>}
      <p>
        {executory.state === 'executory'
          ? w.executory(formatPartialDate(executory.since, lang))
          : w.notExecutory(executory.missing.map((one) => w[one]).join(w.and))}
      </p>
    </>
  );
}

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly slug: string;
  readonly file: Piece;
}

/** The file that was published: where, since when, and its print, which proves that nothing of it changed. */
export function PublishedFile({ visit, slug, file }: Props) {
  const w = inLang(extractWords, visit.lang);
  return (
    <>
      <p>
        <a href={visit.href(extractPath(slug))}>{w.published}</a>
      </p>
      <FilePrint visit={visit} file={file} />
    </>
  );
}

/** Since when a published file is kept, and its print. */
export function FilePrint({ visit, file }: Omit<Props, 'slug'>) {
  const w = inLang(extractWords, visit.lang);
  return (
    <p>
      {w.kept(formatDay(file.addedAt, visit.lang))} {w.print}
      {visit.lang === 'fr' ? '\u00a0: ' : ': '}
      <code class="hash">{file.sha256}</code>
    </p>
  );
}
