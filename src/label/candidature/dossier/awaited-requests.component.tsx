// The office's requests that wait for the team, shown before anything else on its pages and beside the items that they concern.
import type { VNode } from 'preact';
import { type AskedRequest, listRequests, waitsForTeam } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { awaitedWords } from '../../core/awaited-requests.messages.ts';
import { callItems } from '../../model/call-items.rules.ts';
import { labelRequests } from '../../model/request-life.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';

/** An outside writer sees nothing of the examination. */
export async function awaitedRequests(
  { ctx, viewer }: Visit,
  { id, state }: Candidature,
): Promise<AskedRequest[]> {
  if (state === 'draft' || !mayStillChange(state) || viewer.acting?.role === 'territory_writer') return [];
  return (await listRequests(ctx, labelRequests, id)).filter((one) => waitsForTeam(one.state));
}

export function requestPath({ slug }: Candidature, { number }: AskedRequest): string {
  return `/candidatures/${slug}/dossier/echanges#demande-${number}`;
}

interface Props {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly requests: readonly AskedRequest[];
}

export function AwaitedRequests({ visit, candidature, requests }: Props): VNode | null {
  if (requests.length === 0) return null;
  const { lang, href } = visit;
  const w = inLang(awaitedWords, lang);
  const items = callItems(candidature.call.content);
  return (
    <Notice kind="warning" title={w.count(requests.length)}>
      <ul>
        {requests.map((request) => {
          const item = items.find((one) => one.key === request.item);
          return (
            <li key={request.id}>
              <a href={href(requestPath(candidature, request))}>{w.request(request.number)}</a>
              {request.due && w.due(formatPartialDate(request.due, lang))}
              {request.state === 'promised' && w.promised}
              {(item || request.about) && ' · '}
              {item ? (
                <a href={href(`/candidatures/${candidature.slug}${item.path}`)}>{item.name[lang]}</a>
              ) : (
                request.about
              )}
              <TypedText text={request.turns.findLast(({ kind }) => kind === 'asked')?.said ?? ''} />
            </li>
          );
        })}
      </ul>
    </Notice>
  );
}

/** For the page where the items with these keys are filled in. */
export async function requestsAbout(
  visit: Visit,
  candidature: Candidature,
  keys: readonly string[],
): Promise<VNode> {
  const requests = (await awaitedRequests(visit, candidature)).filter(
    ({ item }) => item && keys.includes(item),
  );
  return <AwaitedRequests visit={visit} candidature={candidature} requests={requests} />;
}
