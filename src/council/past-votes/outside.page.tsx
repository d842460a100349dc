import { findPiece, pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { blockWords, outcomeWords, standingWords } from '../deliberations/messages.ts';
import { outsideWords, pastWords } from './messages.ts';
import { outsideVotes } from './outside.queries.ts';
import { outsideCounts, outsidePrefix } from './outside.rules.ts';

/** The id in the address of a vote recorded by a team; null for any other deliberation's. */
export function outsideVoteId({ params }: Visit): string | null {
  const slug = params['slug'] ?? '';
  const id = slug.slice(outsidePrefix.length);
  return slug.startsWith(outsidePrefix) && isId(id) ? id : null;
}

/** The vote, or with `?fichier` its signed PDF, for whoever may open its dossier. */
export async function showOutsideVote(
  visit: Visit,
  id: string,
  mayOpen: (visit: Visit, subject: string) => Promise<boolean>,
): Promise<Response> {
  const { ctx, lang } = visit;
  const { state, subject, content, pieceId } = found((await outsideVotes(ctx, 'id', id))[0]);
  if (state !== 'in_force' || !(await mayOpen(visit, subject))) throw new Stop('NOT_FOUND');
  if (visit.url.searchParams.has('fichier'))
    return found(await pieceStream(ctx, found(await findPiece(ctx, found(pieceId)))));
  const w = inLang(outsideWords, lang);
  const { origin } = content;
  const presentSite = origin?.page && (await visit.site.presentSiteOf?.(visit, subject));
  return page(visit, {
    title: content.object,
    heading: {
      kicker: content.assembly,
      lead: origin?.page ? standingWords[origin.page.isRehearsal ? 'rehearsal' : 'imported'][lang] : w.lead,
    },
    actions: [{ path: `/sujets/${subject}`, label: w.dossier }],
    body: (
      <>
        <dl class="facts">
          {content.number && <Fact term={w.number}>{content.number}</Fact>}
          <Fact term={pastWords.date[lang]}>{formatPartialDate(content.date, lang)}</Fact>
          <Fact term={w.outcome}>{outcomeWords[content.outcome][lang]}</Fact>
          {outsideCounts
            .filter((name) => content[name] !== null)
            .map((name) => (
              <Fact key={name} term={blockWords[name][lang]}>
                {content[name]}
              </Fact>
            ))}
        </dl>
        {origin?.page && (
          <p>
            <a href={new URL(`/conseil/deliberations/${origin.page.slug}`, presentSite ?? origin.site).href}>
              {w.onItsSite}
            </a>
          </p>
        )}
        {pieceId && (
          <p>
            <a
              class="button"
              data-turbo="false"
              href={visit.href(`/conseil/deliberations/${outsidePrefix}${id}?fichier`)}
            >
              {w.file}
            </a>
          </p>
        )}
      </>
    ),
  });
}
