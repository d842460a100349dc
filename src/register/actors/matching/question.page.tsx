import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { OnlineRegister } from '#sirene/public.ts';
import { whoDecided } from '../core/author.queries.ts';
import { isOpen, type MatchState } from '../model/match-state.rules.ts';
import { choiceForm, MatchAnswers, typedForm } from './answers.page.tsx';
import { afterAnswer } from './decisions.page.tsx';
import { isHeard, listAsked, matchingCrumbs, matchingPath, postedText } from './layout.page.tsx';
import { QuestionNotices } from './notices.component.tsx';
import { OnlineAsking, OnlineHeard } from './online.component.tsx';
import { onlineForm } from './online.page.ts';
import { takeQuestion } from './question.actions.ts';
import { MatchActor } from './question.component.tsx';
import { questionWords } from './question.messages.ts';
import { matchQuestion, type QuestionShown } from './question.queries.ts';
import { nextForm } from './queue.page.tsx';

/** /acteurs/rapprochements/:slug?liste=: one question, held for ten minutes by whoever opens it. Only `ask` calls the online register. */
export function questionScreens(register: OnlineRegister | null): Record<'show' | 'post' | 'ask', Screen> {
  const asking = onlineForm(register, 'question');
  const online = { host: register?.host ?? null, Form: asking.Form };
  const again = (visit: Visit, { list }: { list: MatchState }): Promise<Response> =>
    draw(visit, list, online);
  return {
    show: async (visit) => {
      const slug = visit.params['slug'] ?? '';
      found(await matchQuestion(visit.ctx, slug));
      // A page fetched because a link was hovered is not looked at.
      const hovered = visit.request.headers.get('x-sec-purpose') ?? visit.request.headers.get('sec-purpose');
      if (!hovered?.includes('prefetch')) await takeQuestion(visit.ctx, visit.viewer, slug);
      return draw(visit, listAsked(visit.url.searchParams.get('liste')), online);
    },
    post: byField('act', { typed: typedForm.postOn(again), '': choiceForm.postOn(again) }),
    ask: asking.postOn((visit, list) => draw(visit, list, online)),
  };
}

interface Online {
  readonly host: string | null;
  readonly Form: DeclaredForm<MatchState>['Form'];
}

async function draw(visit: Visit, list: MatchState, { host, Form }: Online): Promise<Response> {
  const { lang, ctx, viewer } = visit;
  const w = inLang(questionWords, lang);
  const shown = found(await matchQuestion(ctx, visit.params['slug'] ?? ''));
  const { actor } = shown.profile;
  const { asking } = shown.question;
  const open = isOpen(shown.question.state);
  const mandates = [shown.lease?.mandateId, shown.decided?.mandateId].filter((id) => id !== undefined);
  const who = await whoDecided(ctx, mandates, viewer.acting?.organisationId ?? '');
  return page(visit, {
    title: w.title(actor.name),
    heading: { kicker: w.kicker },
    crumbs: matchingCrumbs(visit),
    body: (
      <>
        {shown.online !== null && isHeard(visit) && (
          <OnlineHeard visit={visit} candidates={shown.candidates} online={shown.online} />
        )}
        {await afterAnswer(visit)}
        <QuestionNotices visit={visit} shown={shown} who={who} />
        <MatchActor visit={visit} actor={actor} />
        {open && asking !== null && (
          <MatchAnswers
            visit={visit}
            asked={{ slug: actor.slug, questionId: asking.id, list }}
            shown={shown}
            chosen={await postedText(visit, 'siren')}
          >
            <OnlineAsking
              visit={visit}
              Form={Form}
              host={host}
              actor={actor}
              list={list}
              candidates={shown.candidates}
              online={shown.online}
            />
          </MatchAnswers>
        )}
        {asking !== null && <AskedOn visit={visit} asking={asking} />}
        <nextForm.Form
          visit={visit}
          thing={{ list, except: actor.slug }}
          beside={<a href={visit.href(`${matchingPath}?etat=${list}`)}>{w.back}</a>}
        />
      </>
    ),
  });
}

type AskedOnProps = { visit: Visit; asking: NonNullable<QuestionShown['question']['asking']> };

function AskedOn({ visit, asking }: AskedOnProps) {
  const { lang } = visit;
  const w = inLang(questionWords, lang);
  return (
    <p class="muted">
      {w.askedOn(
        formatDay(asking.askedAt, lang),
        asking.edition.title,
        formatPartialDate(asking.edition.publishedOn, lang),
      )}
    </p>
  );
}
