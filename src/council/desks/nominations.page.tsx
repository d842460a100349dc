import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type FieldProps, SelectField, TextField } from '#kit/forms/fields.tsx';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { redirect } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { VoicesPanel } from '../attendance/proxies.component.tsx';
import { Panel } from '../core/panel.component.tsx';
import { appointSingle, proclaimVote } from '../deliberations/proclaim.actions.ts';
import { councilWords } from '../model/messages.ts';
import { answerOf } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { CandidacyNow, ItemNow, NominationNow, SittingNow } from '../model/sitting.rules.ts';
import {
  decideSecrecy,
  declareNomination,
  moveCandidacy,
  noteBirth,
  noteCandidacy,
} from '../nominations/actions.ts';
import { birthTyped, candidaciesOpen } from '../nominations/candidates.rules.ts';
import { nominationWords } from '../nominations/messages.ts';
import { simulateRound } from '../rehearsal/simulate.actions.ts';
import { MemberPicker } from '../sittings/member-picker.component.tsx';
import { namedSittingOf, withNames } from '../sittings/names.page.ts';
import { addressOf, ownSittingOf, rankOf, submissionOf } from '../sittings/request.page.ts';
import type { SittingActed } from '../sittings/transaction.actions.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { ItemBadge } from './agenda.component.tsx';
import { answerAct, deskPage } from './desks.page.tsx';
import { countIn, numberIn } from './form-reading.page.ts';
import { itemChoices } from './voices-forms.page.tsx';

/** What was typed in a form that was refused, by the name of its field. */
type Typed = Readonly<Record<string, string>>;
type Desk = VoicesPanel & { readonly typed: Typed };

/** A field holds what was typed; the refusals are shown above the desk, not beside it. */
function refilled(values: Typed): Pick<FieldProps, 'state' | 'sentences'> {
  return { state: { values, faults: [] }, sentences: {} };
}

/** The form that says an item is a nomination, while it can still be said. */
export function DeclareNomination({ visit, sitting, typed }: Desk) {
  const w = inLang(nominationWords, visit.lang);
  const free = (item: ItemNow) => item.state === 'scheduled' && item.kind === 'deliberation';
  return (
    <Panel id="declare" title={w.declareTitle}>
      <p>{w.declareHint}</p>
      {!sitting.items.some(free) && <p>{w.noneToDeclare}</p>}
      {sitting.items.some(free) && (
        <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/nominations`)}>
          <IdempotencyKey visit={visit} />
          <SelectField
            id="nomination-item"
            name="rank"
            label={voiceWords.item[visit.lang]}
            {...refilled(typed)}
            choices={itemChoices(visit.lang, sitting.items.filter(free))}
          />
          <TextField id="nomination-post" name="post" label={w.post} hint={w.postHint} {...refilled(typed)} />
          <button class="button" data-kind="secondary" type="submit">
            {w.declare}
          </button>
        </form>
      )}
    </Panel>
  );
}

type Given = Desk & { readonly item: ItemNow; readonly nomination: NominationNow };

/** One nomination: its post, its candidacies, what can still be done with them. */
export function NominationPanel(props: Given) {
  const { visit, sitting, item, nomination } = props;
  const w = inLang(nominationWords, visit.lang);
  const vote = item.votes.at(-1);
  const answer = vote && vote.state === 'closed' ? answerOf(item, vote) : null;
  const asked = answer?.reason === 'birth_unknown' ? answer.ask : [];
  const names = nomination.candidacies.filter((one) => asked.includes(one.id)).map((one) => one.name);
  const id = `nomination-${item.rank}`;
  return (
    <section class="panel stack" aria-labelledby={id}>
      <h2 class="panel-title" id={id}>
        {councilWords.item[visit.lang](item.rank)}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        {item.title[visit.lang]}
      </h2>
      <p>
        <strong>{nomination.post === null ? w.postUnknown : w.postSaid(nomination.post)}</strong>{' '}
        <ItemBadge visit={visit} item={item} />
      </p>
      {item.state === 'scheduled' && (
        <form method="post" action={visit.href(`/conseil/seances/${sitting.slug}/nominations`)}>
          <IdempotencyKey visit={visit} />
          <input type="hidden" name="rank" value={item.rank} />
          <button class="button" data-kind="quiet" type="submit" name="take" value="back">
            {w.revoke}
            <span class="visually-hidden">{w.ofItem(item.rank)}</span>
          </button>
        </form>
      )}
      {names.length > 0 && <Notice kind="warning" role="status" text={w.tieAsks(names.join(', '))} />}
      {nomination.candidacies.length === 0 ? (
        <p>{w.noCandidate}</p>
      ) : (
        <ul class="candidacies">
          {nomination.candidacies.map((one) => (
            <Candidacy key={one.id} {...props} candidacy={one} asked={asked.includes(one.id)} />
          ))}
        </ul>
      )}
      {candidaciesOpen(item) ? <CandidacyForm {...props} /> : <p>{w.closedToCandidacies}</p>}
    </section>
  );
}

function Candidacy({
  visit,
  sitting,
  item,
  candidacy,
  asked,
}: Given & { candidacy: CandidacyNow; asked: boolean }) {
  const w = inLang(nominationWords, visit.lang);
  const seat = sitting.seats.find((one) => one.id === candidacy.seatId);
  const base = `/conseil/seances/${sitting.slug}/candidatures/${candidacy.id}`;
  const gone = candidacy.state === 'withdrawn';
  const needed = candidaciesOpen(item) || item.state === 'voting';
  return (
    <li>
      <p>
        <strong>{candidacy.name}</strong>
        {seat && `, ${w.seat.toLocaleLowerCase(visit.lang)} ${seat.number}`}{' '}
        <span class="badge" data-tone={gone ? undefined : 'success'}>
          {gone ? w.isWithdrawn : w.isStanding}
        </span>
      </p>
      <p>
        {w.bornOptional}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        {candidacy.born === null ? (
          <span class="unknown">{w.bornUnknown}</span>
        ) : (
          formatPartialDate(candidacy.born, visit.lang)
        )}
      </p>
      <div class="row">
        {candidaciesOpen(item) && (
          <form method="post" action={visit.href(`${base}/${gone ? 'retour' : 'retrait'}`)}>
            <IdempotencyKey visit={visit} />
            <button class="button" data-kind="quiet" type="submit">
              {gone ? w.restore : w.withdraw}
              <span class="visually-hidden">{w.of(candidacy.name)}</span>
            </button>
          </form>
        )}
      </div>
      {needed && candidacy.born === null && (
        <details open={asked}>
          <summary>
            {w.toKnow}
            <span class="visually-hidden">{w.of(candidacy.name)}</span>
          </summary>
          <form class="form" method="post" action={visit.href(`${base}/naissance`)}>
            <IdempotencyKey visit={visit} />
            <div class="field" data-width="short">
              <label for={`born-${candidacy.id}`}>
                {w.born}
                <span class="visually-hidden">{w.of(candidacy.name)}</span>
              </label>
              <input id={`born-${candidacy.id}`} name="born" type="date" />
            </div>
            <button class="button" data-kind="secondary" type="submit">
              {w.noteBirth}
              <span class="visually-hidden">{w.of(candidacy.name)}</span>
            </button>
          </form>
        </details>
      )}
    </li>
  );
}

function CandidacyForm({ visit, sitting, item, typed }: Given) {
  const w = inLang(nominationWords, visit.lang);
  const mine = typed['rank'] === String(item.rank) ? typed : {};
  const id = (name: string) => `candidacy-${name}-${item.rank}`;
  return (
    <form class="form" method="post" action={visit.href(`/conseil/seances/${sitting.slug}/candidatures`)}>
      <IdempotencyKey visit={visit} />
      <input type="hidden" name="rank" value={item.rank} />
      <h3>{w.addTitle}</h3>
      <TextField id={id('name')} name="name" label={w.name} hint={w.nameHint} {...refilled(mine)} />
      <MemberPicker
        lang={visit.lang}
        id={id('seat')}
        name="seat"
        label={w.seatNumber}
        seats={sitting.seats}
        value={mine['seat']}
      />
      <TextField
        id={id('born')}
        name="born"
        type="date"
        width="short"
        label={w.bornOptional}
        hint={w.bornHint}
        {...refilled(mine)}
      />
      <button class="button" data-kind="secondary" type="submit">
        {w.add}
        <span class="visually-hidden">{w.ofItem(item.rank)}</span>
      </button>
    </form>
  );
}

/** GET /conseil/seances/:slug/nominations: the secretariat says which item is a nomination, and notes who stands. */
export const showNominations: Screen = async (visit) =>
  drawNominations(visit, await ownSittingOf(visit, 'presence.note'), [], {}, 200);

export async function drawNominations(
  from: Visit,
  stored: SittingNow,
  refusals: readonly Refused[],
  typed: Typed,
  status: number,
): Promise<Response> {
  const sitting = await withNames(from, stored);
  const visit = { ...from, path: addressOf(sitting, '/nominations') };
  const w = inLang(nominationWords, visit.lang);
  const nominations = sitting.items.filter((item) => item.nomination !== null);
  return deskPage(visit, sitting, {
    title: w.title,
    lead: w.lead,
    refusals,
    status,
    body: (
      <>
        {nominations.length === 0 && <p>{w.noNomination}</p>}
        {nominations.map(
          (item) =>
            item.nomination && (
              <NominationPanel
                key={item.id}
                visit={visit}
                sitting={sitting}
                typed={typed}
                item={item}
                nomination={item.nomination}
              />
            ),
        )}
        <DeclareNomination visit={visit} sitting={sitting} typed={typed} />
      </>
    ),
  });
}

/** POST /conseil/seances/:slug/nominations: `rank`, `post`; `take=back`: it is no nomination after all. */
export const postNomination: Screen = async (visit) => {
  const form = await visit.form();
  const typed = { rank: form.text('rank'), post: form.text('post') };
  const given = {
    ...(await submissionOf(visit)),
    rank: numberIn(typed.rank),
    post: form.text('take') === 'back' ? null : folded(typed.post),
  };
  return answer(visit, await declareNomination(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/candidatures: `rank`, `name`, `seat`, `born`, the last two blank when not known. A member needs no `name`. */
export const postCandidacy: Screen = async (visit) => {
  const form = await visit.form();
  const names = ['rank', 'name', 'seat', 'born'];
  const typed: Typed = Object.fromEntries(names.map((name) => [name, form.text(name)]));
  const seat = form.text('seat') === '' ? null : numberIn(form.text('seat'));
  const { seats } = await namedSittingOf(visit, 'presence.note');
  const given = {
    ...(await submissionOf(visit)),
    rank: numberIn(form.text('rank')),
    name: folded(form.text('name')) || (seats.find((one) => one.number === seat)?.name ?? ''),
    seat,
    born: birthTyped(form.text('born')),
  };
  return answer(visit, await noteCandidacy(visit.ctx, visit.viewer, given), typed);
};

/** POST /conseil/seances/:slug/candidatures/:id/retrait */
export const postCandidacyWithdrawal = move('withdrawn');
/** POST /conseil/seances/:slug/candidatures/:id/retour */
export const postCandidacyReturn = move('restored');

function move(to: 'withdrawn' | 'restored'): Screen {
  return async (visit) => {
    const given = { ...(await submissionOf(visit)), candidacyId: visit.params['id'] ?? '', to };
    return answer(visit, await moveCandidacy(visit.ctx, visit.viewer, given), {});
  };
}

/** POST /conseil/seances/:slug/candidatures/:id/naissance: `born`. */
export const postBirth: Screen = async (visit) => {
  const born = birthTyped((await visit.form()).text('born'));
  const given = { ...(await submissionOf(visit)), candidacyId: visit.params['id'] ?? '', born };
  return answer(visit, await noteBirth(visit.ctx, visit.viewer, given), {});
};

/** POST …/points/:rank/secret: `against`, `abstain`, `noText`. */
export const postSecrecy: Screen = async (visit) => {
  const form = await visit.form();
  const given = {
    ...(await submissionOf(visit)),
    rank: rankOf(visit),
    against: countIn(form.text('against')),
    abstain: countIn(form.text('abstain')),
    noText: form.text('noText') === 'checked' ? ('checked' as const) : ('unchecked' as const),
  };
  return answerAct(visit, await decideSecrecy(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/effet: the president reads out the single candidacy. */
export const postEffect: Screen = async (visit) => {
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit) };
  return answerAct(visit, await appointSingle(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/tour: the president proclaims a round that elects nobody. */
export const postRound: Screen = async (visit) => {
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit), event: 'proclaim_round' as const };
  return answerAct(visit, await proclaimVote(visit.ctx, visit.viewer, given));
};

/** POST …/points/:rank/simulation-tour: `votes-<candidacy>` for each, blank meaning none. */
export const postRoundSimulation: Screen = async (visit) => {
  const form = await visit.form();
  const votes = Object.entries(form.values)
    .filter(([name]) => name.startsWith('votes-'))
    .map(([name, text]) => [name.slice('votes-'.length), text.trim() === '' ? 0 : countIn(text)] as const);
  const given = { ...(await submissionOf(visit)), rank: rankOf(visit), votes: Object.fromEntries(votes) };
  return answerAct(visit, await simulateRound(visit.ctx, visit.viewer, given));
};

/** Spaces of any kind folded: two spellings of one name are one name. */
function folded(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

/** Back to the page of nominations, or the same page with every refusal and what was typed. */
async function answer(visit: Visit, done: SittingActed, typed: Typed): Promise<Response> {
  const slug = visit.params['slug'] ?? '';
  if (done.ok || done.refusals.every((one) => one.code === 'ALREADY_DONE'))
    return redirect(visit, addressOf({ slug }, '/nominations'));
  return drawNominations(visit, await ownSittingOf(visit, 'presence.note'), done.refusals, typed, 422);
}
