import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { FinalReport, TeamReply, VisitPhoto, VisitReport } from '../../model/site-visit.rules.ts';
import { visitWords } from './messages.ts';
import { AttendeeFacts } from './plan.component.tsx';

type PhotosProps = {
  readonly visit: Visit;
  /** Where the photographs of this visit are read: `/candidatures/:slug/dossier/visites/:id`. */
  readonly path: string;
  readonly photos: readonly VisitPhoto[];
  /** The button that takes one out, until the report is sent. */
  readonly removal?: (photo: VisitPhoto, caption: string) => VNode;
};

/** Each photograph with its caption, in the reader’s language where there is one, its day and its fingerprint. */
export function VisitPhotos({ visit, path, photos, removal }: PhotosProps) {
  const { lang } = visit;
  const w = inLang(visitWords, lang);
  return photos.map((photo) => {
    const own = photo.caption[lang];
    const caption = own ?? photo.caption.fr ?? photo.caption.en ?? '';
    const spoken = own === null ? (lang === 'fr' ? 'en' : 'fr') : undefined;
    const address = visit.href(`${path}/photos/${photo.id}`);
    return (
      <figure key={photo.id} class="visit-photo">
        <a href={address} download={photo.filename} data-turbo="false">
          <img src={address} alt={caption} lang={spoken} loading="lazy" />
        </a>
        <figcaption>
          <p lang={spoken}>{caption}</p>
          <p class="muted">{w.takenOn(formatPartialDate(photo.takenOn, lang))}</p>
          <Fingerprint lang={visit.lang} sha256={photo.sha256} />
          {removal?.(photo, caption)}
        </figcaption>
      </figure>
    );
  });
}

type Props = {
  readonly visit: Visit;
  /** `/candidatures/:slug/dossier/visites/:id`. */
  readonly path: string;
  readonly report: VisitReport;
  readonly reply: (TeamReply & { readonly at: string }) | null;
};

/** A report as it was frozen, with the reply of the team beside what it answers. */
export function VisitReportSaid({ visit, path, report, reply }: Props) {
  const { lang } = visit;
  const w = inLang(visitWords, lang);
  return (
    <section aria-labelledby="report" class="stack">
      <h2 id="report">{w.report}</h2>
      <dl class="facts">
        <AttendeeFacts lang={lang} attendees={report.attendees} />
      </dl>
      <h3>{w.observations}</h3>
      {report.observations.map(({ field, criterion, said }) => (
        <article key={field} class="panel">
          <h4 class="panel-title">{criterion?.[lang] ?? w.other}</h4>
          <TypedText text={said} />
          {reply?.about[field] && (
            <blockquote>
              <p class="muted">{w.teamSaid}</p>
              <TypedText text={reply.about[field]} />
            </blockquote>
          )}
        </article>
      ))}
      {report.gaps.length > 0 && (
        <>
          <h3>{w.gaps}</h3>
          {report.gaps.map(({ says, seen }, rank) => (
            <dl key={String(rank)} class="facts">
              <Fact term={w.says}>
                <TypedText text={says} />
              </Fact>
              <Fact term={w.seen}>
                <TypedText text={seen} />
              </Fact>
            </dl>
          ))}
        </>
      )}
      {report.photos.length > 0 && (
        <>
          <h3>{w.photos}</h3>
          <VisitPhotos visit={visit} path={path} photos={report.photos} />
        </>
      )}
      {reply && (
        <>
          <h3>{w.teamSaid}</h3>
          <p class="muted">
            <time datetime={reply.at}>{formatInstant(new Date(reply.at), lang)}</time>
          </p>
          <TypedText text={reply.said} />
        </>
      )}
    </section>
  );
}

type FinalProps = Pick<Props, 'visit' | 'path'> & {
  readonly final: { readonly report: FinalReport; readonly sha256: string; readonly at: Date };
};

/** The report that no longer changes, with what lets anybody who holds it check that. */
export function FinalReportSaid({ visit, path, final }: FinalProps) {
  const { lang } = visit;
  const w = inLang(visitWords, lang);
  const { report, sha256, at } = final;
  return (
    <>
      <VisitReportSaid visit={visit} path={path} report={report} reply={report.reply} />
      {report.conclusion !== '' && (
        <section aria-labelledby="conclusion">
          <h2 id="conclusion">{w.conclusion}</h2>
          <TypedText text={report.conclusion} />
        </section>
      )}
      <p class="muted">
        {w.closedOn(formatInstant(at, lang))} {w.hash}
        {lang === 'fr' ? '\u00a0: ' : ': '}
        <code class="hash">sha256:{sha256}</code>
      </p>
    </>
  );
}
