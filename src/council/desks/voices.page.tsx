import { inLang } from '#kit/base/i18n.ts';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { declareInterest, type Interest, interestIn, setItemChair } from '../attendance/interests.actions.ts';
import { InterestsPanel, ItemChairs, ItemField } from '../attendance/interests.component.tsx';
import { endProxy, giveProxy, leaveIn } from '../attendance/proxies.actions.ts';
import type { VoicesPanel } from '../attendance/proxies.component.tsx';
import { ProxiesPanel } from '../attendance/proxies.component.tsx';
import type { Choice } from '../law/outcome.rules.ts';
import { councilWords } from '../model/messages.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { ItemNow } from '../model/sitting.rules.ts';
import { currentItem, type SittingNow } from '../model/sitting.rules.ts';
import { RefusalNotice } from '../sittings/act-button.component.tsx';
import { itemKindWords } from '../sittings/desk.messages.ts';
import type { ClassifiableKind } from '../sittings/item.rules.ts';
import { classifiableKinds, kindIn } from '../sittings/item.rules.ts';
import { classifyItem } from '../sittings/items.actions.ts';
import { addressOf, liveOf, onceOf, ownSittingOf, rankOf } from '../sittings/request.page.ts';
import type { SittingActed } from '../sittings/transaction.actions.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { requestBallot } from '../votes/call.actions.ts';
import { RequestsPanel } from '../votes/call.component.tsx';
import { closeVote, enterCount } from '../votes/close.actions.ts';
import { answerAct } from './desks.page.tsx';
import { DeskLinks, SittingHead } from './head.component.tsx';

/** What was typed in a form that was refused, by the name of its field: nothing is lost. */
export type Typed = Readonly<Record<string, string>>;

/** GET /conseil/seances/:slug/pouvoirs: the secretariat notes who votes for whom, who takes no part, who asks, who chairs. */
export const showVoices: Screen = async (visit) =>
  drawVoices(visit, await ownSittingOf(visit, 'presence.note'), [], {}, 200);

export function drawVoices(
  from: Visit,
  sitting: SittingNow,
  refusals: readonly Refused[],
  typed: Typed,
  status: number,
): Response {
  const visit = { ...from, path: addressOf(sitting, '/pouvoirs') };
  const w = inLang(voiceWords, visit.lang);
  const given = { visit, sitting, typed };
  // While an item is discussed, members ask for a ballot aloud: what is noted next comes first.
  const discussed = currentItem(sitting)?.state === 'under_discussion';
  return page(visit, {
    title: w.title,
    status,
    live: liveOf(sitting),
    crumbs: [
      { path: '/conseil/seances', label: councilWords.sittings[visit.lang] },
      { path: addressOf(sitting), label: sitting.title[visit.lang] },
    ],
    body: (
      <>
        <SittingHead visit={visit} sitting={sitting} title={w.title} />
        <p class="lead">{w.lead}</p>
        <DeskLinks visit={visit} sitting={sitting} />
        <RefusalNotice lang={visit.lang} refusals={refusals} />
        {discussed && <RequestsPanel {...given} />}
        <ProxiesPanel {...given} />
        <InterestsPanel {...given} />
        {!discussed && <RequestsPanel {...given} />}
        <ItemChairs {...given} />
        <ItemKinds {...given} />
      </>
    ),
  });
}

// How the forms of proxies, interests, requests and counts are read.

/** What is not the number of a seat or of an item is 0, which none has: the act says so. */
export function numberIn(text: string): number {
  const trimmed = text.trim();
  return /^\d{1,4}$/.test(trimmed) ? Number(trimmed) : 0;
}

/** A whole number from 0 to 999, or null: nothing is guessed from what is not one. */
export function countIn(text: string): number | null {
  const trimmed = text.trim();
  return /^\d{1,3}$/.test(trimmed) ? Number(trimmed) : null;
}

/** « 3, 12-18, 40 » as numbers of seats, each once; what cannot be read is 0, which no seat has. */
export function seatNumbersIn(text: string): number[] {
  const numbers = text
    .split(/[\s,;]+/)
    .filter((part) => part !== '')
    .flatMap((part) => {
      const range = /^(\d{1,4})[-–](\d{1,4})$/.exec(part);
      if (!range) return [numberIn(part)];
      const [first, last] = [Number(range[1]), Number(range[2])];
      if (last < first || last - first > 999) return [0];
      return Array.from({ length: last - first + 1 }, (_, index) => first + index);
    });
  return [...new Set(numbers)];
}

export function interestOf(text: string): Interest | null {
  return interestIn(text);
}

/** POST /conseil/seances/:slug/pouvoirs: `grantor`, `holder`, `writtenOn`, `illness`, `maternity`. */
export const postProxy: Screen = async (visit) => {
  const typed = await typedIn(visit, ['grantor', 'holder', 'writtenOn', 'illness', 'maternity']);
  const writtenOn = typed['writtenOn'] ?? '';
  const given = {
    ...(await headOf(visit)),
    grantor: numberIn(typed['grantor'] ?? ''),
    holder: numberIn(typed['holder'] ?? ''),
    writtenOn: isPlainDate(writtenOn) ? writtenOn : null,
    illness: leaveIn(typed),
  };
  return answer(visit, await giveProxy(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/pouvoirs/:id/revocation */
export const postProxyEnd: Screen = async (visit) => {
  const given = { ...(await headOf(visit)), proxyId: visit.params['id'] ?? '' };
  return answer(visit, await endProxy(visit.ctx, visit.viewer, given), {});
};

/** POST /conseil/seances/:slug/interets: `rank`, `seat`, `kind`. */
export const postInterest: Screen = async (visit) => {
  const typed = await typedIn(visit, ['rank', 'seat', 'kind']);
  const given = {
    ...(await headOf(visit)),
    rank: numberIn(typed['rank'] ?? ''),
    seat: numberIn(typed['seat'] ?? ''),
    kind: interestOf(typed['kind'] ?? ''),
  };
  return answer(visit, await declareInterest(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/demandes: `rank`, `seats` (« 3, 12-18 »), `wanted`. */
export const postRequests: Screen = async (visit) => {
  const typed = await typedIn(visit, ['rank', 'seats', 'wanted']);
  const given = {
    ...(await headOf(visit)),
    rank: numberIn(typed['rank'] ?? ''),
    seats: seatNumbersIn(typed['seats'] ?? ''),
    wanted: wishIn(typed['wanted'] ?? ''),
  };
  return answer(visit, await requestBallot(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/presidence: `rank`, `chair`. */
export const postItemChair: Screen = async (visit) => {
  const typed = await typedIn(visit, ['rank', 'chair']);
  const given = {
    ...(await headOf(visit)),
    rank: numberIn(typed['rank'] ?? ''),
    seat: numberIn(typed['chair'] ?? ''),
  };
  return answer(visit, await setItemChair(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/natures: `rank`, `kind`. */
export const postItemKind: Screen = async (visit) => {
  const typed = await typedIn(visit, ['rank', 'kind']);
  const given = {
    ...(await headOf(visit)),
    rank: numberIn(typed['rank'] ?? ''),
    kind: kindIn(typed['kind'] ?? ''),
  };
  return answer(visit, await classifyItem(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/points/:rank/compte: `against`, `abstain`, `notTakingPart`, `chair`. */
export const postCount: Screen = async (visit) => {
  const form = await visit.form();
  const given = {
    ...(await headOf(visit)),
    rank: rankOf(visit),
    against: countIn(form.text('against')),
    abstain: countIn(form.text('abstain')),
    notTakingPart: countIn(form.text('notTakingPart')),
    chairChoice: choiceIn(form.text('chair')),
    countsSeen: form.text('countsSeen') === '' ? null : countIn(form.text('countsSeen')),
  };
  const entered = await enterCount(visit.ctx, visit.viewer, given);
  if (!entered.ok || form.text('close') === '') return answerAct(visit, entered);
  return answerAct(
    visit,
    await closeVote(visit.ctx, visit.viewer, { ...given, once: `${given.once} close` }),
  );
};

function wishIn(text: string): 'public' | 'secret' | 'none' {
  return text === 'public' || text === 'secret' ? text : 'none';
}

function choiceIn(text: string): Choice | null {
  return text === 'for' || text === 'against' || text === 'abstain' ? text : null;
}

async function headOf(visit: Visit): Promise<{ slug: string; once: string }> {
  return { slug: visit.params['slug'] ?? '', once: await onceOf(visit) };
}

async function typedIn(visit: Visit, names: readonly string[]): Promise<Typed> {
  const form = await visit.form();
  return Object.fromEntries(names.map((name) => [name, form.text(name)]));
}

/** Back to the page of voices, or the same page with every refusal and what was typed. */
async function answer(visit: Visit, done: SittingActed, typed: Typed): Promise<Response> {
  const slug = visit.params['slug'] ?? '';
  if (done.ok || done.refusals.every((one) => one.code === 'ALREADY_DONE'))
    return redirect(visit, addressOf({ slug }, '/pouvoirs'));
  return drawVoices(visit, await ownSittingOf(visit, 'presence.note'), done.refusals, typed, 422);
}

/** What each item decides, where the law votes it otherwise; said before it opens. */
export function ItemKinds({ visit, sitting, typed }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const special = sitting.items.filter((item) => item.kind !== 'deliberation' && item.kind !== 'nomination');
  const isOpen = (item: ItemNow) => item.state === 'scheduled' && item.kind !== 'nomination';
  const said = (kind: ClassifiableKind) => itemKindWords[kind][visit.lang];
  return (
    <section class="panel stack" aria-labelledby="kinds">
      <h2 class="panel-title" id="kinds">
        {w.kinds}
      </h2>
      <p>{w.kindsLead}</p>
      <ul>
        {special.map((item) => (
          <li key={item.id}>
            {w.item} {item.rank}
            {visit.lang === 'fr' ? '\u00a0: ' : ': '}
            {item.kind !== 'nomination' && said(item.kind)}.
          </li>
        ))}
      </ul>
      {sitting.items.some(isOpen) && (
        <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/natures`)}>
          <IdempotencyKey visit={visit} />
          <div class="row">
            <ItemField visit={visit} sitting={sitting} typed={typed} id="kind-item" only={isOpen} />
            <div class="field">
              <label for="item-kind">{w.kindOfItem}</label>
              <select id="item-kind" name="kind">
                {classifiableKinds.map((kind) => (
                  <option key={kind} value={kind} selected={typed['kind'] === kind}>
                    {said(kind)}
                  </option>
                ))}
              </select>
            </div>
          </div>
          <button class="button" data-kind="secondary" type="submit">
            {w.classify}
          </button>
        </form>
      )}
    </section>
  );
}
